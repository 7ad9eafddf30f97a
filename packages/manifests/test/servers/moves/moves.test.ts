import { readFile } from 'node:fs/promises'
import { createRequire } from 'node:module'
import { connect } from 'node:net'
import { join } from 'node:path'
import { describe, expect, onTestFailed, onTestFinished, test } from 'vitest'
import { resolveLocalOptions } from '../../../../e2e/src/clusters/local/options.js'
import { isPaused } from '../../../../e2e/src/clusters/local/pauses.js'
import type { ServerProcess } from '../../../../e2e/src/clusters/local/server-process.js'
import { HOOK, scriptsIn } from '../../../../e2e/src/clusters/local/server-scripts.js'
import { startWithSettings } from '../../../../e2e/src/clusters/local/start.js'
import { parseInfo } from '../../../../e2e/src/clusters/observe.js'
import { freezeScripts } from '../../../../e2e/src/faults/server-scripts.js'
import { ioredis, type LocalCluster, type LocalNode, published, startWriters } from '../../../../e2e/src/index.js'
import { sentinelOptions, settingsFrom, trafficOf } from '../../../../e2e/src/internal.js'
import { Subprocess, withoutRedis } from '../../../../e2e/src/processes/subprocess.js'
import { wantsAll } from '../../../../e2e/test/rounds.js'
import { logOf, successorOf } from '../portable/cluster.js'
import { STEPS, type Step, traceSteps } from './steps.js'
import { type Guarantee, MOVERS, type Mover, type Row, rowsFor } from './table.js'

/** A killed hook runs again after 30 s, which must not hide a missing step. */
const BEFORE_RERUN = { timeout: 25_000 }

const CLIENT = join(import.meta.dirname, '../../../../client')

const running = (nodes: readonly LocalNode[]) => nodes.filter(({ state }) => state === 'running') as ServerProcess[]

const infoOf = async (node: ServerProcess) => Object.fromEntries(parseInfo(String(await node.ask('INFO'))))

/** A listener that is spared runs its killed hooks again. */
const killScripts = (node: ServerProcess, { sparesListener = false } = {}) => {
  const frozen = freezeScripts(node)
  for (const pid of sparesListener ? node.hookPids() : frozen) node.session.signal(pid, 'SIGKILL')
  for (const pid of frozen) node.session.signal(pid, 'SIGCONT')
}

const setUp = async ({ hasHook }: Mover, { options, hasScriptLine }: Row) => {
  const settings = resolveLocalOptions(
    {
      hooks: true,
      downAfterMs: 120_000,
      failoverTimeoutMs: 180_000,
      config: { 'min-replicas-to-write': '1' },
      sentinelConfig: { 'sentinel deny-scripts-reconfig': 'no' },
      ...options,
    },
    process.env,
  )
  const trace = traceSteps(settings.hooks.cli)
  onTestFinished(() => trace[Symbol.dispose]())
  const cluster = await startWithSettings({ ...settings, hooks: { ...settings.hooks, cli: trace.cli } })
  onTestFinished(() => cluster.close())
  onTestFailed(async () => console.log(await logOf([...cluster.sentinels, ...cluster.nodes])))
  for (const [index, sentinel] of cluster.sentinels.entries()) {
    const server = sentinel as ServerProcess
    const script = hasScriptLine && join(scriptsIn(cluster.folder), HOOK)
    if (script) await server.ask('SENTINEL', 'SET', cluster.masterName, 'notification-script', script)
    // The first sentinel has both the line and the listener.
    if (!hasHook || (script && index > 0)) killScripts(server)
  }
  return {
    cluster,
    trace,
    env: { ...cluster.env, REDIS_SENTINELS: cluster.sentinelList },
  }
}

type Setup = Awaited<ReturnType<typeof setUp>>

const startTraffic = ({ env }: Setup) => {
  const { Redis } = createRequire(import.meta.url)(CLIENT)
  return Object.entries({
    ioredis: ioredis.open({ env, key: 'ioredis' }),
    switchmaster: trafficOf(new Redis(sentinelOptions(settingsFrom(env))), 'switchmaster'),
  }).map(([key, client]) => {
    const writers = startWriters({ write: (id) => client.write(id), count: 2, restMs: 20 })
    onTestFinished(() => writers.stop({ drainMs: 0 }).then(() => client.close()))
    return { key, writers }
  })
}

/** Resolves with all that the server has sent when it closes the connection. A demotion alone would send UNBLOCKED. */
const blockOn = ({ host, port }: LocalNode) =>
  new Promise((resolve) => {
    let text = ''
    const socket = connect(port, host).on('error', () => {})
    onTestFinished(() => void socket.destroy())
    socket.on('data', (chunk) => {
      text += chunk
    })
    socket.on('close', () => resolve(text)).write('BLPOP nothing 0\r\n')
  })

const startProgram = async ({ program }: Mover, { cluster, trace, env }: Setup) => {
  const [old, leader] = [cluster.master, cluster.sentinels[0]] as ServerProcess[]
  if (program === 'hook') {
    // The result must not depend on how fast a busy machine starts the hook. Only the step unpause ends this pause.
    await old.ask('CLIENT', 'PAUSE', 100_000, 'WRITE')
    await cluster.failover({ via: leader })
    return { kill: () => killScripts(leader, { sparesListener: true }), succeeded: async () => {} }
  }
  if (program === 'clean stop') {
    // With cluster.stop(), the server would die with its supervisor, which releases its clients.
    old.session.signal(old.session.id, 'SIGTERM')
    const succeeded = async () => {
      await expect.poll(() => old.state, BEFORE_RERUN).toBe('stopped')
      expect(await old.log()).toContain('switched over to')
    }
    return { kill: () => killScripts(old), succeeded }
  }
  const child = new Subprocess(
    [process.execPath, '--require', trace.preload, join(CLIENT, 'dist/cli/main.js'), 'switchover'],
    { env: { ...withoutRedis(process.env), ...env } },
  )
  onTestFinished(() => child.kill())
  return { kill: () => child.kill(), succeeded: async () => expect((await child.exited).code, child.output).toBe(0) }
}

const expectRoles = async (cluster: LocalCluster, { host, port }: LocalNode) => {
  for (const sentinel of running(cluster.sentinels)) {
    const named = () => sentinel.ask('SENTINEL', 'GET-MASTER-ADDR-BY-NAME', cluster.masterName)
    await expect.poll(named, BEFORE_RERUN).toEqual([host, `${port}`])
  }
  for (const node of running(cluster.nodes)) {
    const role = node.port === port ? { role: 'master' } : { master_port: `${port}`, master_link_status: 'up' }
    await expect.poll(() => infoOf(node), BEFORE_RERUN).toMatchObject(role)
    await expect.poll(() => isPaused(node), BEFORE_RERUN).toBe(false)
  }
  await expect.poll(() => running(cluster.sentinels).flatMap((one) => one.hookPids()), BEFORE_RERUN).toEqual([])
}

const savedMasterOf = async (node: ServerProcess) =>
  /^replicaof (.*)/m.exec(await readFile((await infoOf(node)).config_file, 'utf8'))?.[1]

/** The time of the first such line in a server's log, or `NaN`. */
const loggedAt = async (server: LocalNode, pattern: string) =>
  Date.parse(new RegExp(`^\\d+:\\w (.{24}) . ${pattern}`, 'm').exec(await server.log())?.[1])

const play = async (mover: Mover, row: Row) => {
  const setup = await setUp(mover, row)
  const { cluster, trace } = setup
  const promises = (guarantee: Guarantee) => !row.waives?.includes(guarantee)
  const eventsOn = (...channels: string[]) => cluster.events.all.filter(published(...channels))
  const traffic = startTraffic(setup)
  const blocked = blockOn(cluster.master)
  await Promise.all(traffic.map(({ writers }) => writers.acknowledge(10)))
  await row.before?.(cluster)
  const old = cluster.master
  await cluster.command(old, 'CONFIG', 'RESETSTAT')

  trace.begin()
  if (row.killedAt) trace.block(row.killedAt)
  const program = await startProgram(mover, setup)
  await expect.poll(trace.reached, { ...BEFORE_RERUN, interval: 10 }).toContain(row.killedAt ?? 'repoint')
  await row.during?.(cluster)
  if (row.killedAt) {
    program.kill()
    trace.unblock(row.killedAt)
  } else await program.succeeded()

  const master = (row.keepsMaster ? old : await successorOf(cluster, old)) as ServerProcess
  await expectRoles(cluster, master)
  await row.after?.(cluster)
  for (const { key, writers } of traffic) {
    if (promises('no error') || key === 'switchmaster') await writers.acknowledge(10)
    const { ops } = await writers.stop()
    const kept = new Set((await master.ask('LRANGE', key, 0, -1)) as string[])
    const lost = ops.filter(({ outcome, id }) => outcome === 'ok' && !kept.has(id))
    if (promises('no loss')) expect.soft(lost.length, `lost writes of ${key}`).toBe(0)
    if (promises('no error'))
      expect.soft([...new Set(ops.flatMap(({ error }) => error ?? []))], `errors of ${key}`).toEqual([])
  }
  for (const node of promises('saved') ? running(cluster.nodes) : [])
    await expect
      .poll(() => savedMasterOf(node), { timeout: row.isSavedByRerun ? 45_000 : 5000, message: `file of ${node.name}` })
      .toBe(node === master ? undefined : `${master.host} ${master.port}`)
  if (promises('order')) {
    expect.soft(await blocked, 'reply to a blocked client').toBe('')
    const byOthers = {
      promote: mover.program === 'hook',
      announce: eventsOn('+promoted-slave').length > 0,
    }
    const byPrograms = (steps: readonly Step[]) => steps.filter((step) => !byOthers[step])
    expect.soft(byPrograms(trace.reached()), 'order').toEqual(byPrograms(STEPS))
    const demotedAt = await loggedAt(old, 'Connecting to (MASTER|PRIMARY)')
    const namedAt = await Promise.all(cluster.sentinels.map((one) => loggedAt(one, '.(promoted-slave|switch-master)')))
    expect
      .soft(namedAt.filter((at) => at <= demotedAt).length, 'sentinels that knew at the demotion')
      .toBeGreaterThan(1)
  }
  if (promises('no full resync')) expect.soft((await infoOf(master)).sync_full, 'full resyncs').toBe('0')
  if (promises('no repair by Sentinel')) expect.soft(eventsOn('+convert-to-slave', '+fix-slave-config')).toEqual([])
  expect.soft(eventsOn('+sentinel-address-switch', '+sentinel-invalid-addr')).toEqual([])
  expect(eventsOn('+selected-slave')).toHaveLength(row.keepsMaster ? 0 : 1)
}

for (const mover of MOVERS) {
  describe(`${mover.program}${mover.hasHook ? '' : ' without the hook'}:`, () => {
    for (const row of rowsFor(mover))
      if (row.applies !== false && (row.isMain || wantsAll(process.env))) test(row.name, () => play(mover, row))
  })
}
