import { execFileSync } from 'node:child_process'
import { appendFileSync, cpSync, existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { formatAddress, placement, Servers, START_TIMEOUT_MS } from '../../../../../client/test/servers/cli/servers.js'
import type { NodeKind } from '../../../../../e2e/src/clusters/cluster.js'
import { EventLog } from '../../../../../e2e/src/clusters/events.js'
import { findRedisServer } from '../../../../../e2e/src/clusters/local/binary.js'
import { ServerProcess } from '../../../../../e2e/src/clusters/local/server-process.js'
import { copyScripts, shippedScripts } from '../../../../../e2e/src/clusters/local/server-scripts.js'
import { Reaper } from '../../../../../e2e/src/processes/reaper.js'
import { checkoutOf } from '../../../kind/overlays/stored-data.js'
import { SOON } from '../cluster.js'
import { ADMIN, EXAMPLE, PASSWORD } from '../configured.js'

const KEYS = Array.from({ length: 1000 }, (_, index) => `key:${index}`)

test.for([
  ['41971480', 'stopped'],
  ['0a7be955', 'stopped'],
  ['0a7be955', 'killed while stopping'],
  ['49e84382', 'stopped'],
  ['49e84382', 'killed while stopping'],
] as const)(
  'the volumes of %s, %s, start with their data, users and roles, and with new inputs',
  { timeout: 300_000 },
  async ([commit, how], ctx) => {
    const redisServer = findRedisServer(undefined, process.env)
    if (commit === '0a7be955' && execFileSync(redisServer, ['--version']).includes(' v=6.'))
      ctx.skip("that release's configure.sh fails for a sentinel on Redis 6.2")
    await using old = await checkoutOf(commit)
    await using servers = new Servers()
    const example = join(old.folder, 'examples/compose')
    const supervisor = join(example, 'scripts/supervise.sh')
    mkdirSync(dirname(supervisor), { recursive: true })
    if (!existsSync(supervisor)) writeFileSync(supervisor, 'exec "$SWITCHMASTER_SERVER" "$1"')

    const reaper = new Reaper(old.folder)
    onTestFinished(() => reaper.close())
    const envs = new Map<ServerProcess, NodeJS.ProcessEnv>()
    for (const kind of ['redis', 'sentinel'] as NodeKind[])
      for (const index of [0, 1, 2]) {
        const name = `${kind}-${index}`
        const address = await servers.reserve(name, index)
        const [first] = servers.all
        const env = {
          PATH: process.env.PATH,
          TMPDIR: servers.folder,
          MASTER: first ? `${first.host} ${first.port}` : '',
          SWITCHMASTER_SERVER: redisServer,
          SWITCHMASTER_ADDRESS: formatAddress(address),
        }
        const link = { ...address, username: 'admin', password: 'admin' }
        const spec = { name, kind, ...address, folder: join(servers.folder, name), config: '', redisServer, env, link }
        const scripts = { hasScripts: true, ...(kind === 'redis' && { supervisor }) }
        const server = new ServerProcess({ ...spec, ...scripts, reaper, events: new EventLog() })
        servers.all.push(server)
        envs.set(server, env)
      }
    const nodes = servers.all.slice(0, 3)
    const fileOf = ({ name }: ServerProcess) => join(servers.folder, name, 'redis.conf')
    const configure = (password: string) => {
      const REDIS_SENTINELS = servers.sentinels.map(formatAddress).join()
      for (const [server, env] of envs) {
        Object.assign(env, { REDIS_SENTINELS, REDIS_PASSWORD: password, REDIS_SENTINEL_PASSWORD: password })
        execFileSync('sh', [join(example, 'configure.sh'), server.kind, fileOf(server)], { env, stdio: 'pipe' })
      }
    }
    const launch = async () => {
      await Promise.all(servers.all.map((server) => server.launch(START_TIMEOUT_MS)))
      await servers.formed()
      return (await servers.master()) as ServerProcess
    }
    const sentinelIds = () => Promise.all(servers.sentinels.map((sentinel) => sentinel.ask('SENTINEL', 'MYID')))

    configure(PASSWORD)
    for (const server of servers.all) appendFileSync(fileOf(server), `${placement(server.kind, server)}${ADMIN}\n`)
    const first = await launch()
    await first.stop()
    await expect.poll(async () => (await servers.master())?.name, SOON).toMatch(/redis-[12]/)
    await first.launch(START_TIMEOUT_MS)
    await servers.formed()
    const master = (await servers.master()) as ServerProcess
    await master.ask('MSET', ...KEYS.flatMap((key) => [key, key]))
    for (const node of nodes) {
      await expect.poll(() => node.ask('DBSIZE'), SOON).toBe(KEYS.length)
      await node.ask('ACL', 'SETUSER', 'program', 'on', '>secret')
      await node.ask('CONFIG', 'REWRITE')
    }
    const ids = await sentinelIds()
    const replicas = nodes.filter((node) => node !== master)
    const stopped = replicas.map((replica) => replica.stop())
    if (how !== 'stopped') {
      await expect.poll(() => first.ask('CONFIG', 'GET', 'replica-priority'), { ...SOON, interval: 5 }).toContain('0')
      await first.ask('CONFIG', 'REWRITE')
      await first.killWithScripts()
      expect(readFileSync(fileOf(first), 'utf8')).toContain('replica-priority 0')
    }
    await Promise.all(stopped)
    await Promise.all([master, ...servers.sentinels].map((server) => server.stop()))

    cpSync(EXAMPLE, example, { recursive: true })
    await copyScripts(shippedScripts(), dirname(supervisor))
    appendFileSync(join(example, 'redis.conf'), 'repl-timeout 30\n')
    configure('new')
    expect((await launch()).name).toBe(master.name)
    expect(await sentinelIds()).toEqual(ids)
    const settings = { 'repl-timeout': '30', 'replica-priority': '100', 'min-replicas-to-write': '1' }
    for (const node of nodes) {
      expect(await node.ask('MGET', ...KEYS)).toEqual(KEYS)
      for (const entry of Object.entries(settings)) expect(await node.ask('CONFIG', 'GET', entry[0])).toEqual(entry)
      expect(await node.ask('AUTH', 'default', 'new')).toBe('OK')
      expect(await node.ask('AUTH', 'program', 'secret')).toBe('OK')
    }
  },
)
