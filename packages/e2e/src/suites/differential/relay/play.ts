import { type AddressInfo, createServer } from 'node:net'
import { setTimeout as sleep } from 'node:timers/promises'
import type { Redis } from '@switchmaster/client'
import { clientLibrary } from '../../../base/client-library.js'
import type { Random } from '../../../base/random.js'
import { until } from '../../../base/wait.js'
import type { ClusterNode } from '../../../clusters/cluster.js'
import type { LocalCluster } from '../../../clusters/local/cluster.js'
import type { SimulatedProcess } from '../../../clusters/simulated/node/process.js'
import { startSimulated } from '../../../clusters/simulated/start.js'
import { lowerBatchLimit } from './batch-limit.js'
import { EntryWatch } from './entries.js'
import { type Execution, monitorExecutions } from './executions.js'
import { Faults, flushScripts, SERVER_CONFIG } from './faults.js'
import { FEED, KEY_NAMES, LIBRARY, RESET } from './forms.js'
import { judge } from './judge.js'
import { type Call, Program } from './program.js'
import { relay } from './relay.js'
import { report } from './violation.js'

/** The programs of a seed share its servers. A collection of garbage is slow, so only the last one looks for leaks. */
export const PROGRAMS_PER_SEED = 20

/** Every limit of the client has passed by this virtual time. */
const MAX_MS = 120_000

/** A lost connection can still deliver commands for this long. */
const LATE_MS = 150

export interface Observer {
  /** Is told each step, for a trace. */
  note(event: string, data?: unknown): void
  /** Is told the server's error codes, and the routes and changes of state that occur. */
  count(event: string): void
}

interface SeedParts extends Observer {
  readonly harness: SimulatedProcess
  readonly cluster: LocalCluster
  readonly entries: EntryWatch
  readonly executions: Execution[]
}

/** One client with one program. */
class Play {
  readonly #parts: SeedParts
  readonly #random: Random
  readonly #faults: Faults
  readonly #redis: Redis
  readonly #program: Program
  readonly #isDurable: boolean
  readonly #looksForLeaks: boolean

  constructor(parts: SeedParts, looksForLeaks: boolean) {
    const { harness, cluster, executions, note, count } = parts
    const random = harness.world.randomFor('program')
    this.#parts = parts
    this.#random = random
    this.#looksForLeaks = looksForLeaks
    this.#faults = new Faults(cluster, random, note)
    this.#faults.chance = looksForLeaks ? 0.04 : random.pick([0, 0.01, 0.03, 0.06])
    this.#isDurable = random.chance(0.5)
    const options = {
      protocol: random.pick([2, 3] as const),
      ...(this.#isDurable ? { durable: { timeoutMs: random.pick([150, 5000]) } } : { resend: 'once' as const }),
      ...(random.chance(0.25) ? { commandTimeout: random.pick([20, 100]) } : {}),
    }
    note('options', options)
    const { host, port } = cluster.master
    const cutChance = looksForLeaks ? 0 : random.pick([0, 0.02, 0.06])
    const breaks = (): boolean => random.chance(cutChance)
    const server = createServer().listen()
    server.on('connection', (socket) => relay(socket, { port, random, breaks, faults: this.#faults, note, count }))
    const redis = new (clientLibrary().Redis)({
      ...options,
      name: cluster.masterName,
      sentinels: cluster.sentinels.map(({ host, port }) => ({ host, port })),
      natMap: { [`${host}:${port}`]: { host, port: (server.address() as AddressInfo).port } },
      lazyConnect: true,
      retryStrategy: () => 5,
    })
    redis.on('error', (error) => {
      note('emits', error)
      if (/queue state|Protocol error/.test(error.message)) report('one result', error.message)
    })
    this.#redis = redis
    const feed = (key: string): unknown =>
      cluster.command(cluster.master, 'EVAL', FEED, 0, key).catch((error) => note(`${key} stays empty`, error))
    const isReplicated = (call: Call): boolean => executions.some(({ id }) => id === call.id)
    this.#program = new Program({ redis, random, note, feed, isReplicated })
  }

  async run(): Promise<void> {
    const { harness, cluster, executions } = this.#parts
    const { calls, pending } = this.#program
    const ask = cluster.command.bind(cluster, cluster.master)
    await Promise.all([ask('EVAL', RESET, 0, ...KEY_NAMES), flushScripts(cluster)])
    const ms = this.#looksForLeaks ? 8 : this.#random.pick([0, 0, 3])
    harness.world.network.add({ type: 'delay', from: new Set(['relay']), to: new Set([harness.host]), ms, jitterMs: 0 })
    const limit = setTimeout(
      () => report('one result', `there is none for ${[...pending].map(({ name }) => name)}`),
      MAX_MS,
    )
    await this.#issue()
    clearTimeout(limit)
    await this.#faults.stop()
    await sleep(LATE_MS)
    this.#redis.disconnect()
    await sleep(LATE_MS)
    await ask('SET', 'last', '')
    await until(async () => (await ask('WAIT', 1, 500)) || undefined, { timeoutMs: MAX_MS, what: 'the replica' })
    judge(calls, executions.splice(0), this.#isDurable)
  }

  async #issue(): Promise<void> {
    const [random, program, redis] = [this.#random, this.#program, this.#redis]
    const connecting = program.connect()
    if (random.chance(0.8)) await connecting
    const pauses = this.#looksForLeaks ? [0, 2] : random.pick([[0], [0, 0, 0, 1, 5], [0, 2, 20]])
    for (let steps = random.between(2, 50); steps > 0; steps--) {
      const [step, ms] = [program.step(), random.pick(pauses)]
      if (step) await step
      if (ms > 0) await sleep(ms)
    }
    if (this.#looksForLeaks) await this.#lookForLeaks()
    const ending = random.pick(['drain', 'drain', 'quit', 'disconnect'])
    if (ending === 'quit') {
      program.quit()
      // A service that shuts down still has requests that issue commands.
      for (let steps = random.pick([0, 3]); steps > 0; steps--) program.single()
    } else if (ending === 'disconnect') {
      this.#parts.note('disconnects')
      redis.disconnect()
    }
    while (program.pending.size > 0) await sleep(50)
  }

  /** Keeps the backlog from becoming empty, which would free everything, until the faults are over and some rounds beyond. */
  async #lookForLeaks(): Promise<void> {
    const program = this.#program
    const earlier = [...program.pending]
    const traffic = setInterval(() => program.single('hincrby'), 6)
    await this.#faults.stop()
    while (earlier.some((each) => program.pending.has(each))) await sleep(10)
    const check = this.#parts.entries.expectFreed()
    await sleep(150)
    check()
    clearInterval(traffic)
  }
}

/** Plays the programs of one seed, and throws at the first that breaks a check. */
export const playPrograms = async (harness: SimulatedProcess, observer: Observer): Promise<void> => {
  const cluster = await startSimulated(harness, { replicas: 1, sentinels: 1, downAfterMs: 5000, config: SERVER_CONFIG })
  await cluster.command(cluster.master, 'FUNCTION', 'LOAD', LIBRARY)
  if (harness.random.chance(0.5)) lowerBatchLimit()
  const executions = await monitorExecutions(cluster.replicas[0] as ClusterNode)
  const parts = { ...observer, harness, cluster, executions, entries: new EntryWatch(observer.count) }
  for (let number = 1; number <= PROGRAMS_PER_SEED; number++) {
    observer.note('program', number)
    await new Play(parts, number === PROGRAMS_PER_SEED).run()
  }
}
