import { execFileSync } from 'node:child_process'
import { mkdirSync, readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { loadYaml } from '@kubernetes/client-node'
import { Redis } from '@switchmaster/client'
import { expect, it } from 'vitest'
import type { NodeKind } from '../../../../e2e/src/clusters/cluster.js'
import type { ServerProcess } from '../../../../e2e/src/clusters/local/server-process.js'
import { ROOT } from '../../../../e2e/test/local/installed.js'
import { formatAddress, Servers, START_TIMEOUT_MS } from './servers.js'
import { switchmaster } from './switchmaster.js'

const EXAMPLE = join(ROOT, 'server')
const PASSWORDS = { REDIS_PASSWORD: 'a "b" \\n $c #d', REDIS_SENTINEL_PASSWORD: "it's another" }

interface Service {
  readonly '<<'?: Service
  readonly command: readonly string[]
  readonly environment: { readonly MASTER?: string }
  readonly networks: { readonly default: { readonly ipv4_address: string } }
}

const read = (path: string): string => readFileSync(join(ROOT, path), 'utf8')
const directivesIn = (text: string): string[] => text.split('\n').filter((line) => /^[a-z]/.test(line))
const compose = loadYaml<{ services: Record<string, Service> }>(read('server/compose.yaml'))
/** The parser leaves YAML's merge key as it is. */
const services = Object.fromEntries(
  Object.entries(compose.services).map(([name, service]) => [name, { ...service['<<'], ...service }]),
)

/** Runs the script that a container runs before its server, and returns the file that it wrote. */
const configure = (kind: NodeKind, file: string, master: ServerProcess | undefined): string => {
  mkdirSync(dirname(file), { recursive: true })
  const env = { PATH: process.env.PATH, ...PASSWORDS, ...(master && { MASTER: `${master.host} ${master.port}` }) }
  execFileSync('sh', [join(EXAMPLE, 'configure.sh'), kind, file, ...(kind === 'sentinel' ? ['--listener'] : [])], {
    env,
  })
  return readFileSync(file, 'utf8')
}

it("the conf files have the manifests' settings", () => {
  const base = 'packages/manifests/kustomize/base'
  // Redis 6.2 refuses these. The first is the default of later versions, and redis.conf has the second in a comment.
  const isPortable = (line: string): boolean => !/^(shutdown-timeout|replica-ignore-disk-write-errors) /.test(line)
  expect(directivesIn(read('server/redis.conf'))).toEqual(
    expect.arrayContaining(directivesIn(read(`${base}/defaults.conf`)).filter(isPortable)),
  )
  const setting = (name: string) => new RegExp(`- ${name}=(\\d+)`).exec(read(`${base}/kustomization.yaml`))?.[1]
  expect(directivesIn(read('server/sentinel.conf'))).toEqual([
    `sentinel down-after-milliseconds mymaster ${setting('down-after-ms')}`,
    `sentinel failover-timeout mymaster ${setting('failover-timeout-ms')}`,
    ...directivesIn(read(`${base}/sentinel.conf`).replaceAll('%MASTER%', 'mymaster')),
  ])
})

it('servers with the conf files pass doctor, survive the loss of a host, and keep their roles in a restart', async () => {
  await using servers = new Servers()
  const fileOf = (name: string): string => join(servers.folder, name, 'redis.conf')
  const masterOf = (name: string): ServerProcess | undefined => {
    const { MASTER } = (services[name] as Service).environment
    const isMaster = (server: ServerProcess) =>
      MASTER === `${services[server.name]?.networks.default.ipv4_address} 6379`
    return servers.all.find(isMaster)
  }
  for (const [name, { command }] of Object.entries(services)) {
    const kind = /configure\.sh (\w+)/.exec(command.join(' '))?.[1] as NodeKind
    const login = { password: kind === 'redis' ? PASSWORDS.REDIS_PASSWORD : PASSWORDS.REDIS_SENTINEL_PASSWORD }
    const config = configure(kind, fileOf(name), masterOf(name))
    const listener = /scripts\/hook-listener\.sh/.exec(command.join(' '))?.[0]
    await servers.start({
      name,
      kind,
      host: Number(name.at(-1)),
      login,
      config,
      listener: listener && join(EXAMPLE, listener),
    })
  }
  await servers.formed()
  for (const sentinel of servers.sentinels)
    await expect.poll(() => sentinel.log(), { timeout: START_TIMEOUT_MS }).toContain('hook listener: listening')

  const env = { REDIS_SENTINELS: servers.sentinels.map(formatAddress).join(','), ...PASSWORDS }
  const doctor = await switchmaster(env, 'doctor', '--json', '--timeout', '9s')
  expect(JSON.parse(doctor.stdout)).toMatchObject({ findings: [], suggestions: [] })
  expect(JSON.parse(doctor.stdout).unchecked).toContainEqual({
    check: 'failover-hook',
    reason: expect.stringContaining('-script-error'),
  })
  expect(doctor.exitCode).toBe(0)

  const redis = new Redis({
    sentinels: servers.sentinels.map(({ host, port }) => ({ host, port })),
    name: 'mymaster',
    password: PASSWORDS.REDIS_PASSWORD,
    sentinelPassword: PASSWORDS.REDIS_SENTINEL_PASSWORD,
    durable: true,
  }).on('error', () => {})
  try {
    expect(await redis.incr('count')).toBe(1)
    await Promise.all(['redis-0', 'sentinel-0'].map((name) => servers.named(name).end('SIGKILL')))
    expect(await redis.incr('count')).toBe(2)
  } finally {
    redis.disconnect()
  }

  const stateOf = async (sentinel: ServerProcess) => ({
    id: await sentinel.ask('SENTINEL', 'MYID'),
    master: await sentinel.ask('SENTINEL', 'GET-MASTER-ADDR-BY-NAME', 'mymaster'),
  })
  await expect.poll(async () => (await servers.master())?.name, { timeout: START_TIMEOUT_MS }).toMatch(/redis-[12]/)
  const master = (await servers.master()) as ServerProcess
  const sentinel = servers.named('sentinel-1')
  await expect.poll(() => sentinel.log(), { timeout: START_TIMEOUT_MS }).toContain('+switch-master')
  const before = await stateOf(sentinel)
  const survivors = servers.all.filter(({ state }) => state === 'running')
  for (const server of survivors.toReversed()) await server.end('SIGTERM')
  for (const server of survivors) {
    configure(server.kind, fileOf(server.name), masterOf(server.name))
    await server.launch(START_TIMEOUT_MS)
  }
  expect(await stateOf(sentinel)).toEqual(before)
  expect(await master.ask('INFO', 'replication')).toContain('role:master')
  await expect.poll(() => master.ask('INFO', 'replication'), { timeout: START_TIMEOUT_MS }).toContain('state=online')
  expect(await master.ask('GET', 'count')).toBe('2')
})
