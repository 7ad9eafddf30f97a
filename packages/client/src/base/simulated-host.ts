import type { AsyncLocalStorage } from 'node:async_hooks'

/**
 * `place.run()` of `@switchmaster/e2e` simulates several hosts in one process. It keeps the current one in an
 * `AsyncLocalStorage` under this key, and opens each socket from that host's address. Without the harness there is none.
 */
const KEY = Symbol.for('switchmaster.simulated-host')

const hosts = (): AsyncLocalStorage<string> | undefined => Reflect.get(globalThis, KEY)

/** The key for something that a process shares. Each simulated host gets its own, as a separate process would. */
export const keyOnHost = (key: string): string => {
  const host = hosts()?.getStore()
  return host === undefined ? key : `${host} ${key}`
}

/** Makes `work` run on the current simulated host, from whichever async context it is called. */
export const boundToHost = <A extends unknown[], T>(work: (...args: A) => T): ((...args: A) => T) => {
  const storage = hosts()
  const host = storage?.getStore()
  return storage && host !== undefined ? (...args) => storage.run(host, work, ...args) : work
}
