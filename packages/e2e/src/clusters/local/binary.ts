import { spawnSync } from 'node:child_process'
import { accessSync, constants, statSync } from 'node:fs'
import { basename, delimiter, dirname, join, resolve } from 'node:path'
import { HarnessError } from '../../base/errors.js'

const isExecutable = (path: string): boolean => {
  try {
    accessSync(path, constants.X_OK)
    return statSync(path).isFile()
  } catch {
    return false
  }
}

const onPath = (command: string, path: string): string | undefined =>
  path
    .split(delimiter)
    .filter(Boolean)
    .map((folder) => join(folder, command))
    .find(isExecutable)

/** Where `redis-server` is: the option, `REDIS_SERVER_BIN`, or the `PATH`, in this order. */
export const findRedisServer = (option: string | undefined, env: NodeJS.ProcessEnv): string => {
  const named = option ?? env.REDIS_SERVER_BIN
  const found = named
    ? isExecutable(named)
      ? resolve(named)
      : onPath(named, env.PATH ?? '')
    : onPath('redis-server', env.PATH ?? '')
  if (found) return found
  throw new HarnessError(
    'REDIS_SERVER_MISSING',
    named
      ? `The Redis server ${named} is not an executable file. Check the redisServer option or REDIS_SERVER_BIN.`
      : 'No redis-server on the PATH. Install Redis 7 or Valkey (apt-get install redis-server, apk add redis, ' +
          'dnf install redis, brew install redis), or set REDIS_SERVER_BIN to its path.',
  )
}

/** The command-line client in the folder of this server. */
export const findCliBeside = (redisServer: string): string => {
  const names = basename(redisServer).startsWith('valkey') ? ['valkey-cli', 'redis-cli'] : ['redis-cli', 'valkey-cli']
  const found = names.map((name) => join(dirname(redisServer), name)).find(isExecutable)
  if (found) return found
  throw new HarnessError(
    'REDIS_SERVER_MISSING',
    `The hooks option needs ${names.join(' or ')} in the folder of ${redisServer}. Install it there, or choose another server.`,
  )
}

/** Whether this executable is a Redis 6, which lacks the settings that came with 7.0. */
export const isRedis6 = (redisServer: string): boolean =>
  / v=6\./.test(spawnSync(redisServer, ['--version'], { encoding: 'utf8', timeout: 10_000 }).stdout ?? '')

/** The path of `openssl`, which TLS clusters get their throw-away certificates from. */
export const findOpenssl = (env: NodeJS.ProcessEnv): string => {
  const found = onPath('openssl', env.PATH ?? '')
  if (found) return found
  throw new HarnessError('OPENSSL_MISSING', 'A TLS cluster needs openssl, which is not on the PATH. Install it.')
}
