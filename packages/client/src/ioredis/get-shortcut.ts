import { transformers } from './command.js'

type Method = (this: unknown, ...args: unknown[]) => unknown

interface Client {
  readonly options: { readonly keyPrefix?: unknown }
  readonly sendCommand: unknown
  readonly get: unknown
}

/**
 * Lets `get(key)` ask the cache before a Command is built, which costs several times as much as the lookup. Any call
 * that the application has customized takes the usual way, on which the cache answers too.
 *
 * @param usual The client's original methods, before any subclass or patch.
 */
export const shortcutGet = (
  client: Client,
  usual: Pick<Client, 'get' | 'sendCommand'>,
  lookUp: (key: string) => Promise<unknown> | undefined,
): void => {
  const { get, sendCommand } = usual
  const { reply, argument } = transformers()
  const prototype: { get: Method } = Object.getPrototypeOf(client)
  const value: Method = function (...args) {
    const [key] = args
    const { keyPrefix = '' } = client.options
    // The views of from(), with() and durable() inherit this method, and have a `sendCommand` of their own.
    const isUsual = this === client && prototype.get === get && client.sendCommand === sendCommand
    const isPlain = args.length === 1 && typeof key === 'string' && typeof keyPrefix === 'string'
    const hit = isUsual && isPlain && !reply.get && !argument.get && lookUp(keyPrefix + key)
    return hit || prototype.get.apply(this, args)
  }
  Object.defineProperty(client, 'get', { value, configurable: true, writable: true })
}
