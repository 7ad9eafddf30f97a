import { setFlagsFromString } from 'node:v8'
import { runInNewContext } from 'node:vm'
import { requireFromClient } from '../../../base/client-library.js'
import { report } from './violation.js'

// The parts of the client's `durable/entry.ts` and `durable/backlog.ts` that are watched.
type State = 'in-doubt' | 'queued' | 'sent' | 'incomplete' | 'replied' | 'delivered'

interface Sendable {
  readonly name: string
  resolve(reply: unknown): void
}

interface Entry {
  readonly state: State
  readonly kind: string
  readonly route: string | undefined
  readonly command: Sendable
}

interface Backlog {
  readonly first: Entry | undefined
  add(entry: Entry): void
}

/** In a simulated process, the global one keeps its target alive. */
const RealWeakRef = WeakRef

setFlagsFromString('--expose-gc')
const gc: (options: object) => void = runInNewContext('gc')

/** An ordinary collection spares the objects that the optimizing compiler is looking at in the background. */
const collectGarbage = (): void => gc({ type: 'major', execution: 'sync', flavor: 'last-resort' })

/** The life cycle that `durable/entry.ts` describes. */
const NEXT: Readonly<Record<State, readonly State[]>> = {
  'in-doubt': ['queued', 'replied'],
  queued: ['sent', 'replied'],
  sent: ['queued', 'replied'],
  incomplete: ['replied'],
  replied: ['incomplete', 'delivered'],
  delivered: [],
}

/** ioredis reads the reply to a direct command by itself, so that leaves the backlog when it is sent. */
const isAllowed = ({ kind }: Entry, from: State, to: State): boolean =>
  from === to || NEXT[from].includes(to) || (kind === 'direct' && from === 'queued' && to === 'delivered')

/** Watches every entry that joins a backlog in this process, without keeping it alive. */
export class EntryWatch {
  readonly #count: (event: string) => void
  readonly #states = new WeakMap<Entry, State>()
  /** All entries share these, because V8's caches could keep a closure alive, and its entry with it. */
  readonly #accessors: PropertyDescriptor & ThisType<Entry>
  readonly #commands = new WeakSet<Sendable>()
  /** The backlog of the latest connection, and the entries that have joined it. */
  #current: { readonly backlog: Backlog; readonly entries: WeakRef<Entry>[] } | undefined

  constructor(count: (event: string) => void) {
    this.#count = count
    const watch = this
    this.#accessors = {
      get() {
        return watch.#states.get(this)
      },
      set(next: State) {
        watch.#change(this, next)
      },
    }
    const { prototype } = (requireFromClient('./durable/backlog.js') as { Backlog: { prototype: Backlog } }).Backlog
    const { add } = prototype
    prototype.add = function (entry) {
      watch.#watch(this, entry)
      add.call(this, entry)
    }
  }

  /** Returns a function that checks that the entries which have been delivered by now are unreachable. */
  expectFreed(): () => void {
    const current = this.#current
    const delivered = current?.entries.filter((entry) => entry.deref()?.state === 'delivered') ?? []
    return () => {
      // The test itself keeps the channels of earlier connections alive.
      if (this.#current !== current) return
      if (current?.backlog.first) this.#count('leak check')
      collectGarbage()
      const kept = delivered.flatMap((entry) => entry.deref() ?? [])
      const names = kept.slice(0, 5).map(({ command }) => command.name)
      if (kept.length > 0) report('delivered entries are freed', `${kept.length} are kept: ${names}`)
    }
  }

  #watch(backlog: Backlog, entry: Entry): void {
    if (this.#current?.backlog !== backlog) this.#current = { backlog, entries: [] }
    this.#current.entries.push(new RealWeakRef(entry))
    this.#watchResults(entry.command)
    this.#states.set(entry, entry.state)
    Object.defineProperty(entry, 'state', this.#accessors)
  }

  #change(entry: Entry, next: State): void {
    const state = entry.state
    if (!isAllowed(entry, state, next)) report('life cycle', `${entry.command.name} has gone from ${state} to ${next}`)
    this.#count(`${state} to ${next}`)
    this.#states.set(entry, next)
    if (next !== 'delivered') return
    this.#count(`route ${entry.route}`)
    // Any later change throws. An open transaction still has to send the commands that it has answered with QUEUED.
    if (entry.kind !== 'member') queueMicrotask(() => Object.freeze(entry))
  }

  /** A promise would hide a second result. As in ioredis, a reply may still follow a timeout. */
  #watchResults(command: Sendable): void {
    if (this.#commands.has(command)) return
    this.#commands.add(command)
    watchResolve(command)
  }
}

const watchResolve = (command: Sendable): void => {
  const { resolve } = command
  let replies = 0
  command.resolve = (reply) => {
    if (++replies > 1) report('one result', `${command.name} has been resolved twice`)
    resolve.call(command, reply)
  }
}
