import { ManifestsError } from '../../errors.js'
import { inPod, type LiveCluster, runningPods } from '../live-cluster.js'

/** A server of the cluster, by the address that clients are told. */
export interface Server {
  readonly pod: string
  readonly host: string
  readonly port: number
  /** The port in its pod. */
  readonly listensOn: number
}

/** What a program has to know to use the cluster. */
export interface Whereabouts {
  readonly servers: readonly Server[]
  /** By the name of the variable that takes the path of a file with it. */
  readonly secrets: Readonly<Record<string, string>>
  /** The passwords of the applications' users that exist, by the user's name. */
  readonly users: Readonly<Record<string, string>>
}

/** The applications' users, with their servers' configuration file and the client's variables for the login. */
export const APPLICATION_USERS: readonly Readonly<Record<'name' | 'conf' | 'username' | 'passwordFile', string>>[] = [
  { name: 'program', conf: 'redis.conf', username: 'REDIS_USERNAME', passwordFile: 'REDIS_PASSWORD_FILE' },
  {
    name: 'listener',
    conf: 'sentinel.conf',
    username: 'REDIS_SENTINEL_USERNAME',
    passwordFile: 'REDIS_SENTINEL_PASSWORD_FILE',
  },
]

/** What the servers have started with, as files in their pods. */
const SECRETS = {
  REDIS_PASSWORD_FILE: 'auth/password',
  REDIS_SENTINEL_PASSWORD_FILE: 'auth/sentinel-password',
  REDIS_TLS_CA_FILE: 'tls/ca.crt',
}

const SCRIPT = [
  'sh /scripts/switchmaster.sh addresses',
  ...Object.entries(SECRETS).map(
    ([variable, file]) =>
      `[ ! -s /run/switchmaster/${file} ] || echo "${variable} $(base64 </run/switchmaster/${file} | tr -d '\\n')"`,
  ),
  // The key creates no user in a pod of an earlier release, nor if the configuration has its own line for that user.
  ...APPLICATION_USERS.map(
    ({ name, conf }) =>
      `[ ! -f /run/switchmaster/users ] || [ ! -s /auth/${name}-password ] || grep -Eqis '^\\s*user\\s+"?${name}"?\\s' /config/${conf} ||
        echo "${name} $(head -n 1 /auth/${name}-password | base64 | tr -d '\\n')"`,
  ),
].join('\n')

/** Takes apart what that prints: `redis-0 10.96.0.1 6379 6379` and `REDIS_PASSWORD_FILE c2VjcmV0`. */
export const readWhereabouts = (text: string): Whereabouts => {
  const lines = text.split('\n').map((line) => line.split(' '))
  const servers = lines.flatMap(([pod = '', host = '', port, listensOn]) =>
    listensOn === undefined ? [] : [{ pod, host, port: Number(port), listensOn: Number(listensOn) }],
  )
  const values = lines.flatMap(([name = '', value, ...more]) =>
    value === undefined || more.length > 0 ? [] : [[name, Buffer.from(value, 'base64').toString()] as const],
  )
  return {
    servers,
    secrets: Object.fromEntries(values.filter(([name]) => name in SECRETS)),
    users: Object.fromEntries(values.filter(([name, value]) => !(name in SECRETS) && value.trim() !== '')),
  }
}

const TIMEOUT_MS = 20_000

/** Every pod knows it. Several are asked at once, because one on a lost node is still listed as running, and never replies. */
export const whereaboutsOf = async (cluster: LiveCluster): Promise<Whereabouts> => {
  let failure: unknown = new ManifestsError(
    'NOT_READY',
    'Cannot look up the addresses, because no pod is running. Run status to see why.',
  )
  for (const component of ['sentinel', 'redis'] as const) {
    const pods = await runningPods(cluster, component)
    try {
      return readWhereabouts(await Promise.any(pods.map((pod) => inPod(cluster, pod, SCRIPT, TIMEOUT_MS))))
    } catch (error) {
      failure = (error as AggregateError).errors[0] ?? failure
    }
  }
  throw failure
}
