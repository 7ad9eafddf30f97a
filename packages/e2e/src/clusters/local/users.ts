import { execFileSync } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { HarnessError } from '../../base/errors.js'
import type { NodeKind } from '../cluster.js'
import { findRedisServer } from './binary.js'
import type { LocalOptions } from './options.js'
import { shippedScripts } from './server-scripts.js'

export interface UsersOptions {
  /** The server that the rules are for. Default: the one that `startLocal` runs. */
  readonly redisServer?: string | undefined
  /** Lines of the setting `users`, such as `redis billing ~billing:*`. */
  readonly declarations?: string
}

/** The ACL users that users.sh prints for this kind of server, each with its rules. */
export const aclUsers = (
  kind: NodeKind,
  { redisServer, declarations = '' }: UsersOptions = {},
): Map<string, string[]> => {
  const env = { ...process.env, SWITCHMASTER_SERVER: findRedisServer(redisServer, process.env) }
  const folder = mkdtempSync(join(tmpdir(), 'switchmaster-users-'))
  try {
    const file = join(folder, 'users')
    writeFileSync(file, declarations)
    const args = [join(shippedScripts(), 'users.sh'), kind, file]
    const lines = execFileSync('sh', args, { env, encoding: 'utf8', timeout: 30_000 }).trim().split('\n')
    return new Map(lines.map((line) => line.split(' ')).map(([name = '', , ...rules]) => [name, rules]))
  } finally {
    rmSync(folder, { recursive: true, force: true })
  }
}

/** One user's rules, without `on` and a password. */
export const aclRules = (kind: NodeKind, name: string, options?: UsersOptions): string[] => {
  const rules = aclUsers(kind, options).get(name)
  if (rules) return rules
  throw new HarnessError(
    'OPTIONS_INVALID',
    `users.sh prints no ${kind} user ${name}. Declare it, or add it to users.txt.`,
  )
}

/** The variables with which an application logs in to a cluster that has {@link applicationUsers}. */
export const APPLICATION_ENV = {
  REDIS_USERNAME: 'program',
  REDIS_PASSWORD: 'program-secret',
  REDIS_SENTINEL_USERNAME: 'listener',
  REDIS_SENTINEL_PASSWORD: 'listener-secret',
} as const

/** Options for `startLocal` that create an application's two users. The administrators get passwords, so that it must use them. */
export const applicationUsers = (
  options?: UsersOptions,
): Required<Pick<LocalOptions, 'password' | 'sentinelPassword' | 'config' | 'sentinelConfig'>> => {
  const directive = (kind: NodeKind, name: string, password: string) => ({
    user: [name, 'on', `>${password}`, ...aclRules(kind, name, options)].join(' '),
  })
  const env = APPLICATION_ENV
  return {
    password: 'admin-secret',
    sentinelPassword: 'sentinel-secret',
    config: directive('redis', env.REDIS_USERNAME, env.REDIS_PASSWORD),
    sentinelConfig: directive('sentinel', env.REDIS_SENTINEL_USERNAME, env.REDIS_SENTINEL_PASSWORD),
  }
}

/** The commands, keys and channels that these entries of ACL LOG name. */
export const deniedObjects = (log: unknown): string[] =>
  (log as string[][]).map((entry) => entry[entry.indexOf('object') + 1] as string)
