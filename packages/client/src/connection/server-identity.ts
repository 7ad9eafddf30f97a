import type { ServerDescription } from '../server/description.js'

const servers = new WeakMap<object, ServerDescription>()

export const rememberServer = (socket: object, server: ServerDescription): void => {
  servers.set(socket, server)
}

/** `undefined` for the sockets of a client without sentinels. */
export const serverOf = (socket: object | undefined): ServerDescription | undefined => socket && servers.get(socket)
