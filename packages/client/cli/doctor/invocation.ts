import { VARIABLES } from '#library/options/environment.js'
import type { DataSecrets, Provenance, Secrets } from '#library/options/resolved.js'
import { MASK } from '#library/options/show.js'
import { unquote } from '#library/options/text.js'
import type { Translate } from '#library/sentinels/answer.js'
import { answering, type Observation } from '../cluster/observation.js'
import type { Flags } from '../flags.js'
import { printable } from '../printable.js'
import { tlsFileIn, tlsOptions } from '../redis-cli-login.js'
import type { Surroundings } from '../surroundings.js'

const octal = (character: string): string =>
  [...Buffer.from(character)].map((byte) => `\\0${byte.toString(8).padStart(3, '0')}`).join('')

const quoted = (text: string): string => `'${text.replaceAll("'", `'\\''`)}'`

/** Text as one word of a POSIX shell command. Control characters are left to `printf`, so that the word can be printed. */
export const shellWord = (text: string): string => {
  if (/^[\w@%+:,./-][\w@%+=:,./-]*$/.test(text)) return text
  if (printable(text) === text) return quoted(text)
  const escaped = [...text].map((one) => (one === '\\' || printable(one) !== one ? octal(one) : one)).join('')
  return `"$(printf %b ${quoted(escaped)})"`
}

/** How a printed redis-cli command connects to one kind of server. */
export interface Login {
  /** The user that `doctor` authenticated as. */
  readonly user: string
  /** A shell expression for that user's password, such as `"$REDIS_PASSWORD"`. The password itself is never printed. */
  readonly password: string | undefined
  /** The start of the command, quoted for the shell. */
  readonly redisCli: string
  /** What the reader has to add to it. */
  readonly missing: readonly string[]
}

/** How `doctor` was called, so that the commands it prints reach the same servers in the same way. */
export interface Invocation {
  readonly node: Login
  readonly sentinel: Login
  /** The flags that selected the cluster, by name. */
  readonly flags: Readonly<Record<string, string | undefined>>
  readonly translate: Translate
}

const NO_LOGIN: Login = { user: 'default', password: undefined, redisCli: 'redis-cli', missing: [] }

/** A call without flags, passwords or TLS. */
export const PLAIN: Invocation = { node: NO_LOGIN, sentinel: NO_LOGIN, flags: {}, translate: (address) => address }

type Sources = Pick<Surroundings, 'env' | 'readFile'>

/** A shell expression whose value is exactly this password, if the environment has one. */
const expressionFor = (password: string, variable: string, { env, readFile }: Sources): string | undefined => {
  if (env[variable] === password) return `"$${variable}"`
  const file = unquote(env[`${variable}_FILE`] ?? '')
  try {
    return file && readFile(file).replace(/\n+$/, '') === password ? `"$(cat ${shellWord(file)})"` : undefined
  } catch {
    // The password came from elsewhere, so this file was not read before.
    return undefined
  }
}

type Credentials = { readonly [Part in keyof DataSecrets]?: DataSecrets[Part] | undefined }

const loginOf = (credentials: Credentials, variable: string, isRestricted: boolean, sources: Sources): Login => {
  const { username: user = 'default', password, tls } = credentials
  const expression = password === undefined ? undefined : expressionFor(password, variable, sources)
  // A restricted user would be denied most of the fixes.
  const needsAdministrator = isRestricted && user !== 'default'
  const missing: string[] = []
  if (needsAdministrator)
    missing.push("an administrator's password in REDISCLI_AUTH, and --user unless the user is default")
  else if (password !== undefined && expression === undefined) missing.push('the password in REDISCLI_AUTH')
  const options = tlsOptions(tls, (part) => {
    const [file, placeholder] = [tlsFileIn(sources.env, part), `${part.toUpperCase()}-FILE`]
    if (file === undefined) missing.push(`a file with ${VARIABLES[part]} in place of ${placeholder}`)
    return file ?? placeholder
  })
  const words = ['redis-cli', ...(user === 'default' || needsAdministrator ? [] : ['--user', user]), ...options.flat()]
  const prefix = expression === undefined || needsAdministrator ? '' : `REDISCLI_AUTH=${expression} `
  return { user, password: expression, redisCli: `${prefix}${words.map(shellWord).join(' ')}`, missing }
}

interface Call extends Pick<Invocation, 'translate'> {
  readonly flags: Pick<Flags, 'sentinels' | 'url' | 'service' | 'name'>
  readonly secrets: Secrets
  readonly provenance?: readonly Provenance[]
  readonly observation: Observation
}

export const invocationOf = (
  { flags, secrets, provenance = [], observation, translate }: Call,
  sources: Sources,
): Invocation => {
  const { sentinels, url, service, name } = flags
  const { sentinelPassword: password, sentinelTLS: tls } = secrets
  // A masked user name may be a password, unless a server has accepted it.
  const userOf = (name: 'username' | 'sentinelUsername', isAccepted: boolean): string | undefined =>
    isAccepted || !provenance.some(({ setting, value }) => setting === name && value === MASK) ? secrets[name] : 'USER'
  const username = userOf(
    'sentinelUsername',
    password !== undefined && observation.sentinels.some(({ seen }) => seen.type === 'answered'),
  )
  const onNodes = answering(observation).some(({ word }) => word.examined?.forbidden.switchover.length)
  const onSentinels = observation.sentinels.some(({ seen }) => seen.type === 'answered' && seen.refused.length > 0)
  return {
    node: loginOf(
      { ...secrets, username: userOf('username', secrets.password !== undefined && answering(observation).length > 0) },
      VARIABLES.password,
      onNodes,
      sources,
    ),
    sentinel: loginOf({ username, password, tls }, VARIABLES.sentinelPassword, onSentinels, sources),
    // A URL that may hold a password is not repeated.
    flags: { sentinels, url: url && (/@|pass|%/i.test(url) ? 'URL' : url), service, name },
    translate,
  }
}

/** What the reader has to add to the printed redis-cli commands; `undefined` if they are complete. */
export const loginHint = (
  findings: ReadonlyArray<{ readonly command: string }>,
  { node, sentinel }: Invocation,
): string | undefined => {
  const [nodes, sentinels] = [node.missing.join(', '), sentinel.missing.join(', ')]
  const sides = [...(nodes ? [`for data nodes ${nodes}`] : []), ...(sentinels ? [`for sentinels ${sentinels}`] : [])]
  if (sides.length === 0 || !findings.some(({ command }) => command.includes('redis-cli'))) return undefined
  return `redis-cli also needs: ${nodes === sentinels ? nodes : sides.join('; ')}.`
}
