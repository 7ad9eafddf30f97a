/** What `register` leaves for the client, which is bundled apart from it and may be loaded much later. */
export interface Registration {
  /** Whether `SWITCHMASTER_LOG` is `off`. */
  readonly isSilent: boolean
  /** Runs a function in the async context in which the process started. */
  readonly outside: <T>(work: () => T) => T
}

const KEY = Symbol.for('switchmaster.register')

/** `undefined` without `register`. */
export const registration = (): Registration | undefined => Reflect.get(globalThis, KEY)

export const setRegistration = (value: Registration): void => void Object.defineProperty(globalThis, KEY, { value })
