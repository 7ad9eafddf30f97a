import { AsyncLocalStorage } from 'node:async_hooks'
import { registration } from './registration.js'
import { boundToHost } from './simulated-host.js'

type Runner = <T>(work: () => T) => T

/** `register` loads this module inside the first request that makes a client, so it provides the context itself. */
const inRootContext: Runner = registration()?.outside ?? AsyncLocalStorage.snapshot()

/**
 * Runs a function outside of its caller's async context. It is for work that goes on after the request in which it began:
 * otherwise the request's trace would never end, and its context would never be freed.
 */
export const outside: Runner = (work) => inRootContext(boundToHost(work))

/** Returns a variant of {@link outside} that is bound to the current simulated host. */
export const outsideOnThisHost = (): Runner => {
  const onHost = boundToHost((work: () => unknown) => work()) as Runner
  return (work) => inRootContext(() => onHost(work))
}
