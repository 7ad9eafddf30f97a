import { AsyncLocalStorage } from 'node:async_hooks'
import { registration } from './registration.js'

/**
 * Runs a function outside of its caller's async context. It is for work that goes on after the request in which it began:
 * otherwise the request's trace would never end, and its context would never be freed. `register` loads this module inside
 * the first request that makes a client, so it provides the context itself.
 */
export const outside: <T>(work: () => T) => T = registration()?.outside ?? AsyncLocalStorage.snapshot()
