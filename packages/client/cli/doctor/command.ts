import { type Address, formatAddress } from '#library/base/address.js'
import { answering, type Observation, watching } from '../cluster/observation.js'
import { kindOf } from '../cluster/standing.js'
import { type Invocation, type Login, shellWord } from './invocation.js'

/** A word of a command. A password is filled in only if it belongs to the user that `doctor` authenticated as. */
type Word = string | number | { readonly passwordOf: string; readonly on: 'node' | 'sentinel' }

/** The values for the placeholders of a command. A list becomes several words, or none. */
export type Values = Readonly<Record<string, Word | readonly Word[]>>

/** The servers that a command runs on, if not only the one of the finding. */
export type Scope = 'every node' | 'every sentinel'

/** A sentinel that was reset needs this pause to find its peers again, before the next one forgets them. */
const PAUSE = ' && sleep 30 && '

const SERVER = /^redis-cli -h \{(sentinel_)?host\} -p \{(?:sentinel_)?port\}/

interface Context {
  /** The server that the finding is about. */
  readonly server: Address
  /** The sentinel that `{sentinel_host}` and `{sentinel_port}` stand for. */
  readonly sentinel: Address
  readonly values: Values
  readonly observation: Observation
  readonly invocation: Invocation
}

const wordFor = (word: Word, invocation: Invocation): string => {
  if (typeof word !== 'object') return shellWord(String(word))
  const { user, password } = invocation[word.on]
  return (user === word.passwordOf && password) || shellWord(`PASSWORD-OF-${word.passwordOf}`)
}

/** The start of a step with what it needs to connect, and the rest, which is still a template. */
const connected = (step: string, { server, sentinel, invocation }: Context, login: Login): [string, string] => {
  const [start, isSentinel] = SERVER.exec(step) ?? []
  if (start !== undefined) {
    const { host, port } = invocation.translate(isSentinel ? sentinel : server)
    const { redisCli } = isSentinel ? invocation.sentinel : login
    return [`${redisCli} -h ${shellWord(host)} -p ${port}`, step.slice(start.length)]
  }
  return step.startsWith('redis-cli ') ? [login.redisCli, step.slice('redis-cli'.length)] : ['', step]
}

const clusterFlags = (step: string, { flags }: Invocation): string[] =>
  Object.entries(flags).flatMap(([flag, value]) =>
    value === undefined || !/\bswitchmaster /.test(step) || step.includes(`--${flag}`)
      ? []
      : [`--${flag}`, shellWord(value)],
  )

const filled = (template: string, context: Context): string => {
  const { server, observation, invocation } = context
  const login = invocation[kindOf(observation, server) === 'sentinel' ? 'sentinel' : 'node']
  const values: Values = {
    host: server.host,
    port: server.port,
    address: formatAddress(server),
    name: observation.name,
    pattern: observation.name.replaceAll(/[*?[\]\\]/g, '\\$&'),
    user: login.user,
    sentinel_password: { passwordOf: invocation.sentinel.user, on: 'sentinel' },
    ...context.values,
  }
  const steps = template.split(' && ').map((step) => {
    const [start, rest] = connected(step, context, login)
    const text = rest.replaceAll(/\{(\w+)\}/g, (place, key: string) =>
      [values[key] ?? place]
        .flat()
        .map((word) => wordFor(word, invocation))
        .join(' '),
    )
    return [`${start}${text}`.trimEnd(), ...clusterFlags(step, invocation)].join(' ')
  })
  return steps.join(' && ')
}

/** Turns the template of a check into a command that can be pasted into a POSIX shell. */
export const commandOf = (template: string, scope: Scope | undefined, about: Omit<Context, 'sentinel'>): string => {
  const { observation, server } = about
  const sentinels = watching(observation)
  const context = { ...about, sentinel: sentinels[0] ?? server }
  if (scope === 'every node')
    return answering(observation)
      .map(({ host, port }) => filled(template, { ...context, server: { host, port } }))
      .join('\n')
  if (scope === 'every sentinel' && template.includes('{sentinel_host}'))
    return sentinels
      .map((sentinel) => filled(template, { ...context, sentinel }))
      .join(template.includes('RESET') ? PAUSE : '\n')
  return filled(template, context)
}
