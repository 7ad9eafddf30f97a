import { VARIABLES } from './environment.js'
import { isFromProgram, placeOf } from './layers.js'
import { nameInUse } from './overrides.js'
import { NONE } from './provenance.js'
import type { ResolvedSentinel } from './resolved.js'
import type { Environment } from './types.js'

/** The settings that a server can refuse. */
export type Refused = 'name' | 'password' | 'sentinelPassword' | 'tls' | 'sentinelTLS'

/** Tells a user where to correct a setting, as the end of an error's message. */
export type Advice = (setting: Refused) => string

/** For a caller that does not know where the settings come from. */
export const GENERAL_ADVICE: Advice = (setting) => `check the setting ${setting}`

type Settings = Pick<ResolvedSentinel, 'provenance' | 'ioredis' | 'credentials' | 'sentinelCredentials'>

const USER_OF: Readonly<Partial<Record<Refused, 'username' | 'sentinelUsername'>>> = {
  password: 'username',
  sentinelPassword: 'sentinelUsername',
}

/** Names only the places that this client reads, and says why it does not read a variable that is set. */
export const adviceFor =
  ({ provenance, ioredis, credentials, sentinelCredentials }: Settings, env: Environment): Advice =>
  (setting) => {
    if (setting === 'password' && credentials) return 'check what the function credentials returns'
    if (setting === 'sentinelPassword' && sentinelCredentials)
      return 'check what the function sentinelCredentials returns'
    const rowOf = (name: string | undefined) =>
      provenance.find((row) => row.setting === name && row.source !== 'default')
    const [row, user] = [rowOf(setting), rowOf(USER_OF[setting])]
    const address = provenance[0]?.source
    const name = setting === 'tls' || setting === 'sentinelTLS' ? VARIABLES.ca : VARIABLES[setting]
    const option = `the option ${setting}`
    const home = isFromProgram(address) ? option : name
    // A URL can turn TLS on, but cannot hold a certificate.
    const isByScheme = name === VARIABLES.ca && row?.source === address && address !== 'options'
    const place = row && placeOf(setting, row.source)
    const action = isByScheme
      ? `${address === 'URL' ? 'the URL' : address} turns TLS on; for a private CA or a client certificate, set ${home}`
      : `${row && row.value !== NONE ? 'check' : 'set'} ${place ?? home}`
    const ofUser = user && user.value !== NONE ? `, and check ${placeOf(user.setting, user.source)}` : ''
    const unused = isFromProgram(address) && nameInUse(name, env)
    if (!unused) return action + ofUser
    // A program that passes the variable on as an option does use it.
    const note =
      row && env[unused] === ioredis[setting]
        ? `it has the same value as ${unused}`
        : `${unused} is set, but applies only if the address also comes from the environment`
    return `${action} (${note})${ofUser}`
  }
