import { execFileSync } from 'node:child_process'
import { appendFileSync, cpSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { parseEnv } from 'node:util'
import { expect, onTestFinished, test } from 'vitest'
import { Redis } from '../../../../../client/dist/import.mjs'
import { formatAddress, placement, Servers, START_TIMEOUT_MS } from '../../../../../client/test/servers/cli/servers.js'
import { switchmaster } from '../../../../../client/test/servers/cli/switchmaster.js'
import { EventLog } from '../../../../../e2e/src/clusters/events.js'
import { findRedisServer } from '../../../../../e2e/src/clusters/local/binary.js'
import { ServerProcess } from '../../../../../e2e/src/clusters/local/server-process.js'
import { startWriters } from '../../../../../e2e/src/index.js'
import { Reaper } from '../../../../../e2e/src/processes/reaper.js'
import { blockWith } from '../../../../../e2e/test/local/typed.js'
import { ADMIN, EXAMPLE } from '../configured.js'

const PAGE = 'docs/three-machines.md'
const READY = { timeout: 90_000, interval: 250 }

test('the documented install changes every password under a durable client', { timeout: 900_000 }, async () => {
  await using servers = new Servers()
  const cwd = servers.folder
  const example = join(cwd, 'server')
  cpSync(EXAMPLE, example, { recursive: true })
  /** Runs the manual's commands that write this file, and returns its variables. */
  const written = (file: string, env = {}) => {
    const commands = blockWith(PAGE, `cat >${file}`).replace(/^cp .*/m, '')
    execFileSync('sh', ['-ec', commands], { cwd, env: { ...env, PATH: process.env.PATH } })
    return parseEnv(readFileSync(join(cwd, file), 'utf8')) as Record<string, string>
  }

  const redisServer = findRedisServer(undefined, process.env)
  const reaper = new Reaper(example)
  onTestFinished(() => reaper.close())
  const envs = new Map<ServerProcess, NodeJS.ProcessEnv>()
  for (const kind of ['sentinel', 'redis'] as const)
    for (const index of [0, 1, 2]) {
      const name = `${kind}-${index}`
      const address = await servers.reserve(name, index)
      const env = { PATH: process.env.PATH, TMPDIR: cwd, SWITCHMASTER_SERVER: redisServer }
      const script = join(example, kind === 'redis' ? 'scripts/supervise.sh' : 'scripts/hook-listener.sh')
      const server = new ServerProcess({
        ...{ name, kind, ...address, folder: join(cwd, name), config: '', redisServer, env, reaper, hasScripts: true },
        ...(kind === 'redis' ? { supervisor: script } : { listener: script }),
        link: { ...address, username: 'admin', password: 'admin' },
        events: new EventLog(),
      })
      servers.all.push(server)
      envs.set(server, Object.assign(env, { SWITCHMASTER_ADDRESS: formatAddress(address) }))
    }
  const first = servers.named('redis-0')
  const old = written('cluster.env')
  const next = written('cluster.env')
  const variables = Object.keys(old).filter((name) => name.endsWith('_PASSWORD'))
  const REDIS_SENTINELS = servers.sentinels.map(formatAddress).join()
  const fileOf = ({ name }: ServerProcess) => join(cwd, name, 'redis.conf')
  const configure = (server: ServerProcess, passwords: typeof old, alternates: typeof old = {}) => {
    const env = Object.assign(envs.get(server) ?? {}, passwords, { REDIS_SENTINELS })
    for (const name of variables) env[`${name}_ALT`] = alternates[name] ?? ''
    const args = [join(example, 'configure.sh'), server.kind, fileOf(server), '--listener']
    execFileSync('sh', args, { env: { ...env, MASTER: `${first.host} ${first.port}` }, stdio: 'pipe' })
  }
  const ready = (passwords: typeof old) => {
    const status = () => switchmaster({ ...passwords, REDIS_SENTINELS }, 'status', '--ready')
    return expect.poll(status, READY).toMatchObject({ exitCode: 0 })
  }
  for (const server of servers.all) {
    configure(server, old)
    appendFileSync(fileOf(server), `${placement(server.kind, server)}${ADMIN}\n`)
    await server.launch(START_TIMEOUT_MS)
  }
  await ready(old)

  const application = (passwords: typeof old) => {
    const env = written('app.env', passwords)
    const redis = new Redis({
      sentinels: servers.sentinels.map(({ host, port }) => ({ host, port })),
      username: env.REDIS_USERNAME,
      password: env.REDIS_PASSWORD,
      sentinelUsername: env.REDIS_SENTINEL_USERNAME,
      sentinelPassword: env.REDIS_SENTINEL_PASSWORD,
      durable: true,
    })
    onTestFinished(() => redis.disconnect())
    return redis.on('error', () => {})
  }
  let redis = application(old)
  const writers = startWriters({ write: async (id) => void (await redis.rpush('ids', id)), count: 4, restMs: 5 })
  onTestFinished(async () => void (await writers.stop()))
  const restartAll = async (passwords: typeof old, alternates?: typeof old) => {
    const master = (await servers.master())?.name.at(-1)
    for (const index of [...['0', '1', '2'].filter((one) => one !== master), master]) {
      const machine = [servers.named(`redis-${index}`), servers.named(`sentinel-${index}`)]
      for (const server of machine) await server.stop()
      for (const server of machine.toReversed()) {
        configure(server, passwords, alternates)
        await server.launch(START_TIMEOUT_MS)
      }
      await ready(passwords)
      await writers.acknowledge(20)
    }
  }

  await restartAll(old, next)
  const replaced = redis
  redis = application(next)
  await replaced.close()
  await restartAll(next, old)
  await restartAll(next)

  const { ops } = await writers.stop({ drainMs: 20_000 })
  expect(ops.filter(({ outcome }) => outcome !== 'ok')).toEqual([])
  expect((await redis.lrange('ids', 0, -1)).sort()).toEqual(ops.map(({ id }) => id).sort())
  console.log(`three machines, every password changed: 0 of ${ops.length} writes lost or rejected`)
  for (const server of servers.all) {
    const logins = {
      default: server.kind === 'redis' ? 'REDIS_PASSWORD' : 'REDIS_SENTINEL_PASSWORD',
      exporter: 'REDIS_EXPORTER_PASSWORD',
      ...(server.kind === 'redis' ? { program: 'REDIS_PROGRAM_PASSWORD' } : { listener: 'REDIS_LISTENER_PASSWORD' }),
    }
    for (const [user, variable] of Object.entries(logins)) {
      await expect(server.ask('AUTH', user, old[variable] ?? '')).rejects.toThrow('WRONGPASS')
      expect(await server.ask('AUTH', user, next[variable] ?? '')).toBe('OK')
    }
  }
})
