import { randomBytes } from 'node:crypto'
import type { RenderOptions } from '../options/options.js'
import { passwordSource } from '../options/password-source.js'
import { AUTH } from '../render/changes.js'
import { type Connection, orMissing, request } from './connection.js'

/** A password for a new cluster, and the name of the Secret that it goes into. */
export interface MadePassword {
  readonly password: string
  readonly name: string
}

/** Makes a password where nobody has said anything about one. A Secret that is there stays as it is, whatever it says. */
export const makePassword = async (
  connection: Connection,
  namespace: string,
  options: RenderOptions,
  signal: AbortSignal,
): Promise<MadePassword | undefined> => {
  if (passwordSource(options) !== 'unsaid') return undefined
  const name = options.name === undefined ? AUTH : `${options.name}-${AUTH}`
  const read = () => connection.core.readNamespacedSecret({ namespace, name })
  const isThere = await orMissing(request(connection, `a read of Secret ${name}`, read, signal))
  return isThere ? undefined : { password: randomBytes(24).toString('base64url'), name }
}
