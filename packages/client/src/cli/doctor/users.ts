import type { User } from '../cluster/observation.js'
import { rulesAllow } from './permissions.js'

const isPermission = (word: string): boolean => /^[~%&+(-]|^(?:alldbs|db=)/.test(word)

/** Such a selector gives no access to data. The user `program` has one for PSUBSCRIBE. */
const SELECTOR_WITHOUT_KEYS = / \([^~]*?\)(?= \(|$)/g

/** Reads the reply to ACL LIST, which has lines such as `user app on #5e88 ~app:* -@all +@read`. */
export const parseUsers = (reply: unknown): ReadonlyMap<string, User> | undefined => {
  if (!Array.isArray(reply)) return undefined
  const users = reply.map((line): [string, User] => {
    const [, name = '', ...words] = String(line).replace(SELECTOR_WITHOUT_KEYS, '').split(' ')
    const passwords = words.includes('nopass') ? undefined : words.filter((word) => word.startsWith('#'))
    return [name, { isEnabled: words.includes('on'), passwords, rules: words.filter(isPermission) }]
  })
  return new Map(users)
}

const writablePatterns = ({ rules }: User): string[] =>
  rules.flatMap((rule) => /^(?:%R?WR?)?~(.*)/.exec(rule)?.[1] ?? [])

/** A selector, in parentheses, can allow what the user's own rules deny. */
const hasSelector = ({ rules }: User): boolean => rules.some((rule) => rule.startsWith('('))

const maySet = (user: User): boolean => rulesAllow(user.rules.join(' '), ['SET']) && writablePatterns(user).length > 0

/** Whether a user is known to have no access to data, as one that is made for `doctor`. */
export const lacksDataAccess = (user: User | undefined): boolean =>
  user !== undefined && !hasSelector(user) && !maySet(user) && !rulesAllow(user.rules.join(' '), ['GET'])

/** Two patterns can match the same key only if the text before their first wildcard agrees. */
const mayOverlap = (one: string, other: string): boolean => {
  const [a = '', b = ''] = [one, other].map((pattern) => pattern.split(/[*?[\\]/, 1)[0])
  return a.startsWith(b) || b.startsWith(a)
}

const isWriter = (user: User): boolean => user.isEnabled && user.passwords?.length !== 0 && maySet(user)

/** Why a user who can write on the master certainly could not write on another node. */
export const lockoutOf = (onMaster: User, there: User | undefined): string | undefined => {
  if (!isWriter(onMaster)) return undefined
  if (there === undefined) return 'does not exist'
  if (!there.isEnabled) return 'is disabled'
  const { passwords } = there
  if (passwords && onMaster.passwords && !onMaster.passwords.some((hash) => passwords.includes(hash)))
    return 'has another password'
  if (hasSelector(there)) return undefined
  if (!maySet(there)) return 'may not write'
  const patterns = writablePatterns(there)
  const sharesKeys = writablePatterns(onMaster).some((own) => patterns.some((pattern) => mayOverlap(own, pattern)))
  return sharesKeys ? undefined : 'may write only other keys'
}

/** Whether a pattern certainly matches every key that another one matches. */
const covers = (wide: string, narrow: string): boolean =>
  wide === narrow || (/^[^*?[\\]*\*$/.test(wide) && narrow.startsWith(wide.slice(0, -1)))

/** Whether a user who can write on the master may lose some of its keys on another node. */
export const mayLoseKeys = (onMaster: User, there: User | undefined): boolean =>
  there !== undefined &&
  isWriter(onMaster) &&
  !writablePatterns(onMaster).every((own) => writablePatterns(there).some((pattern) => covers(pattern, own)))

const isCommandRule = (rule: string): boolean => /^[+-]/.test(rule)

/** Redis 7.0 lists single commands in an order that differs between processes, so only their place among the categories counts. */
const permissionsOf = ({ rules }: User): string => {
  const runs = rules
    .filter(isCommandRule)
    .join(' ')
    .split(/([+-]@\S+)/)
  const sorted = runs.flatMap((run) => run.split(' ').filter(Boolean).sort())
  return [...rules.filter((rule) => !isCommandRule(rule)).sort(), ...sorted].join(' ')
}

/** How a user of the master differs on another node. Versions print the same permissions differently. */
export const differenceOf = (onMaster: User, there: User | undefined, isSameVersion: boolean): string | undefined => {
  if (!onMaster.isEnabled) return undefined
  if (there === undefined) return 'does not exist'
  if (!there.isEnabled) return 'is disabled'
  const { passwords } = there
  if (passwords && !onMaster.passwords?.every((hash) => passwords.includes(hash))) return 'has other passwords'
  return isSameVersion && permissionsOf(onMaster) !== permissionsOf(there) ? 'has other permissions' : undefined
}
