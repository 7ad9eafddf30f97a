import { on } from 'node:events'
import { setImmediate as nextTurn } from 'node:timers/promises'
import { Worker } from 'node:worker_threads'
import type { Options } from '@switchmaster/client'
import { HarnessError } from '../../base/errors.js'
import type { LocalCluster } from '../../clusters/local/cluster.js'
import { startLocal } from '../../clusters/local/start.js'
import type { ClientPlace } from '../../clusters/network.js'
import { type Difference, firstDifference, type Result } from './checks/compare.js'
import { unexplainedDrops } from './checks/drops.js'
import { accepting, mismatchesOf, signalOf } from './checks/mismatches.js'
import { Rereads } from './checks/rereads.js'
import { compile, type Draw, hasFaults, type Mode } from './draw.js'
import { execute } from './execute.js'
import { CALM_DOWN_AFTER_MS, type Caught, inject } from './faults.js'
import { type FaultKind, isFault, type Kind, type Moment, Progress, type SwitchKind } from './moments.js'
import type { OperatorMessage } from './operator.js'
import { DATABASE_COUNT, type Program, type Signal, type Trace } from './program.js'
import { prepare, type Server, serverOf, withData } from './servers.js'
import { type Encounters, patience, Reference, type Side, Subject } from './side.js'

/** What one program came to. */
export interface ProgramVerdict {
  readonly drawn: Draw
  readonly program: Program
  readonly difference: Difference | undefined
  readonly encounters: Encounters
  readonly cacheHits: number
  /** The documented signals that the client gave. */
  readonly signals: readonly Signal[]
}

/** The programs that have run through one switch or fault. */
export interface Round {
  readonly verdicts: readonly ProgramVerdict[]
  /** `undefined` for a planned failover. */
  readonly caught: Caught | undefined
}

const FAILOVER_EVENTS: Readonly<Record<string, Moment>> = {
  '+selected-slave': 'stopping',
  '+failover-state-wait-promotion': 'promoted',
  '+promoted-slave': 'released',
}

/**
 * The proxy shares the clients' event loop, and accepts one connection per turn. On a busy machine, clients that gave up
 * after the default second would dial faster than it accepts.
 */
const PATIENT_TIMING = { roleTimeoutMs: 10_000, discoveryTimeoutMs: 30_000 }

/** A client that has stalled reads its sockets for a few turns of the event loop before it sends. */
const TURNS_TO_SEND = 6

/** Resolves once the clients have not worked off any command for as long as {@link patience} lasts. */
const standstill = async (subjects: readonly Subject[]): Promise<void> => {
  const backlog = (): number => subjects.reduce((sum, { inFlight }) => sum + inFlight, 0)
  for (let before = Number.POSITIVE_INFINITY; backlog() < before; await patience()) before = backlog()
}

/** Waits until every program has done what comes before the switch or fault. */
const reachStart = async (kind: Kind, servers: LocalCluster, sides: readonly Side[]): Promise<void> => {
  await Promise.race([Promise.all(sides.map(({ waiting }) => waiting.promise)), patience()])
  if (kind === 'flush') await servers.command(servers.master, 'SCRIPT', 'FLUSH')
}

/** A cluster whose master is replaced again and again, and a reference server that stays. */
export class DifferentialRunner implements AsyncDisposable {
  /** The server's name and version, for the report. */
  readonly server: string
  readonly #cluster: LocalCluster
  readonly #reference: LocalCluster
  readonly #version: number
  readonly #address: Options
  readonly #operator: Worker
  readonly #mode: Mode
  readonly #signal: AbortSignal
  #programs = 0

  private constructor(cluster: LocalCluster, reference: LocalCluster, server: Server, mode: Mode, signal: AbortSignal) {
    this.server = server.title
    this.#version = server.version
    this.#cluster = cluster
    this.#reference = reference
    this.#mode = mode
    this.#signal = signal
    this.#address = { name: cluster.masterName, sentinels: cluster.sentinels.map(({ host, port }) => ({ host, port })) }
    this.#operator = new Worker(new URL('./operator.js', import.meta.url), { workerData: this.#address })
  }

  static async start(mode: Mode, hooks: boolean, signal: AbortSignal): Promise<DifferentialRunner> {
    const settings = {
      downAfterMs: CALM_DOWN_AFTER_MS,
      config: { 'repl-backlog-size': '32mb', databases: String(DATABASE_COUNT) },
    }
    const failing = { network: 'proxied', failoverTimeoutMs: 3000 } as const
    const reference = await startLocal({ ...settings, replicas: 0, sentinels: 1 })
    try {
      const server = await serverOf(reference)
      return new DifferentialRunner(
        await startLocal({ ...settings, hooks, ...(hasFaults(mode) && failing) }),
        reference,
        server,
        mode,
        signal,
      )
    } catch (error) {
      await reference.close()
      throw error
    }
  }

  /** Turns a draw into a program with keys of its own. */
  compile(drawn: Draw): Program {
    return compile(drawn, `p${++this.#programs}:`, this.#version)
  }

  /** Runs programs concurrently through one switch or fault, then on the reference, and compares each with itself. */
  async run(kind: Kind, draws: readonly Draw[]): Promise<Round> {
    const cluster = this.#cluster
    const [place, aside] = isFault(kind) ? [await cluster.place('clients'), await cluster.place('bystanders')] : []
    const address = isFault(kind) ? { ...this.#address, timing: PATIENT_TIMING } : this.#address
    const progress = new Progress()
    const runs = draws.map((drawn) => {
      const program = this.compile(drawn)
      const subject = new Subject(
        program.options,
        program.namespace,
        { cluster, progress, aside, isFaulty: isFault(kind) },
        address,
      )
      return { drawn, program, subject }
    })
    const subjects = runs.map(({ subject }) => subject)
    const programs = runs.map(({ program }) => program)
    await prepare(cluster, programs, this.#version)
    try {
      const deadline = progress.until('healthy').then(() => standstill(subjects))
      const executeAll = () => Promise.all(runs.map(({ program, subject }) => execute(program, subject, deadline)))
      const executing = place ? place.run(executeAll) : executeAll()
      await reachStart(kind, cluster, subjects)
      let caught: Caught | undefined
      if (isFault(kind)) caught = await this.#inject(kind, place as ClientPlace, subjects, progress)
      else await this.#replaceMaster(kind, progress)
      const traces = await withData(cluster, programs, await executing)

      const drops = subjects.map((subject) => unexplainedDrops(subject.drops, kind, cluster.master.port))

      const expected = await this.#runReference(kind, programs, traces)
      const mismatches = programs.map((program, index) =>
        mismatchesOf(program, traces[index] as Trace, (expected[index] as Result).trace),
      )
      const rereads = mismatches.map((each) => new Rereads(each))
      if (rereads.some(({ isNeeded }) => isNeeded)) await this.#runReference(kind, programs, traces, rereads)

      const verdicts = runs.map(({ drawn, program, subject }, index) => {
        const [trace, wanted] = [traces[index] as Trace, expected[index] as Result]
        const { reread } = rereads[index] as Rereads
        const judged = (mismatches[index] ?? []).map((each) => ({ ...each, signal: signalOf(program, each, reread) }))
        const accepted = judged.filter(({ signal }) => signal)
        const difference = firstDifference(
          program,
          { trace, errorEvents: subject.errors, drops: drops[index] ?? [] },
          { ...wanted, trace: accepting(wanted.trace, accepted) },
        )
        const signals = [
          ...program.steps.map((step) => step.unavoidable?.find(({ isSignalled }) => isSignalled(trace, step))),
          ...accepted,
        ].flatMap((each) => each?.signal ?? [])
        return { drawn, program, difference, encounters: subject.encounters, cacheHits: subject.cacheHits, signals }
      })
      return { verdicts, caught }
    } finally {
      await Promise.all(subjects.map((subject) => subject.dispose()))
    }
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all([this.#operator.terminate(), this.#cluster.close(), this.#reference.close()])
  }

  /** Runs programs on the reference, which follows the documented signals in the traces of the client under test. */
  async #runReference(
    kind: Kind,
    programs: readonly Program[],
    traces: readonly Trace[],
    rereads: readonly Rereads[] = [],
  ): Promise<readonly Result[]> {
    const context = { cluster: this.#reference, progress: new Progress() }
    const sides = programs.map(({ options, namespace }) => new Reference(options, namespace, context))
    await prepare(context.cluster, programs, this.#version)
    try {
      const limit = context.progress.until('healthy').then(patience)
      const following = Promise.all(
        sides.map((side, index) =>
          execute(programs[index] as Program, side, limit, traces[index], rereads[index]?.perform),
        ),
      )
      await reachStart(kind, context.cluster, sides)
      context.progress.reach('healthy')
      const executed = await withData(context.cluster, programs, await following)
      return sides.map(({ errors }, index) => ({ trace: executed[index] as Trace, errorEvents: errors }))
    } finally {
      await Promise.all(sides.map((side) => side.dispose()))
    }
  }

  async #inject(
    kind: FaultKind,
    place: ClientPlace,
    subjects: readonly Subject[],
    progress: Progress,
  ): Promise<Caught> {
    const stop = this.#follow(progress)
    try {
      const caught = await inject(kind, { cluster: this.#cluster, place, subjects, progress, signal: this.#signal })
      progress.reach('healthy')
      return caught
    } finally {
      stop()
    }
  }

  /** Lets the sentinels' events drive the progress, until the returned function is called. */
  #follow(progress: Progress): () => void {
    return this.#cluster.events.listen((event) => {
      const moment = event.kind === 'sentinel' ? FAILOVER_EVENTS[event.channel] : undefined
      if (moment) progress.reach(moment)
    })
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
    // Only this mode has to show refusals. On a busy machine, a paused command can outlast the client's wait for the old master.
    this.#operator.postMessage({ awaitsPrograms: this.#mode === 'default' })
    for await (const [message] of messages) {
      if ('error' in message) throw new HarnessError('FAILOVER_REFUSED', `switchover() failed: ${message.error}`)
      if ('done' in message) return
      progress.reach(message.moment)
      if (message.moment !== 'stopping') continue
      for (let turn = 0; turn < TURNS_TO_SEND; turn++) await nextTurn()
      Atomics.store(message.resume, 0, 1)
      Atomics.notify(message.resume, 0)
    }
  }

  async #failOver(progress: Progress): Promise<void> {
    const { events } = this.#cluster
    const since = performance.now()
    const stop = this.#follow(progress)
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
