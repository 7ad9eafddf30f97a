import type { User } from '../cluster/observation.js'
import { rulesAllow } from './permissions.js'

const isPermission = (word: string): boolean => /^[~%&+-]|^(?:alldbs|db=)/.test(word)

/** Reads the reply to ACL LIST, which has lines such as `user app on #5e88 ~app:* -@all +@read (&* +psubscribe)`. */
export const parseUsers = (reply: unknown): ReadonlyMap<string, User> | undefined => {
  if (!Array.isArray(reply)) return undefined
  const users = reply.map((line): [string, User] => {
    const [own = '', ...inParentheses] = String(line).split(/(?<!^user) \(/)
    const [, name = '', ...words] = own.split(' ')
    const selectors = inParentheses.map((text) => text.replace(/\)$/, '').split(' ').filter(isPermission))
    const passwords = words.includes('nopass') ? undefined : words.filter((word) => word.startsWith('#'))
    return [name, { isEnabled: words.includes('on'), passwords, rules: words.filter(isPermission), selectors }]
  })
  return new Map(users)
}

const writablePatterns = ({ rules }: User): string[] =>
  rules.flatMap((rule) => /^(?:%R?WR?)?~(.*)/.exec(rule)?.[1] ?? [])

const hasKeySelector = ({ selectors }: User): boolean => selectors.flat().some((rule) => /^[~%]/.test(rule))

const maySet = (user: User): boolean => rulesAllow(user.rules.join(' '), ['SET']) && writablePatterns(user).length > 0

/** Whether a user is known to have no access to data, as one that is made for `doctor`. */
export const lacksDataAccess = (user: User | undefined): boolean =>
  user !== undefined && !hasKeySelector(user) && !maySet(user) && !rulesAllow(user.rules.join(' '), ['GET'])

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
  if (hasKeySelector(there)) return undefined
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
const normalized = (rules: readonly string[]): string => {
  const runs = rules
    .filter(isCommandRule)
    .join(' ')
    .split(/([+-]@\S+)/)
  const sorted = runs.flatMap((run) => run.split(' ').filter(Boolean).sort())
  return [...rules.filter((rule) => !isCommandRule(rule)).sort(), ...sorted].join(' ')
}

const permissionsOf = ({ rules, selectors }: User): string => [rules, ...selectors].map(normalized).join('\n')

/** How a user of the master differs on another node. Versions print the same permissions differently. */
export const differenceOf = (
  name: string,
  onMaster: User,
  there: User | undefined,
  isSameVersion: boolean,
): string | undefined => {
  if (!onMaster.isEnabled) return undefined
  if (there === undefined) return 'does not exist'
  if (!there.isEnabled) return 'is disabled'
  const { passwords } = there
  // Each pod makes its own password for the exporter beside it, which never connects to another node.
  const isLocal = name === 'exporter' && lacksDataAccess(onMaster)
  if (passwords && !isLocal && !onMaster.passwords?.every((hash) => passwords.includes(hash)))
    return 'has other passwords'
  return isSameVersion && permissionsOf(onMaster) !== permissionsOf(there) ? 'has other permissions' : undefined
}
