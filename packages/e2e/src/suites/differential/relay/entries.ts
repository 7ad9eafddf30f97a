// These patch the client's `durable` folder. The next run reuses its modules, so `cleanups` gets what undoes each patch.
import { setFlagsFromString } from 'node:v8'
import { runInNewContext } from 'node:vm'
import { requireFromClient } from '../../../base/client-library.js'
import { sha1 } from '../actions/calls.js'

/** The life cycle that `durable/entry.ts` describes. */
const NEXT: Readonly<Record<string, readonly string[]>> = {
  'in-doubt': ['queued', 'replied'],
  queued: ['sent', 'replied'],
  sent: ['queued', 'replied'],
  incomplete: ['replied'],
  replied: ['incomplete', 'delivered'],
}

interface Entry {
  readonly state: string
  readonly kind: string
  readonly command: { readonly name: string; resolve(reply: unknown): void }
}

/** In a simulated process, the global one keeps its target alive. */
const RealWeakRef = WeakRef

/** An ordinary collection spares the objects that the optimizing compiler is looking at in the background. */
const collectGarbage = (): void => {
  setFlagsFromString('--expose-gc')
  runInNewContext('gc')({ type: 'major', execution: 'sync', flavor: 'last-resort' })
}

/** ioredis reads the reply to a direct command by itself, so that leaves the backlog when it is sent. */
const isAllowed = ({ kind, state }: Entry, next: string): boolean =>
  state === next || NEXT[state]?.includes(next) || (kind === 'direct' && state === 'queued' && next === 'delivered')

/** A promise would hide a second result. As in ioredis, a reply may still follow a timeout. */
const watchResults = (command: Entry['command'], violations: string[]): void => {
  const { resolve } = command
  let replies = 0
  command.resolve = (reply) => {
    if (++replies > 1) violations.push(`${command.name} was resolved twice`)
    resolve.call(command, reply)
  }
}

/**
 * Watches every entry that joins a backlog in this process, without keeping it alive. The returned function notes the
 * entries that have been delivered, and checks after `meanwhile` that they are unreachable.
 */
export const watchEntries = (
  violations: string[],
  cleanups: (() => void)[],
): ((meanwhile: Promise<void>) => Promise<void>) => {
  const states = new WeakMap<Entry, string>()
  const commands = new WeakSet<object>()
  let latest: { readonly backlog?: object; readonly entries: WeakRef<Entry>[] } = { entries: [] }
  // All entries share these, because V8's caches could keep a closure alive, and its entry with it.
  const accessors: PropertyDescriptor & ThisType<Entry> = {
    get() {
      return states.get(this)
    },
    set(next: string) {
      if (!isAllowed(this, next)) violations.push(`${this.command.name} went from ${this.state} to ${next}`)
      states.set(this, next)
      // Any later change throws. An open transaction still has to send the commands that it has answered with QUEUED.
      if (next === 'delivered' && this.kind !== 'member') queueMicrotask(() => Object.freeze(this))
    },
  }
  const { Backlog } = requireFromClient('./durable/backlog.js') as {
    Backlog: { prototype: { add(entry: Entry): void } }
  }
  const { add } = Backlog.prototype
  cleanups.push(() => Object.assign(Backlog.prototype, { add }))
  Backlog.prototype.add = function (entry) {
    if (latest.backlog !== this) latest = { backlog: this, entries: [] }
    latest.entries.push(new RealWeakRef(entry))
    if (!commands.has(entry.command)) watchResults(entry.command, violations)
    commands.add(entry.command)
    states.set(entry, entry.state)
    add.call(this, Object.defineProperty(entry, 'state', accessors))
  }
  return async (meanwhile) => {
    const watched = latest
    const delivered = watched.entries.filter((entry) => entry.deref()?.state === 'delivered')
    await meanwhile
    // The test itself keeps the backlogs of earlier connections alive.
    if (latest !== watched) return
    collectGarbage()
    const kept = delivered.flatMap((entry) => entry.deref()?.command.name ?? [])
    if (kept.length > 0) violations.push(`${kept.length} delivered entries are not freed: ${kept.slice(0, 5)}`)
  }
}

const BATCH_LIMIT = 'isFull = isOver and'

/** Makes the batches of this process's client stop after a few replies. The real limit takes megabytes to reach. */
export const lowerBatchLimit = (cleanups: (() => void)[]): void => {
  type Lua = { readonly source: string; readonly sha: string }
  const lowered = (lua: Lua): Lua => {
    if (!lua.source.includes(BATCH_LIMIT))
      throw new Error(`The client's durable/lua.ts no longer has "${BATCH_LIMIT}".`)
    const source = lua.source.replace(BATCH_LIMIT, 'isFull = bytes > 20 and')
    return { source, sha: sha1(source) }
  }
  const scripts = requireFromClient('./durable/lua.js') as { BATCH: Lua; wrap(...args: unknown[]): Lua }
  const { BATCH, wrap } = scripts
  cleanups.push(() => Object.assign(scripts, { BATCH, wrap }))
  scripts.BATCH = lowered(BATCH)
  scripts.wrap = (...args) => lowered(wrap(...args))
}
