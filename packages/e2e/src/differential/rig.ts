import { on } from 'node:events'
import { setTimeout as sleep } from 'node:timers/promises'
import { Worker } from 'node:worker_threads'
import type { Options } from '@switchmaster/client'
import { Redis } from 'ioredis'
import type { ClusterNode } from '../cluster/cluster.js'
import type { LocalCluster } from '../drivers/local/cluster.js'
import { startLocal } from '../drivers/local/start.js'
import { HarnessError } from '../errors.js'
import { type Difference, firstDifference, type Result } from './compare.js'
import { prepareData, readData } from './data.js'
import { compile, type Draw } from './draw.js'
import { type Moment, Progress, type SwitchKind } from './moments.js'
import type { OperatorMessage } from './operator.js'
import { play } from './play.js'
import type { Program, Signal, Trace } from './program.js'
import { type Encounters, PATIENCE_MS, Reference, type Side, Subject } from './side.js'

/** What one program came to. */
export interface Verdict {
  readonly drawn: Draw
  readonly program: Program
  readonly difference: Difference | undefined
  readonly encounters: Encounters
  readonly cacheHits: number
  /** The documented signals that the client gave. */
  readonly signals: readonly Signal[]
}

const FAILOVER_EVENTS: Readonly<Record<string, Moment>> = {
  '+selected-slave': 'stopping',
  '+failover-state-wait-promotion': 'promoted',
  '+promoted-slave': 'released',
}

/** The marker of a client with `resend: 'once'`, in any database, with or without the key prefix. */
const MARKER = /^db\d+ (app:)?switchmaster:once:/

const withConnection = async <T>({ host, port }: ClusterNode, use: (redis: Redis) => Promise<T>): Promise<T> => {
  const redis = new Redis({ host, port, protocol: 2, retryStrategy: null })
  try {
    return await use(redis)
  } finally {
    redis.disconnect()
  }
}

/** A cluster whose master is replaced again and again, and a reference server that stays. */
export class Rig implements AsyncDisposable {
  /** The server's name and version, for the report. */
  readonly server: string
  readonly #cluster: LocalCluster
  readonly #reference: LocalCluster
  readonly #version: number
  readonly #address: Options
  readonly #operator: Worker
  #programs = 0

  private constructor(cluster: LocalCluster, reference: LocalCluster, info: string) {
    const field = (name: string): string | undefined => new RegExp(`^${name}:(\\S+)`, 'm').exec(info)?.[1]
    const valkey = field('valkey_version')
    this.server = valkey ? `Valkey ${valkey}` : `Redis ${field('redis_version')}`
    this.#version = Number.parseFloat(field('redis_version') ?? '')
    this.#cluster = cluster
    this.#reference = reference
    this.#address = { name: cluster.masterName, sentinels: cluster.sentinels.map(({ host, port }) => ({ host, port })) }
    this.#operator = new Worker(new URL('./operator.js', import.meta.url), { workerData: this.#address })
  }

  static async start(): Promise<Rig> {
    // No server fails here, so a long down-after only keeps a busy machine from causing a failover of its own.
    const settings = { downAfterMs: 20_000, config: { 'repl-backlog-size': '32mb' } }
    const reference = await startLocal({ ...settings, replicas: 0, sentinels: 1 })
    try {
      const info = String(await reference.command(reference.master, 'INFO', 'server'))
      return new Rig(await startLocal(settings), reference, info)
    } catch (error) {
      await reference.close()
      throw error
    }
  }

  /** Turns a draw into a program with keys of its own. */
  compile(drawn: Draw): Program {
    return compile(drawn, `p${++this.#programs}:`, this.#version)
  }

  /** Runs programs concurrently through one switch, then on the reference, and compares each with itself. */
  async run(kind: SwitchKind, draws: readonly Draw[]): Promise<readonly Verdict[]> {
    const progress = new Progress()
    const runs = draws.map((drawn) => {
      const program = this.compile(drawn)
      const subject = new Subject(program.options, program.namespace, this.#address, progress)
      const reference = new Reference(program.options, program.namespace, this.#reference.master.port)
      return { drawn, program, subject, reference }
    })
    await this.#prepare(runs.map(({ program }) => program))
    try {
      const patience = (): Promise<void> => sleep(PATIENCE_MS, undefined, { ref: false })
      const deadline = progress.until('healthy').then(patience)
      const playing = Promise.all(runs.map(({ program, subject }) => play(program, subject, deadline)))
      await Promise.race([Promise.all(runs.map(({ subject }) => subject.waiting.promise)), patience()])
      await this.#replaceMaster(kind, progress)
      const traces = await playing
      const stored = await withConnection(this.#cluster.master, readData)
      const data = draws.some(({ mode }) => mode === 'durable') ? stored.filter(([key]) => !MARKER.test(key)) : stored
      const expected = await Promise.all(
        runs.map(({ program, reference }, index) => play(program, reference, patience(), traces[index])),
      )
      const expectedData = await withConnection(this.#reference.master, readData)
      return runs.map(({ drawn, program, subject, reference }, index) => {
        const resultOf = (side: Side, trace: Trace, all: typeof data): Result => ({
          trace,
          // A key of no program at all counts for each of them.
          data: Object.fromEntries(all.filter(([key]) => key.includes(program.namespace) || !/p\d+:/.test(key))),
          errorEvents: side.errors,
        })
        const actual = resultOf(subject, traces[index] as Trace, data)
        const difference = firstDifference(program, actual, resultOf(reference, expected[index] as Trace, expectedData))
        const signals = program.steps.flatMap(({ unavoidable }) =>
          unavoidable?.isSignalled(actual.trace) ? [unavoidable.signal] : [],
        )
        return { drawn, program, difference, encounters: subject.encounters, cacheHits: subject.cacheHits, signals }
      })
    } finally {
      await Promise.all(runs.flatMap(({ subject, reference }) => [subject.dispose(), reference.dispose()]))
    }
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all([this.#operator.terminate(), this.#cluster.close(), this.#reference.close()])
  }

  async #prepare(programs: readonly Program[]): Promise<void> {
    await withConnection(this.#reference.master, (redis) => prepareData(redis, programs, this.#version))
    const { master, replicas } = this.#cluster
    const reached = await withConnection(master, async (redis) => {
      await prepareData(redis, programs, this.#version)
      return redis.wait(replicas.length, PATIENCE_MS)
    })
    if (reached < replicas.length) throw new HarnessError('TIMED_OUT', 'The replicas did not receive the initial data.')
  }

  async #replaceMaster(kind: SwitchKind, progress: Progress): Promise<void> {
    const before = this.#cluster.master
    await (kind === 'switchover' ? this.#switchOver(progress) : this.#failOver(progress))
    await this.#cluster.waitHealthy({ hurry: true, timeoutMs: 60_000 })
    if (this.#cluster.master === before)
      throw new HarnessError('FAILOVER_REFUSED', `${before.name} is still the master.`)
    progress.reach('healthy')
  }

  async #switchOver(progress: Progress): Promise<void> {
    const messages = on(this.#operator, 'message') as AsyncIterable<[OperatorMessage]>
    this.#operator.postMessage('switch over')
    for await (const [message] of messages) {
      if ('error' in message) throw new HarnessError('FAILOVER_REFUSED', `switchover() failed: ${message.error}`)
      if ('done' in message) return
      progress.reach(message.moment)
    }
  }

  async #failOver(progress: Progress): Promise<void> {
    const { events } = this.#cluster
    const since = performance.now()
    const stop = events.listen((event) => {
      const moment = event.kind === 'sentinel' ? FAILOVER_EVENTS[event.channel] : undefined
      if (moment) progress.reach(moment)
    })
    try {
      await this.#cluster.failover()
      progress.reach('requested')
      await events.waitFor((event) => event.kind === 'sentinel' && event.channel === '+switch-master', {
        since,
        timeoutMs: 60_000,
      })
    } finally {
      stop()
    }
  }
}
