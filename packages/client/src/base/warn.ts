import { registration } from './registration.js'

const emitted = new Set<string>()

/** Emits a process warning, unless one with the same `key` has been emitted: many clients can have the same problem. */
export const warnOnce = (code: string, message: string, key: string = code): void => {
  if (emitted.has(key) || registration()?.isSilent) return
  emitted.add(key)
  process.emitWarning(message, { type: 'SwitchmasterWarning', code })
}
