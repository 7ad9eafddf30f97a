import type { Address } from '../base/address.js'
import type { Identity } from '../server/role.js'

/** The server at the other end of a socket, as it described itself when the connection was opened. */
export interface ServerIdentity extends Pick<Identity, 'runId' | 'replication'> {
  readonly address: Address
}

const identities = new WeakMap<object, ServerIdentity>()

export const rememberServer = (socket: object, identity: ServerIdentity): void => {
  identities.set(socket, identity)
}

/** `undefined` for the sockets of a client without sentinels. */
export const serverOf = (socket: object | undefined): ServerIdentity | undefined => socket && identities.get(socket)
