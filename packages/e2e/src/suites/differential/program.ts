import { type Call, type CallDraw, callOf } from './actions/calls.js'
import { type FaultKind, MOMENTS, type Moment } from './moments.js'
import type { Mishaps, Opening, ProgramOptions, Side } from './side.js'

/** The differences that Redis makes unavoidable. The README of this folder lists them. */
export type Signal = 'watch' | 'publish' | 'stale' | 'message' | 'reply' | 'gave up' | 'addition' | 'failure'

/** The number of databases of each server. Programs share the first three. */
export const DATABASE_COUNT = 256

/** What a step came to. */
export interface Outcome {
  /** The reply or the error, as plain data. */
  readonly value: unknown
  /** The switch was not over when the step was issued. */
  readonly issuedBeforeEnd: boolean
  /** The client was still on its first connection when the step was issued. */
  readonly issuedBeforeMove: boolean
  /** The switch had begun when the step was answered. */
  readonly settledAfterBegin: boolean
  /** What had happened to the program's connections when the step was issued, and when it was answered. */
  readonly before: Mishaps
  readonly after: Mishaps
  /** The connection of the step's declared calls was closed before the step was answered. */
  readonly wasInterrupted: boolean
  /** The position of the last step that had been issued when this one was answered. */
  readonly lastIssued: number
}

/** The run of a program on one side: the outcome of each step that was answered. */
export interface Trace {
  readonly outcomes: ReadonlyMap<Step, Outcome>
  readonly hasSubscriberMoved: boolean
  readonly hasPublisherMoved: boolean
  /** The program's keys at its end, by database and name. */
  readonly data: Readonly<Record<string, unknown>>
  /** In the mode `relay`, the tags of the writes that have run. */
  readonly executed?: readonly number[] | undefined
}

/** A documented difference. */
export interface Unavoidable {
  readonly signal: Signal
  /** Whether the client under test has given the documented signal here. */
  readonly isSignalled: (subject: Trace, step: Step) => boolean
  /** What the reference then does in place of `run`, to stay in step. */
  readonly follow: (side: Side, subject: Trace, step: Step) => unknown
}

/** The calls that a step makes on one connection. */
export interface Sending {
  readonly connection: string
  /** The step's value is that of one call, of `Promise.allSettled`, of a pipeline or of a transaction. */
  readonly form: 'single' | 'settled' | 'pipeline' | 'multi'
  readonly calls: readonly Call[]
}

/** One line of a program. */
export interface Step {
  readonly text: string
  /** The program waits for this step before it goes on. `'all'` first waits for every earlier step. */
  readonly awaits?: 'itself' | 'all'
  readonly run: (side: Side) => unknown
  /** Only declared calls can show the differences of mismatches.ts, or excuse them in an earlier read. */
  readonly sends?: Sending
  /** The documented differences that this step may show. */
  readonly unavoidable?: readonly Unavoidable[]
}

/** A program under construction, and the model of its client's state that decides what may come next. */
export class Program {
  readonly steps: Step[] = []
  /** The PUBLISH steps, by their message. */
  readonly published: Map<string, Step> = new Map()
  readonly options: ProgramOptions
  /** The start of every key, channel and script name, which keeps concurrent programs apart. */
  readonly namespace: string
  /** The server's version, such as 7.0. */
  readonly version: number
  /** `undefined` for a planned failover. */
  readonly fault: FaultKind | undefined
  /** The number of commands beyond one per step, which shrinking reduces. */
  bulk = 0
  db: number
  /** Whether the server has functions, and the user may load them. */
  hasFunctions: boolean
  /** What a simulated seed has drawn besides the options; `undefined` in real time. */
  circumstances: object | undefined
  isClosed = false
  readonly #sources = new Set<string>()
  readonly #opened = new Set<string>()
  #moment = 0
  #serial = 0

  constructor(options: ProgramOptions, namespace: string, version: number, fault?: FaultKind) {
    this.options = options
    this.namespace = namespace
    this.db = options.db
    this.version = version
    this.hasFunctions = version >= 7
    this.fault = fault
    this.open('redis')
  }

  /** Whether the fault has not begun yet, or is over. */
  get isCalm(): boolean {
    return this.#moment === 0 || MOMENTS[this.#moment] === 'healthy'
  }

  /** A database that no concurrent program uses. The number in the namespace counts the programs. */
  get ownDatabase(): number {
    return 3 + (Number(this.namespace.replace(/\D/g, '')) % (DATABASE_COUNT - 3))
  }

  add(step: Step): Step {
    this.steps.push(step)
    return step
  }

  /** A name that nothing else in the program has. */
  unique(stem: string): string {
    return `${stem}${++this.#serial}`
  }

  /** A drawn call on the keys of one connection. */
  call(draw: CallDraw, owner = 'redis', mayBeDiscarded = false): Call {
    const keys = `${this.namespace}${owner}:`
    const { version, hasFunctions } = this
    return callOf(draw, { keys, version, hasFunctions, serial: ++this.#serial, mayBeDiscarded, sources: this.#sources })
  }

  isOpen(name: string): boolean {
    return this.#opened.has(name)
  }

  /** Opens a connection unless it is open. Returns whether it is new. */
  open(name: string, opening?: Opening): boolean {
    if (this.#opened.has(name)) return false
    this.#opened.add(name)
    const text = `${name} = ${name === 'redis' ? 'new Redis(options)' : `redis.duplicate(${opening ? JSON.stringify(opening) : ''})`}`
    this.add({ text, awaits: 'itself', run: (side) => side.open(name, opening) })
    return true
  }

  /** Waits for a moment of the switch, unless the program is past it. Replies are not awaited. */
  advanceTo(moment: Moment): void {
    if (MOMENTS.indexOf(moment) <= this.#moment) return
    this.#moment = MOMENTS.indexOf(moment)
    this.add({ text: `await switch.${moment}`, awaits: 'itself', run: (side) => side.until(moment) })
  }

  /** Lets the switch go on by so many moments. */
  advanceBy(moments: number): void {
    // Each moment of a fault catches commands of its own, so no program skips one.
    this.advanceTo(MOMENTS[this.#moment + (this.fault ? Math.min(moments, 1) : moments)] ?? 'healthy')
  }

  /** Waits for all replies so far. */
  barrier(): void {
    this.add({ text: 'await all', awaits: 'all', run: () => undefined })
  }

  /** Lets time pass for the client under test. */
  sleep(ms: number): void {
    this.add({ text: `await sleep(${ms})`, awaits: 'itself', run: (side) => side.sleep(ms) })
  }

  /** Removes the namespace, which differs from run to run. */
  readable(text: string): string {
    return text.replaceAll(`${this.namespace}redis:`, '').replaceAll(this.namespace, '')
  }
}
