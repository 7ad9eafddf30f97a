import { readdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { atNight } from '../../../e2e/test/rounds.js'
import { ScriptedCluster } from './scripted-cluster.js'
import type { ScriptedPod } from './scripted-pod.js'
import { logged, restarted } from './waiting.js'

const KEYS = 2_000
const SOON = { timeout: 60_000, interval: 250 }
const LONG = { timeout: 240_000 }

/** The delay for each key, in microseconds, with which all of them take this long. */
const delayFor = (seconds: number): number => (seconds * 1_000_000) / KEYS

/** No failover happens by itself in this cluster. */
const startWithData = async () => {
  const cluster = await ScriptedCluster.prepare({ 'down-after-ms': '300000', 'cure-after-seconds': '300' })
  onTestFinished(() => cluster[Symbol.asyncDispose]())
  const common = ['rdbcompression no']
  const configure = (...lines: string[]): void =>
    writeFileSync(join(cluster.config, 'redis.conf'), [...common, ...lines, ''].join('\n'))
  configure()
  for (const pod of cluster.pods) pod.start()
  const master = await cluster.healthy()
  // With a preamble, Valkey 9.1 makes the master's snapshot its AOF, and needs no rewrite.
  if (await master.info('valkey_version')) common.push('aof-use-rdb-preamble no')
  await master.ask('EVAL', `for i = 1, ${KEYS} do redis.call('SET', i, string.rep('x', 500)) end`, 0)
  await master.ask('WAIT', 2, 5_000)
  const replica = cluster.nodes.find((node) => node !== master) as ScriptedPod
  return { cluster, configure, master, replica, sentinel: cluster.sentinels[0] as ScriptedPod }
}

const readinessOf = async (pod: ScriptedPod): Promise<string> => {
  const { code, output } = await pod.run('probe.sh', 'ready')
  return code === 0 ? 'ready' : output
}

const shows = (pod: ScriptedPod, text: RegExp): Promise<void> => expect.poll(() => readinessOf(pod), SOON).toMatch(text)

const slowDown = (pod: ScriptedPod, seconds: number): Promise<unknown> =>
  pod.askAfterFailover('CONFIG', 'SET', 'rdb-key-save-delay', delayFor(seconds))

/** A child keeps the delay that it began with. The server repeats its work after SIGUSR1. */
const finishChild = async (pod: ScriptedPod): Promise<void> => {
  await slowDown(pod, 0)
  const pid = pod
    .output()
    .match(/(?<=started by pid )\d+/g)
    ?.at(-1)
  process.kill(Number(pid), 'SIGUSR1')
}

const temporaryFiles = ({ data }: ScriptedPod): string[] =>
  readdirSync(data, { recursive: true, encoding: 'utf8' }).filter((name) => name.includes('temp-'))

/** The replica has resynced, and writes its AOF until `finishChild`. */
const startWithIncompleteReplica = async () => {
  const started = await startWithData()
  started.configure(`rdb-key-save-delay ${delayFor(600)}`)
  const mark = await restarted(started.replica)
  await shows(started.replica, /incomplete files/)
  return { ...started, mark }
}

test('a restarted pod shows its progress, and is ready once its files are complete', LONG, async ({ skip }) => {
  const { configure, master, replica, sentinel } = await startWithData()
  if ((await master.info('redis_version'))?.startsWith('6.')) skip('Redis 6.2 replies only after each 2 MB of a load')
  const bothShow = async (progress: string): Promise<void> => {
    await shows(replica, new RegExp(progress))
    const { output } = await sentinel.run('switchmaster.sh', 'status')
    expect(output).toMatch(new RegExp(`^progress: ${replica.name} is ${progress}$`, 'm'))
  }
  configure(`rdb-key-save-delay ${delayFor(600)}`, 'loading-process-events-interval-bytes 1024')
  await slowDown(master, 120)
  await restarted(replica)
  await bothShow(String.raw`receiving a snapshot \([1-9]\d* bytes\)`)
  expect(await readinessOf(master)).toBe('ready')

  await replica.ask('CONFIG', 'SET', 'key-load-delay', delayFor(60))
  await finishChild(master)
  await bothShow(String.raw`loading its data \([1-9]\d* of \d+ bytes\)`)

  await replica.ask('CONFIG', 'SET', 'key-load-delay', 0)
  await bothShow(String.raw`rewriting its AOF \(\d+ of ${KEYS} keys\)`)
  expect((await replica.run('switchmaster.sh', 'status')).output).toContain(
    `PROBLEM: ${replica.name} has not yet written`,
  )

  await finishChild(replica)
  await shows(replica, /^ready/)
  expect(temporaryFiles(replica)).toEqual([])
})

test.for(atNight('BGREWRITEAOF', 'BGSAVE'))(
  'pods stay ready during %s, and a master that crashes in it is replaced at once and leaves no temporary file',
  LONG,
  async (command) => {
    const { cluster, master, replica } = await startWithData()
    for (const pod of [master, replica]) {
      await shows(pod, /^ready/)
      await slowDown(pod, 600)
      await pod.ask(command)
    }
    // A changed number of pods makes the monitors read all of INFO, which they otherwise do only twice a minute.
    writeFileSync(join(cluster.config, 'redis-pods'), '2')
    for (const pod of [master, replica]) {
      await logged(pod, 'the cluster now has 2')
      expect(await readinessOf(pod)).toBe('ready')
      expect(await pod.run('switchmaster.sh', 'status')).toEqual({
        code: 0,
        output: expect.stringContaining('progress:'),
      })
    }
    writeFileSync(join(cluster.config, 'redis-pods'), '3')
    await finishChild(replica)

    const left = temporaryFiles(master)
    expect(left).toHaveLength(1)
    process.kill(Number(await master.info('process_id')), 'SIGKILL')
    expect(await master.ended()).toBe(137)
    expect(master.output()).toContain('for a failover: OK')
    master.start()
    expect(await cluster.healthy()).not.toBe(master)
    expect(temporaryFiles(master)).not.toContain(left[0])
  },
)

test.for(atNight('deleted', 'fenced'))(
  'a pod that is %s after a resync completes its AOF, and then stops',
  LONG,
  async (how) => {
    const { replica, mark } = await startWithIncompleteReplica()
    const stopping = how === 'deleted' ? replica.terminate() : replica.run('switchmaster.sh', 'fence')
    await logged(replica, how === 'deleted' ? 'Writing initial AOF' : 'once its AOF is complete', mark)
    await finishChild(replica)
    await stopping
    expect(await replica.ended()).toBe(0)
    expect(replica.output(mark)).toContain('Background AOF rewrite finished successfully')
    expect(temporaryFiles(replica)).toEqual([])
  },
)

test.for(atNight('promoted'))(
  'a pod that is %s with incomplete files accepts writes, and holds up a rollout',
  LONG,
  async () => {
    const { cluster, replica, sentinel } = await startWithIncompleteReplica()
    await cluster.healthy()
    expect(await sentinel.run('switchmaster.sh', 'switchover', replica.name)).toMatchObject({ code: 0 })
    await expect.poll(() => replica.ask('SET', 'key', 'value'), SOON).toBe('OK')
    await replica.checked()
    expect(await readinessOf(replica)).toContain('incomplete files')
    await finishChild(replica)
    await shows(replica, /^ready/)
  },
)

test.for(atNight('load', 'final snapshot'))(
  'a server that is silent during its %s is alive until it hangs',
  LONG,
  async (work) => {
    const { configure, replica } = await startWithData()
    if (work === 'load') {
      configure(`key-load-delay ${delayFor(200)}`)
      await replica.kill()
      replica.loseVolume()
      await logged(replica, 'Loading DB in memory', await restarted(replica))
    } else {
      await slowDown(replica, 200)
      await replica.run('switchmaster.sh', 'fence')
      await logged(replica, 'Saving the final RDB snapshot')
    }
    await shows(replica, /no reply/)
    const liveness = async () => (await replica.run('probe.sh', 'alive')).code
    expect(await liveness()).toBe(0)
    process.kill(
      Number(
        replica
          .output()
          .match(/(?<=pid=)\d+/g)
          ?.at(-1),
      ),
      'SIGSTOP',
    )
    expect(await liveness()).toBe(1)
  },
)
