import { hasCopiedConnector } from './base/own-connector.js'
import type { Values } from './options/layers.js'

export interface Attempt {
  readonly Class: object
  readonly options: object
  /** The attempt in whose constructor this one has begun. */
  readonly outer: Attempt | undefined
  client?: { disconnect(): void }
}

/** JavaScript offers no other way to reach a base constructor past that of its subclass. */
let current: Attempt | undefined

const ofDuplicates = new WeakSet<object>()

/** Whether an argument of the constructor holds the options of another client. */
export const isCopy = (arg: unknown): boolean => ofDuplicates.has(arg as object) || hasCopiedConnector(arg)

const ADDRESS = ['sentinels', 'host', 'port', 'path']
const PASSWORDS = ['password', 'sentinelPassword', 'credentials', 'sentinelCredentials']

/**
 * A duplicate reads the environment again, instead of inheriting what that has given. One with an address of its own does
 * not read it, so the TLS settings stay with any password that it inherits.
 */
export const optionsOfDuplicate = (own: Values, fromEnvironment: readonly string[], override: Values): Values => {
  const inherited = Object.fromEntries(Object.entries(own).filter(([name]) => !fromEnvironment.includes(name)))
  const movesPassword =
    ADDRESS.some((name) => override[name]) && PASSWORDS.some((name) => inherited[name] && !(name in override))
  return { ...inherited, ...(movesPassword && { tls: own.tls, sentinelTLS: own.sentinelTLS }), ...override }
}

/**
 * Makes a duplicate of a subclass's client. ioredis would make a plain client, because a subclass's constructor may take any
 * arguments. Here that constructor runs, and whatever it passes on is replaced by `options`. If it throws, the duplicate
 * is made by `Base`.
 */
export const duplicateOf = <Client>(
  Class: new (options: object) => Client,
  Base: new (options: object) => Client,
  options: object,
): Client => {
  ofDuplicates.add(options)
  if (Class === Base) return new Base(options)
  const outer = current
  const isNested = outer?.Class === Class
  if (isNested && outer.outer?.Class === Class) throw new RangeError('every duplicate makes another in its constructor')
  const attempt: Attempt = { Class, options, outer }
  current = attempt
  try {
    return new Class(options)
  } catch (error) {
    attempt.client?.disconnect()
    if (isNested) throw error
  } finally {
    current = outer
  }
  return new Base(options)
}

/** The attempt that the client under construction belongs to, if it is a duplicate. */
export const attemptFor = (Class: object): Attempt | undefined =>
  current?.Class === Class && current.client === undefined ? current : undefined
