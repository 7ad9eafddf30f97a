import { execFile } from 'node:child_process'
import { rmSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { promisify } from 'node:util'
import { describe, it } from 'vitest'
import { Random } from '../../../../../e2e/src/base/random.js'
import { until } from '../../../../../e2e/src/base/wait.js'
import type { ServerProcess } from '../../../../../e2e/src/clusters/local/server-process.js'
import { MASTER_NAME, Servers, START_TIMEOUT_MS } from '../servers.js'
import { switchmaster } from '../switchmaster.js'
import { FAILOVER_TIMEOUT_MS, type Layout } from './layout.js'
import { drawLayout } from './mistakes.js'
import { PASSWORD, startLayout } from './start.js'
import { doctorEnv, titleOf } from './trial.js'

/** The sentinels cannot end any of these by themselves, so whatever changes afterwards is the work of the fixes. */
const OUTAGES = ['no majority', 'quorum too high', 'priority 0', 'empty master'] as const

type Outage = (typeof OUTAGES)[number]

/** A sentinel that has found no replica to promote tries again after twice its failover-timeout. */
const EFFECT_MS = 2 * FAILOVER_TIMEOUT_MS + 4000

const outageFor = ({ sentinels, mistakes }: Layout, random: Random): Outage => {
  const outage = random.pick(OUTAGES)
  const isPossible = outage === 'no majority' ? sentinels.length > 1 : !mistakes.includes('CONFIG is disabled')
  return isPossible ? outage : 'quorum too high'
}

const running = (servers: readonly ServerProcess[]): ServerProcess[] =>
  servers.filter(({ state }) => state === 'running')

/** A mistake of the layout can make any command fail. */
const tell = (server: ServerProcess, ...[name, ...args]: [string, ...(string | number)[]]): Promise<unknown> =>
  server.ask(name, ...args).catch(() => undefined)

/** Every write adds a key. INFO works on a replica that serves no stale data, too. */
const keysOn = async (node: ServerProcess): Promise<number> =>
  Number(/keys=(\d+)/.exec(String(await node.ask('INFO', 'keyspace')))?.[1] ?? 0)

/** Leaves the replicas with different amounts of data, and returns the most that one of them has. */
const spreadData = async (master: ServerProcess, replicas: ServerProcess[], cutOff: ServerProcess[]) => {
  await tell(master, 'CONFIG', 'SET', 'min-replicas-to-write', 0)
  const write = async (key: string): Promise<void> => {
    await tell(master, 'SET', key, 1)
    await tell(master, 'WAIT', replicas.length, 500)
  }
  await write('early')
  for (const replica of cutOff) {
    await tell(replica, 'CONFIG', 'SET', 'masterauth', 'wrong')
    await tell(replica, 'CLIENT', 'KILL', 'TYPE', 'master')
  }
  await write('late')
  return Math.max(0, ...(await Promise.all(replicas.map(keysOn))))
}

const recordsAt = async (sentinel: ServerProcess): Promise<string[]> =>
  [
    await tell(sentinel, 'SENTINEL', 'MASTER', MASTER_NAME),
    ...(((await tell(sentinel, 'SENTINEL', 'REPLICAS', MASTER_NAME)) ?? []) as unknown[]),
    ...(((await tell(sentinel, 'SENTINEL', 'SENTINELS', MASTER_NAME)) ?? []) as unknown[]),
  ].map(String)

const isAbout = (record: string, { host, port }: ServerProcess): boolean => record.includes(`ip,${host},port,${port},`)

const holdsDown = async (sentinel: ServerProcess, server: ServerProcess): Promise<boolean> =>
  (await recordsAt(sentinel)).every((record) => !isAbout(record, server) || record.includes('s_down'))

const seesCandidate = async (sentinel: ServerProcess): Promise<boolean> =>
  (await recordsAt(sentinel)).some((record) => /flags,slave,.*slave-priority,[1-9]/.test(record))

const cause = async (outage: Outage, servers: Servers, replicas: ServerProcess[], random: Random): Promise<void> => {
  const [master, sentinels] = [servers.named('redis-0'), running(servers.sentinels)]
  const lost = [master, ...(replicas.length > 1 && random.chance(0.5) ? replicas.slice(-1) : [])]
  const timing = { timeoutMs: START_TIMEOUT_MS, everyMs: 250 }
  if (outage === 'no majority') lost.push(...sentinels.slice(Math.floor(servers.sentinels.length / 2)))
  else if (outage === 'quorum too high')
    for (const one of sentinels) await tell(one, 'SENTINEL', 'SET', MASTER_NAME, 'quorum', sentinels.length + 1)
  else {
    for (const replica of replicas) await tell(replica, 'CONFIG', 'SET', 'replica-priority', 0)
    for (const sentinel of sentinels) {
      const what = `${sentinel.name} to see the priorities`
      await until(async () => !(await seesCandidate(sentinel)) || undefined, { ...timing, what })
    }
  }
  await Promise.all(lost.map((server) => server.killWithScripts()))
  for (const sentinel of running(sentinels))
    for (const server of lost) {
      const what = `${sentinel.name} to mark ${server.name} as down`
      await until(async () => (await holdsDown(sentinel, server)) || undefined, { ...timing, what })
    }
  if (outage !== 'empty master') return
  for (const name of ['appendonlydir', 'appendonly.aof', 'dump.rdb'])
    rmSync(join(servers.folder, master.name, name), { recursive: true, force: true })
  await master.launch(START_TIMEOUT_MS)
}

/** Runs the fixes that name a server of this cluster and need nothing from the reader but a password. */
const followAdvice = async (servers: Servers, layout: Layout, random: Random): Promise<string[]> => {
  const env = doctorEnv(servers, { ...layout, doctorRunsAs: 'administrator' })
  const { stdout } = await switchmaster(env, 'doctor', '--json', '--timeout', '9s')
  const { findings } = JSON.parse(stdout) as { findings: { command: string }[] }
  const fixes = [...new Set(findings.flatMap(({ command }) => command.split('\n')))]
  // Nothing tells the reader that the order matters.
  const steps = (random.chance(0.5) ? fixes : fixes.toReversed())
    .flatMap((fix) => fix.split(' && '))
    .map((step) => step.replace(/PASSWORD-OF-\w+/, PASSWORD))
    .filter((step) => servers.all.some(({ host, port }) => step.includes(` -h ${host} -p ${port} `)))
    .filter((step) => !/ITS-|MASTER-HOST/.test(step))
  for (const step of steps)
    await promisify(execFile)('/bin/sh', ['-c', step], { env: { ...env, PATH: process.env.PATH } }).catch(() => {})
  return steps
}

/** Each pair of a sentinel and a replica that it lists. */
const listings = async (servers: Servers, replicas: readonly ServerProcess[]): Promise<string[]> => {
  const lists = running(servers.sentinels).map(async (sentinel) => {
    const records = await recordsAt(sentinel)
    return replicas
      .filter((replica) => records.some((record) => isAbout(record, replica)))
      .map(({ name }) => `${sentinel.name} knows ${name}`)
  })
  return (await Promise.all(lists)).flat()
}

/** Defines a test for each seed, which takes the master away and then does what doctor says. */
export const testAdvice = (seeds: readonly number[]): void => {
  describe.concurrent("doctor's fixes lose no data without a master", () => {
    for (const seed of seeds) {
      const [layout, random] = [drawLayout(seed), new Random(seed + 2 ** 29)]
      const outage = outageFor(layout, random)
      // The supervisor would not start an empty master.
      if (outage === 'empty master') layout.isSupervised = false
      it(`${outage} in layout ${seed}: ${titleOf(layout)}`, async ({ expect }) => {
        await using servers = new Servers()
        await startLayout(servers, layout)
        const replicas = running(layout.nodes.slice(1).map(({ name }) => servers.named(name)))
        const cutOff = outage === 'empty master' ? replicas : replicas.slice(0, random.pick([0, 1, 1]))
        const most = await spreadData(servers.named('redis-0'), replicas, cutOff)
        await cause(outage, servers, replicas, random)
        const survivors = running(replicas)
        const [had, listed] = [await Promise.all(survivors.map(keysOn)), await listings(servers, survivors)]

        const steps = await followAdvice(servers, layout, random)
        await sleep(EFFECT_MS)

        const stillListed = await listings(servers, survivors)
        const harm = listed.filter((one) => !stillListed.includes(one)).map((one) => `no longer true: ${one}`)
        for (const [index, node] of survivors.entries()) {
          const keys = await keysOn(node)
          if (keys < (had[index] as number)) harm.push(`${node.name} has lost keys`)
          if (keys < most && String(await node.ask('ROLE')).startsWith('master'))
            harm.push(`${node.name} was promoted with ${keys} of ${most} keys`)
        }
        expect(harm, steps.join('\n')).toEqual([])
      })
    }
  })
}
