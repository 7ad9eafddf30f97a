import { install } from './package-manager.mjs'
import { findOnPath, isExecutable, SetupError, tryQuietly } from './shell.mjs'
import { isAtLeast } from './version.mjs'

const oldest = '6.2'

/** Finds redis-server, installs it where that is allowed, and says where it is in REDIS_SERVER_BIN. */
export function setUpRedis(env) {
  const bin =
    named(env) ?? findOnPath('redis-server', env.PATH) ?? install('redis-server', env, ', or set REDIS_SERVER_BIN')
  const version = versionOf(bin, env)
  if (!isAtLeast(version, oldest)) {
    throw new SetupError(
      `${bin} is Redis ${version}, but ${oldest} or later is required: set REDIS_SERVER_BIN to a newer server.`,
    )
  }
  return { ...env, REDIS_SERVER_BIN: bin }
}

function named(env) {
  const bin = env.REDIS_SERVER_BIN
  if (!bin) return undefined
  if (isExecutable(bin)) return bin
  throw new SetupError(`REDIS_SERVER_BIN is ${bin}, which is not an executable file.`)
}

function versionOf(bin, env) {
  const { ok, output } = tryQuietly(bin, ['--version'], { env })
  const version = /\bv=(\d+\.\d+\.\d+)/.exec(output)?.[1]
  if (!ok || !version)
    throw new SetupError(`${bin} --version did not print a Redis version: set REDIS_SERVER_BIN to a redis-server.`)
  return version
}
