// A test merges a cluster's `env` into an environment that may name a real cluster. A merge cannot remove a variable, so
// `env` has a value for each one that could lead there. The client treats an empty variable as unset.

type Variables = Readonly<Record<string, string>>

interface Address {
  readonly host: string
  readonly port: number | string
}

/** The client's variables are always present, because an env file that is loaded later would fill in the missing ones. */
const UNSET: Variables = Object.fromEntries(
  [
    'REDIS_SENTINELS',
    'REDIS_URL',
    'REDIS_SENTINEL_MASTER_NAME',
    'REDIS_NAT_MAP',
    'REDIS_USERNAME',
    'REDIS_PASSWORD',
    'REDIS_SENTINEL_USERNAME',
    'REDIS_SENTINEL_PASSWORD',
    'REDIS_TLS_CA',
    'REDIS_TLS_CERT',
    'REDIS_TLS_KEY',
  ].flatMap((name) => [name, `${name}_FILE`].map((each) => [each, ''])),
)

/** In a pod, the client finds a Service by its name alone. The second variable is for a developer's single server. */
const CLEARED: readonly string[] = ['KUBERNETES_SERVICE_HOST', 'SWITCHMASTER_STANDALONE']

const REDIS_NAME = /REDIS(?!T)|VALKEY|(^|_)SENTINELS?(_|$)/i
const URL_NAME = /_(UR[LI]S?|DSN|CONNECTION_STRING)$/i
const LIST_NAME = /(^|_)(SENTINELS|HOSTS|NODES|SERVERS|ENDPOINTS?|ADDR(S|ESS(ES)?)?)(_?\d+)?$/i
const URL_VALUE = /^\W*(redis|valkey|sentinel)[a-z+-]*:\/\//i
const OTHER_URL = /^\W*https?:\/\//i
const LIST_VALUE = /^[\s"']*(?:[\w.-]+|\[[\da-f:.]+\]):(\d{4,5})[\s"']*(?:[,; ]|$)/i
const SWITCH_OR_COUNT = /^\W*(true|false|yes|no|on|off|none|(en|dis)abled?|\d+)\W*$/i
const REDIS_PORT = /^2?63(79|80)$/

/** These are the standard ports of HTTP, of gRPC and of other databases and brokers. */
const OTHER_PORT = /^(80|443|3000|8080|8443|1433|3306|5432|27017|4222|5672|9092|9200|11211|50051)$/

const format = ({ host, port }: Address): string => `${host}:${port}`

const urlOf = (own: Variables): string => {
  const { REDIS_PASSWORD: password, REDIS_SENTINEL_PASSWORD: sentinelPassword } = own
  const scheme = own.REDIS_TLS_CA ? 'rediss+sentinel' : 'redis+sentinel'
  const login = password ? `:${encodeURIComponent(password)}@` : ''
  const query = sentinelPassword ? `?sentinelPassword=${encodeURIComponent(sentinelPassword)}` : ''
  return `${scheme}://${login}${own.REDIS_SENTINELS}/${own.REDIS_SENTINEL_MASTER_NAME}${query}`
}

/** The test cluster, in each form that a variable can have. */
interface Target {
  readonly sentinel: Address
  readonly master: Address
  readonly url: string
}

/** The variables for a host and its port, from either of them: `REDIS_HOST`, `REDISPORT`, `redis_ip` or `SENTINEL_HOST_2`. */
const pairOf = (name: string): { readonly host: string; readonly port: string } | undefined => {
  const [, prefix, word, number = ''] = /^(.*(?:_|REDIS|VALKEY))(HOST|HOSTNAME|IP|PORT)(_?\d+)?$/i.exec(name) ?? []
  if (word === undefined) return undefined
  const named = (other: string): string =>
    `${prefix}${word === word.toLowerCase() ? other.toLowerCase() : other}${number}`
  return /port/i.test(word) ? { host: named('HOST'), port: name } : { host: name, port: named('PORT') }
}

const guessed = new Set<string>()

/** If the variable is for another service, the application's own error would not show who has changed it. */
const warnOfGuess = (name: string): void => {
  if (guessed.has(name)) return
  guessed.add(name)
  process.emitWarning(
    `The cluster's env points ${name} and its port at a test sentinel, because the client's option service could ` +
      'select them. If they are not for Redis, set them again after you merge env.',
    { code: 'SWITCHMASTER_REDIRECTED_VARIABLE' },
  )
}

/** An address is replaced, not emptied, because an application would fall back to localhost:6379, which may be a real server. */
const overridesOf = (name: string, inherited: NodeJS.ProcessEnv, { sentinel, master, url }: Target): Variables => {
  const value = inherited[name]
  if (!value) return {}
  if (CLEARED.includes(name)) return { [name]: '' }
  if (URL_VALUE.test(value)) return { [name]: url }
  if (OTHER_URL.test(value)) return {}
  const isRedis = REDIS_NAME.test(name)
  const serverAt = (port: string): Address =>
    /SENTINEL|_SERVICE_/i.test(name) || /^263/.test(port) ? sentinel : master
  if (isRedis && URL_NAME.test(name)) return { [name]: url }
  if (isRedis && /_(SOCKET(_PATH)?|(UR[LI]|SENTINELS|HOSTS?)_FILE)$/i.test(name)) return { [name]: '' }

  const listedPort = LIST_VALUE.exec(value)?.[1] ?? ''
  const pair = pairOf(name)
  if (pair) {
    const port = listedPort || (inherited[pair.port] ?? '')
    // The client's option `service` can name any Service, so only its port can show that it is not a sentinel.
    const isService = name.endsWith('_SERVICE_HOST') && !OTHER_PORT.test(port)
    if (!isRedis && !REDIS_PORT.test(port)) {
      if (!isService) return {}
      warnOfGuess(name)
    }
    const server = serverAt(port)
    const host = LIST_VALUE.test(inherited[pair.host] ?? '') ? format(server) : server.host
    return { [pair.host]: host, [pair.port]: String(server.port) }
  }
  const isList = isRedis
    ? listedPort !== '' || (LIST_NAME.test(name) && !SWITCH_OR_COUNT.test(value))
    : REDIS_PORT.test(listedPort)
  return isList ? { [name]: format(serverAt(listedPort)) } : {}
}

/** Completes the variables of a cluster's pods, so that they override every Redis address in `inherited`. */
export const clientEnvironment = (ofPods: Variables, master: Address, inherited: NodeJS.ProcessEnv): Variables => {
  const sentinel = {
    // Third-party manifests may lack this Service, and an empty host would mean localhost.
    host: ofPods.REDIS_SENTINEL_SERVICE_HOST || 'no-sentinel-service.invalid',
    port: ofPods.REDIS_SENTINEL_SERVICE_PORT ?? 26379,
  }
  const own = { REDIS_SENTINELS: format(sentinel), REDIS_SENTINEL_MASTER_NAME: 'mymaster', ...ofPods }
  const target = { sentinel, master, url: urlOf(own) }
  const overrides = Object.keys(inherited)
    .filter((name) => name === 'REDIS_URL' || !Object.hasOwn(UNSET, name))
    .flatMap((name) => Object.entries(overridesOf(name, inherited, target)))
  return Object.freeze({ ...UNSET, ...Object.fromEntries(overrides), ...own })
}
