import { setTimeout as sleep } from 'node:timers/promises'
import type { Options } from '@switchmaster/client'
import { HarnessError } from '../../base/errors.js'
import type { LocalCluster } from '../../clusters/local/cluster.js'
import type { ClientPlace } from '../../clusters/network.js'
import { reachesStep } from '../../faults/triggers.js'
import { type Difference, firstDifference, type Result } from './checks/compare.js'
import { unexplainedDrops } from './checks/drops.js'
import { accepting, mismatchesOf, signalOf } from './checks/mismatches.js'
import { Rereads } from './checks/rereads.js'
import type { Draw } from './draw.js'
import { execute, type Perform } from './execute.js'
import { type Caught, inject } from './faults.js'
import { type FaultKind, isFault, type Kind, type Moment, Progress, type SwitchKind } from './moments.js'
import type { SwitchOver } from './operator.js'
import type { Program, Signal, Trace } from './program.js'
import { prepare, withData } from './servers.js'
import { type Encounters, patience, Reference, type Relay, type Side, Subject } from './side.js'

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

/** Runs programs in real time or in the simulation. */
export interface Runner extends AsyncDisposable {
  /** The server's name and version, for the report. */
  readonly server: string
  /** How many simpler programs are chosen in one step of shrinking, and how many of them share a switch. */
  readonly shrinking: { readonly candidates: number; readonly atOnce: number }
  /** Turns a draw into a program with keys of its own. */
  readonly compile: (drawn: Draw) => Program
  run(kind: Kind, draws: readonly Draw[]): Promise<Round>
}

export interface ComparisonParts extends Pick<Runner, 'compile'> {
  readonly cluster: LocalCluster
  readonly reference: () => Promise<LocalCluster>
  readonly version: number
  readonly switchOver: SwitchOver
  readonly signal: AbortSignal
  /** Where the clients under test are in a planned failover. */
  readonly place?: ClientPlace
  /** How long a planned failover is delayed once the programs wait for it. */
  readonly leadMs?: number
  readonly clientOptions?: Pick<Options, 'timing'>
  /** Runs each step of the client under test. */
  readonly perform?: Perform
  /** The relay through which that client reaches its master. */
  readonly relay?: Relay | undefined
}

const FAILOVER_EVENTS: Readonly<Record<string, Moment>> = {
  '+selected-slave': 'stopping',
  '+failover-state-wait-promotion': 'promoted',
  '+promoted-slave': 'released',
}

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

/** Compares the client, on a cluster that it switches or injects faults into, with plain ioredis on the reference. */
export class Comparison {
  readonly #parts: ComparisonParts
  readonly #cluster: LocalCluster
  readonly #address: Options

  constructor(parts: ComparisonParts) {
    const { cluster } = parts
    this.#parts = parts
    this.#cluster = cluster
    this.#address = { name: cluster.masterName, sentinels: cluster.sentinels.map(({ host, port }) => ({ host, port })) }
  }

  /** Runs programs concurrently through one switch or fault, then on the reference, and compares each with itself. */
  async run(kind: Kind, draws: readonly Draw[]): Promise<Round> {
    const { cluster, version, compile, clientOptions, perform, relay } = this.#parts
    const [place, aside] = isFault(kind)
      ? [await cluster.place('clients'), await cluster.place('bystanders')]
      : [this.#parts.place]
    const address = { ...this.#address, ...clientOptions, ...relay?.clientOptions }
    const progress = new Progress()
    const runs = draws.map((drawn) => {
      const program = compile(drawn)
      const subject = new Subject(
        program.options,
        program.namespace,
        { cluster, progress, aside, relay, isFaulty: isFault(kind) },
        address,
      )
      return { drawn, program, subject }
    })
    const subjects = runs.map(({ subject }) => subject)
    const programs = runs.map(({ program }) => program)
    await prepare(cluster, programs, version)
    try {
      const deadline = progress.until('healthy').then(() => standstill(subjects))
      const executeAll = () =>
        Promise.all(runs.map(({ program, subject }) => execute(program, subject, deadline, undefined, perform)))
      const executing = place ? place.run(executeAll) : executeAll()
      await reachStart(kind, cluster, subjects)
      let caught: Caught | undefined
      if (isFault(kind)) caught = await this.#inject(kind, place as ClientPlace, subjects, progress)
      else await this.#replaceMaster(kind, progress)
      const finished = (await executing).map((trace) => ({ ...trace, executed: relay?.executed }))
      const traces = await withData(cluster, programs, finished)
      if (relay) await relay.finish()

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
          { trace, errorEvents: subject.errors, drops: drops[index] ?? [], violations: relay?.violations ?? [] },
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

  /** Runs programs on the reference, which follows the documented signals in the traces of the client under test. */
  async #runReference(
    kind: Kind,
    programs: readonly Program[],
    traces: readonly Trace[],
    rereads: readonly Rereads[] = [],
  ): Promise<readonly Result[]> {
    const context = { cluster: await this.#parts.reference(), progress: new Progress() }
    const sides = programs.map(({ options, namespace }) => new Reference(options, namespace, context))
    await prepare(context.cluster, programs, this.#parts.version)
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
      const { cluster, signal, relay } = this.#parts
      const caught = await inject(kind, { cluster, place, subjects, progress, signal, relay })
      progress.reach('healthy')
      return caught
    } finally {
      stop()
    }
  }

  /** Lets the sentinels' events drive the progress, until the returned function is called. */
  #follow(progress: Progress): () => void {
    const { events } = this.#cluster
    return events.listen((event) => {
      for (const [step, moment] of Object.entries(FAILOVER_EVENTS))
        if (reachesStep(events, step)(event)) progress.reach(moment)
    })
  }

  async #replaceMaster(kind: SwitchKind, progress: Progress): Promise<void> {
    if (this.#parts.leadMs) await sleep(this.#parts.leadMs)
    const before = this.#cluster.master
    await (kind === 'switchover' ? this.#switchOver(progress) : this.#failOver(progress))
    await this.#cluster.waitHealthy({ hurry: true, timeoutMs: 60_000 })
    if (this.#cluster.master === before)
      throw new HarnessError('FAILOVER_REFUSED', `${before.name} is still the master.`)
    progress.reach('healthy')
  }

  async #switchOver(progress: Progress): Promise<void> {
    const error = await this.#parts.switchOver(this.#address, (moment) => progress.reach(moment))
    if (error !== undefined) throw new HarnessError('FAILOVER_REFUSED', `switchover() failed: ${error}`)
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
