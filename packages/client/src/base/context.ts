import { AsyncResource } from 'node:async_hooks'

/** Runs a function in the async context in which a command was issued, so that the command stays in its trace. */
export type Context = <T>(work: () => T) => T

/** `AsyncLocalStorage.snapshot()` does the same at several times the cost. */
export const currentContext = (): Context => {
  const resource = new AsyncResource('switchmaster:held')
  return (work) => resource.runInAsyncScope(work)
}
