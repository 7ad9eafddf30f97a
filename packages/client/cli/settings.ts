import { configError, SwitchmasterError } from '#library/base/errors.js'
import { hostVariableOf } from '#library/options/environment.js'
import type { Values } from '#library/options/layers.js'
import { exposesPassword } from '#library/options/overrides.js'
import { resolve } from '#library/options/resolve.js'
import type { Provenance, Resolved, ResolvedSentinel } from '#library/options/resolved.js'
import { IN_CLEAR } from '#library/options/secrets.js'
import type { Environment } from '#library/options/types.js'
import { readVariables } from '#library/options/variables.js'
import type { Flags } from './flags.js'
import { printable } from './printable.js'
import type { Surroundings } from './surroundings.js'

const ADDRESSES = ['REDIS_SENTINELS', 'REDIS_URL', 'REDIS_SENTINEL_SERVICE_HOST']

const without = (env: Environment, names: readonly string[]): Environment =>
  Object.fromEntries(Object.entries(env).filter(([name]) => !names.includes(name.replace(/_FILE$/, ''))))

/**
 * An address on the command line takes the place of the variable that would name it. Unlike an address in a program's
 * options it is shown the secrets of the environment: there is no other way to give them to a command.
 */
const place = ({ sentinels, url }: Flags, env: Environment): Environment => {
  if (sentinels !== undefined) return { ...without(env, ADDRESSES), REDIS_SENTINELS: sentinels }
  if (url !== undefined) return { ...without(env, ADDRESSES), REDIS_URL: url }
  return env
}

/** Whoever typed a flag looks for the flag, not for the variable it stands in for. */
const labelsOf = ({ sentinels, url }: Flags): ReadonlyMap<string, string> =>
  new Map([
    ['options', '--name'],
    ...(sentinels === undefined ? [] : [['REDIS_SENTINELS', '--sentinels'] as const]),
    ...(url === undefined ? [] : [['REDIS_URL', '--url'] as const]),
  ])

const relabel = (rows: readonly Provenance[], labels: ReadonlyMap<string, string>): Provenance[] =>
  rows.map((row) => ({ ...row, source: labels.get(row.source) ?? row.source }))

const relabelText = (text: string, flags: Flags): string =>
  text
    .replace(/\bREDIS_(SENTINELS|URL)\b/g, (name) => labelsOf(flags).get(name) ?? name)
    .replace(/\bthe option (name|service)\b/gi, '--$1')

/** A program is told which options it can pass; whoever types a command has flags. */
const inFlags = (error: unknown, flags: Flags): unknown => {
  if (!(error instanceof SwitchmasterError)) return error
  const { code, message, cause } = error
  if (code === 'SENTINELS_NOT_CONFIGURED') {
    const reason =
      flags.service === undefined
        ? 'No sentinels are configured: pass --sentinels HOST:PORT,... or set REDIS_SENTINELS'
        : `--service ${flags.service} works only in a pod, or with ${hostVariableOf(flags.service)} set: use --sentinels HOST:PORT,... instead`
    return new SwitchmasterError(code, reason)
  }
  return configError(relabelText(message, flags), cause)
}

/** What a client would use, with the command line on top. */
export const settle = (
  flags: Flags,
  { env, readFile }: Pick<Surroundings, 'env' | 'readFile'>,
  options: Values = {},
): Resolved => {
  const { name, service } = flags
  let resolved: Resolved
  try {
    resolved = resolve([{ ...options, name, service }], place(flags, env), readFile)
  } catch (error) {
    throw inFlags(error, flags)
  }
  if (flags.sentinels !== undefined && resolved.kind === 'sentinel' && exposesPassword(resolved, { env, readFile })) {
    throw configError(
      `A password ${IN_CLEAR}, because --sentinels replaces REDIS_URL, which asks for TLS. Pass --url with ` +
        'rediss+sentinel:// instead, or unset REDIS_URL.',
    )
  }
  const warnings = (resolved.warnings ?? []).map((warning) => relabelText(warning, flags))
  return { ...resolved, provenance: relabel(resolved.provenance, labelsOf(flags)), warnings }
}

const warn = ({ stderr }: Surroundings, warning: string): void =>
  stderr(`switchmaster: warning: ${printable(warning)}\n`)

const ABOUT_WRITES = /^SWITCHMASTER_(DURABLE|RESEND|MARKER|FAILOVER_(ISOLATION|LEASE_TIMEOUT_MS)|KEY_PREFIX|DB$)/i

/** The options from the `SWITCHMASTER_*` variables that decide how and where the application writes. */
export const writeOptionsOf = (surroundings: Surroundings): Values => {
  const { env } = surroundings
  const { options } = readVariables(Object.fromEntries(Object.entries(env).filter(([name]) => ABOUT_WRITES.test(name))))
  try {
    for (const warning of readVariables(env).warnings) warn(surroundings, warning)
  } catch (error) {
    // It may be a misspelling, but also a variable of the server scripts, which must not prevent a diagnosis.
    warn(surroundings, (error as Error).message)
  }
  return options
}

/** The same settings, for a command that is about sentinels. An ignored setting can mean that it acts on another cluster. */
export const sentinelsOf = (flags: Flags, surroundings: Surroundings, options?: Values): ResolvedSentinel => {
  const resolved = settle(flags, surroundings, options)
  // A flag is there to replace a variable.
  const warnings = (resolved.warnings ?? []).filter((warning) => !warning.startsWith('--name overrides'))
  for (const warning of warnings) warn(surroundings, warning)
  if (resolved.kind === 'sentinel') return resolved
  const [address] = resolved.provenance
  throw new SwitchmasterError(
    'SENTINELS_NOT_CONFIGURED',
    `This command requires sentinels, but ${address?.source} is the address of a single server, ` +
      `${address?.value}. Pass --sentinels or set REDIS_SENTINELS.`,
  )
}
