import { AsyncLocalStorage } from 'node:async_hooks'
import { isIP, Socket } from 'node:net'

// This file imports nothing else of the package, because it is also what a child process loads first: see `childEnv`.

/** Names the source address in the environment of a child process. */
export const SOURCE_VARIABLE = 'SWITCHMASTER_SOURCE_ADDRESS'

/** `@switchmaster/client` reads the storage under this key, to keep the connections that its clients share at their place. */
const KEY = Symbol.for('switchmaster.simulated-host')

const current: AsyncLocalStorage<string> = Reflect.get(globalThis, KEY) ?? new AsyncLocalStorage()
Reflect.set(globalThis, KEY, current)

type Options = { readonly host?: string; readonly port?: number | string; readonly localAddress?: string }

/** `Socket.connect` takes options, `(port, host)`, or the array that `net.connect` has made of its own arguments. */
const optionsOf = ([first, second]: readonly unknown[]): Options => {
  if (Array.isArray(first)) return (first[0] ?? {}) as Options
  if (typeof first === 'object' && first !== null) return first as Options
  return { port: first as number, ...(typeof second === 'string' ? { host: second } : {}) }
}

/** The range from which a proxied cluster draws its addresses. */
const isClusterAddress = (address: string): boolean => address.startsWith('127.') && Number(address.split('.')[1]) >= 16

/** The source address has to be chosen before a name is resolved, and a loopback one cannot reach other machines. */
const refuseClusterByName = (socket: Socket, host: string): void => {
  socket.on('lookup', (error, address) => {
    if (error || !isClusterAddress(address)) return
    socket.destroy(new Error(`A client at a place cannot connect to a host name: use ${address} instead of ${host}.`))
  })
}

const bound = (socket: Socket, args: readonly unknown[]): readonly unknown[] => {
  const localAddress = current.getStore() ?? process.env[SOURCE_VARIABLE]
  const options = optionsOf(args)
  if (!localAddress || options.localAddress || !options.host) return args
  // The names of the harness's own resolver begin with their address, so they get the source address too.
  if (!options.host.startsWith('127.')) {
    if (isIP(options.host) === 0) refuseClusterByName(socket, options.host)
    return args
  }
  const [first, ...rest] = args
  if (Array.isArray(first)) {
    first[0] = { ...options, localAddress }
    return args
  }
  return [{ ...options, localAddress }, ...rest.filter((argument) => typeof argument === 'function')]
}

let patched = false

/**
 * No client has an option for the address it connects from, but all of them end up in this one method of Node.js. Without
 * a source address set it does what it always did.
 */
const patch = (): void => {
  if (patched) return
  patched = true
  const prototype = Socket.prototype as unknown as { connect: (...args: unknown[]) => Socket }
  const { connect } = prototype
  prototype.connect = function connectFromSource(this: Socket, ...args: unknown[]): Socket {
    return connect.apply(this, [...bound(this, args)])
  }
}

/** Everything that `action` opens, or has a timer or a promise open, connects from this address. */
export const connectingFrom = <T>(address: string, action: () => T): T => {
  patch()
  return current.run(address, action)
}

/** Where connections of the caller come from, if that was said. */
export const sourceAddress = (): string | undefined => current.getStore()

/** The variables that make every connection of a Node.js process come from this address. */
export const childEnvironment = (address: string): Readonly<Record<string, string>> => ({
  [SOURCE_VARIABLE]: address,
  NODE_OPTIONS: `--import=${import.meta.url}`,
})

if (process.env[SOURCE_VARIABLE]) patch()
