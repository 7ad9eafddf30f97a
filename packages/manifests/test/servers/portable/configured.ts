import { spawnSync } from 'node:child_process'
import { appendFileSync, cpSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { expect } from 'vitest'
import { placement, type Servers, START_TIMEOUT_MS } from '../../../../client/test/servers/cli/servers.js'
import type { NodeKind } from '../../../../e2e/src/clusters/cluster.js'
import { findRedisServer } from '../../../../e2e/src/clusters/local/binary.js'

export const EXAMPLE = fileURLToPath(new URL('../../../../../server', import.meta.url))
export const PASSWORD = 'a "b" \\n $c #d & é'
export const ADMIN = 'user admin on >admin ~* &* +@all'

/** Starts one server from a copy of the example. The test has its own user, so that the passwords can change. */
export const startConfigured = async (servers: Servers, kind: NodeKind) => {
  const example = join(servers.folder, 'example')
  const cwd = join(servers.folder, kind)
  const [file, template] = [join(cwd, 'redis.conf'), join(example, `${kind}.conf`)]
  const address = await servers.reserve(kind, 0)
  const master = await servers.reserve('master', 0)
  cpSync(EXAMPLE, example, { recursive: true })
  mkdirSync(cwd)
  writeFileSync(join(example, 'scripts/failover-hook.sh'), '#!/bin/sh\n')
  appendFileSync(template, `${placement(kind, address)}${ADMIN}\n`)
  const env: NodeJS.ProcessEnv = {
    PATH: process.env.PATH,
    SWITCHMASTER_SERVER: findRedisServer(undefined, process.env),
    MASTER: `${master.host} ${master.port}`,
    REDIS_PASSWORD: PASSWORD,
    REDIS_SENTINEL_PASSWORD: PASSWORD,
  }
  const options: string[] = []
  const attempt = (prelude = ':') => {
    const args = ['-c', `${prelude}; sh "$@"`, 'sh', join(example, 'configure.sh'), kind, file, ...options]
    return spawnSync('sh', args, { cwd, env, encoding: 'utf8' })
  }
  /** Returns the script's log. */
  const configure = (prelude?: string) => {
    const { status, stderr } = attempt(prelude)
    expect(status, stderr).toBe(0)
    return stderr
  }
  expect(configure()).toBe('')
  const login = { username: 'admin', password: 'admin' }
  const server = await servers.start({ name: kind, kind, host: 0, login, config: readFileSync(file, 'utf8') })
  return {
    file,
    template,
    env,
    options,
    attempt,
    configure,
    ask: (line: string) => server.ask(...(line.split(' ') as [string])),
    setting: async (name: string) => ((await server.ask('CONFIG', 'GET', name)) as string[])[1],
    accepts: (user: string, password: string) =>
      server
        .ask('AUTH', user, password)
        .then(Boolean, () => false)
        .finally(() => server.dropLink()),
    restart: async (whileStopped = () => {}) => {
      await server.end('SIGKILL')
      whileStopped()
      const log = configure()
      await server.launch(START_TIMEOUT_MS)
      return log
    },
  }
}
