import { warnOnce } from '../base/warn.js'
import { VARIABLES } from './environment.js'
import { isFromProgram, type Merged } from './layers.js'
import { credentialsOf, type Resolved } from './resolved.js'
import { MASK } from './show.js'
import { commentWarnings, isQuoted } from './text.js'

/** Where the settings came from. */
interface Origin {
  readonly merged: Merged
  readonly urlAsksForTls: boolean
}

const unusedTls = (resolved: Resolved, { merged: { values }, urlAsksForTls }: Origin): string[] => {
  const isOn = resolved.provenance.some(({ setting, value }) => setting === 'tls' && value !== 'off')
  if (isOn || !urlAsksForTls || values.enableTLSForSentinelMode === false) return []
  return ['The URL asks for TLS, but the tls option turns it off. Remove one of them.']
}

const suspectPasswords = ({ provenance, readSecrets }: Resolved): string[] =>
  provenance.flatMap(({ setting, source }) => {
    if (setting !== 'password' && setting !== 'sentinelPassword') return []
    const password = source.startsWith(VARIABLES[setting]) ? (readSecrets()[setting] ?? '') : ''
    if (isQuoted(password)) return [`The password in ${source} is in quotes, which are sent as part of it.`]
    if (password === password.trim()) return []
    return [`The password in ${source} begins or ends with white space, which is sent as part of it.`]
  })

const userWithoutPassword = ({ provenance }: Resolved): string[] => {
  const row = (name: string) => provenance.find(({ setting }) => setting === name)
  if (row('username')?.value !== MASK || row('password')?.value === MASK) return []
  return ['The URL has a user name, but there is no password. If it is meant as the password, write :password@host.']
}

/** Finds settings that are probably mistakes. They are not refused, because a working program may depend on them. */
export const warningsFor = (resolved: Resolved, origin: Origin): readonly string[] => [
  ...unusedTls(resolved, origin),
  ...suspectPasswords(resolved),
  ...resolved.provenance.flatMap(({ value, source }) => (isFromProgram(source) ? [] : commentWarnings(value, source))),
  ...(credentialsOf(resolved) ? [] : userWithoutPassword(resolved)),
]

/** Emits each warning once for the process, however many clients share the settings. */
export const emitWarnings = (warnings: readonly string[] = []): void => {
  for (const warning of warnings) warnOnce('SWITCHMASTER_SUSPECT_SETTING', warning, warning)
}
