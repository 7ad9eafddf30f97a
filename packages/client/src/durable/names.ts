import { type Call, specOf } from '../commands/spec.js'

const percentEncoded = (text: string): string => Buffer.from(text).toString('hex').toUpperCase().replace(/../g, '%$&')

/**
 * Without slashes and glob characters in the name, the pattern of one user cannot match the markers of another. A colon after
 * the prefix is left to mark a holding list.
 */
export const prefixOfUser = (prefix: string, user = 'default'): string =>
  `${prefix}${user.replace(/[^\w.@-]+/g, percentEncoded)}/`

/** The ACL pattern for the keys that begin with a text. ACLs allow no white space in a pattern. */
export const patternFor = (prefix: string): string =>
  `${prefix.replace(/[*?[\]\\]/g, '\\$&').replace(/[ \t-\r]/g, '?')}*`

/** The end of a marker's name. It is replicated with every batch, so it has only 60 of a UUID's random bits. */
export const markerId = (uuid: string): string => {
  const random = Buffer.from(uuid.slice(0, 8) + uuid.slice(-12), 'hex')
  return `~${random.toString('base64url').slice(0, 10)}`
}

/** Matches the names of the markers and holding lists of any user, with or without a `keyPrefix`. */
export const markerNames = (prefix: string): RegExp =>
  new RegExp(`${RegExp.escape(prefix)}[\\w.@%-]+/(?:~[\\w-]{10}|[0-9a-f-]{36}:[0-9a-f]{40})$`)

/** The glob pattern for the name of any holding list, which ends in a UUID and a SHA-1. */
export const HOLDING_LIST_PATTERN: string = `*-????-????-????-????????????:${'?'.repeat(40)}`

/** The user that a successful command has authenticated as, if it is AUTH or HELLO with AUTH. */
export const userAfter = (call: Call): string | undefined => {
  const [{ name }, { args }] = [specOf(call), call]
  if (name === 'auth') return args.length > 1 ? String(args[0]) : 'default'
  const at = name === 'hello' ? args.findIndex((arg) => /^auth$/i.test(String(arg))) : -1
  return at < 0 || args.length < at + 3 ? undefined : String(args[at + 1])
}
