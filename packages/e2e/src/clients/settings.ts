import { readFileSync } from 'node:fs'
import { HarnessError } from '../base/errors.js'
import { decodeText } from '../base/text-file.js'

/** What the environment of a cluster says, for clients that do not read it themselves. */
export interface ClientSettings {
  readonly sentinels: readonly { readonly host: string; readonly port: number }[]
  readonly name: string
  readonly username?: string
  readonly password?: string
  readonly sentinelUsername?: string
  readonly sentinelPassword?: string
  readonly tls?: { readonly ca: string; readonly cert?: string; readonly key?: string }
}

/** Who a client is to the data nodes, as the options of most clients have it. */
export const userOf = ({ username, password }: ClientSettings): Pick<ClientSettings, 'username' | 'password'> => ({
  ...(username === undefined ? {} : { username }),
  ...(password === undefined ? {} : { password }),
})

const parseAddress = (text: string): { host: string; port: number } => {
  const colon = text.lastIndexOf(':')
  return { host: text.slice(0, colon), port: Number(text.slice(colon + 1)) }
}

// As in the Switchmaster client, so that all clients under test send the same password.
const readPassword = (path: string): string => decodeText(readFileSync(path), path).replace(/[\r\n]+$/, '')

/** Removes the empty `REDIS_*` variables, because other clients may take an empty password for a password. */
export const withoutEmpty = (env: Readonly<Record<string, string>>): Readonly<Record<string, string>> =>
  Object.fromEntries(Object.entries(env).filter(([name, value]) => value !== '' || !name.startsWith('REDIS_')))

/** Reads the variables that a driver sets. */
export const settingsFrom = (variables: Readonly<Record<string, string>>): ClientSettings => {
  const env = withoutEmpty(variables)
  const { REDIS_SENTINELS: list, REDIS_SENTINEL_SERVICE_HOST: host, REDIS_SENTINEL_SERVICE_PORT: port } = env
  const addresses = list ?? (host && port ? `${host}:${port}` : undefined)
  if (addresses === undefined) {
    throw new HarnessError('OPTIONS_INVALID', 'Expected REDIS_SENTINELS or REDIS_SENTINEL_SERVICE_HOST and _PORT.')
  }
  const { REDIS_USERNAME, REDIS_PASSWORD_FILE, REDIS_SENTINEL_PASSWORD, REDIS_TLS_CA, REDIS_TLS_CERT, REDIS_TLS_KEY } =
    env
  // Read once, as most programs do.
  const { REDIS_PASSWORD = REDIS_PASSWORD_FILE && readPassword(REDIS_PASSWORD_FILE) } = env
  return {
    sentinels: addresses.split(',').map(parseAddress),
    name: env.REDIS_SENTINEL_MASTER_NAME ?? 'mymaster',
    ...(REDIS_USERNAME === undefined ? {} : { username: REDIS_USERNAME }),
    ...(REDIS_PASSWORD === undefined ? {} : { password: REDIS_PASSWORD }),
    ...(env.REDIS_SENTINEL_USERNAME === undefined ? {} : { sentinelUsername: env.REDIS_SENTINEL_USERNAME }),
    ...(REDIS_SENTINEL_PASSWORD === undefined ? {} : { sentinelPassword: REDIS_SENTINEL_PASSWORD }),
    ...(REDIS_TLS_CA === undefined
      ? {}
      : {
          tls: {
            ca: REDIS_TLS_CA,
            ...(REDIS_TLS_CERT && REDIS_TLS_KEY ? { cert: REDIS_TLS_CERT, key: REDIS_TLS_KEY } : {}),
          },
        }),
  }
}
