import { blocks } from '../commands/blocking.js'
import type { CommandTable } from '../commands/command-table.js'
import { type Keys, unionOf } from '../commands/keys.js'
import { mayHideRefusal } from '../commands/scripts.js'
import { specOf } from '../commands/spec.js'
import { scriptMayHavePublished } from '../delivery/published.js'
import type { Refusal } from '../delivery/refusal.js'
import type { Refused, SampledItem } from '../delivery/retries.js'
import type { Item, Sendable } from '../ioredis/command.js'
import { PendingScripts, type ScriptSources, sourceOf } from '../server/loaded-scripts.js'
import { keysUsedBy } from '../session/ordering.js'
import { membersOf, type Transaction, transactionOf } from '../session/transactions.js'
import { IMPACTS, type Impact } from './plan.js'

/** A command of the tail, with its reply once that has arrived. */
export interface Entry {
  readonly item: SampledItem
  reply?: { readonly value: unknown } | { readonly error: Error }
  refused?: Refused | undefined
  /** It has written on a master that was being replaced, and there is no proof yet that the next master has that write. */
  isUnproven?: boolean
}

/** What is retried or delivered together: one command, or the part of a transaction that is in the tail. */
export interface Group {
  readonly entries: Entry[]
  readonly transaction: Transaction | undefined
}

const isFrame = (command: Sendable): boolean => ['multi', 'end'].includes(specOf(command).control ?? '')

/** A refused or late command and all commands that were in flight behind it, whose replies are withheld from their callers. */
export class Tail {
  readonly #entries = new Map<Sendable, Entry>()
  /** Whether its connection is gone, so that no more replies can arrive. */
  isCutOff = false
  readonly scripts: PendingScripts

  constructor(loaded: ScriptSources) {
    this.scripts = new PendingScripts(loaded)
  }

  add(item: Item): Entry {
    // The earlier commands of a transaction may have had their replies before the tail began.
    const isEnd = specOf(item.command).control === 'end'
    for (const command of isEnd ? membersOf(item.command) : [item.command]) this.scripts.add(command)
    const entry = this.#entries.get(item.command) ?? { item }
    this.#entries.set(item.command, entry)
    return entry
  }

  entryOf(command: Sendable): Entry | undefined {
    return this.#entries.get(command)
  }

  remove(command: Sendable): void {
    this.#entries.delete(command)
  }

  get entries(): Entry[] {
    return [...this.#entries.values()]
  }

  /** The commands that have run before the first refusal. Later ones may be retried, and must not take effect early. */
  *executed(): Iterable<Sendable> {
    for (const { item, reply, refused } of this.#entries.values()) {
      if (refused || reply === undefined) return
      if ('value' in reply) yield* executedBy(item.command, reply.value)
      else if (specOf(item.command).runsScript && !transactionOf(item.command)) yield item.command
    }
  }

  /** An offset at which the master had executed this entry and all before it; `Infinity` if no reply has shown one. */
  offsetBehind(entry: Entry): number {
    const { entries } = this
    return entries.slice(entries.indexOf(entry)).find(({ item }) => item.offsetBehind)?.item.offsetBehind ?? Infinity
  }

  /** For each entry, how many replicas the node had in its next reply to ROLE as a master. */
  replicasBehind(): Map<Entry, number | undefined> {
    const counts = new Map<Entry, number | undefined>()
    let count: number | undefined
    for (const entry of this.entries.reverse()) {
      count = entry.item.replicasBehind ?? count
      counts.set(entry, count)
    }
    return counts
  }

  /** The first item that matches, among the first `limit`. */
  find(matches: (item: Item) => boolean, limit: number): Item | undefined {
    let left = limit
    for (const { item } of this.#entries.values()) {
      if (matches(item)) return item
      if (--left === 0) break
    }
    return undefined
  }

  get groups(): Group[] {
    const groups: Group[] = []
    for (const entry of this.#entries.values()) {
      const transaction = transactionOf(entry.item.command)
      const last = groups.at(-1)
      if (transaction && last?.transaction === transaction) last.entries.push(entry)
      else groups.push({ entries: [entry], transaction })
    }
    return groups
  }
}

/** For each message that a command or its transaction has published, how many subscribers the reply counts. */
export const receiversOf = (command: Sendable, reply: unknown): number[] => {
  const commands = transactionOf(command)?.commands
  if (commands === undefined) return specOf(command).publishes ? [Number(reply)] : []
  if (!Array.isArray(reply)) return []
  return commands.slice(1, -1).flatMap((member, i) => (specOf(member).publishes ? Number(reply[i]) : []))
}

export const certainRefusalOf = ({ entries }: Group): Refused | undefined =>
  entries.find(({ refused }) => refused?.certainty === 'certain')?.refused

export const isUnproven = ({ entries }: Group): boolean => entries.some((entry) => entry.isUnproven)

export const commandsOf = ({ entries, transaction }: Group): Sendable[] =>
  transaction ? transaction.commands.filter((member) => !isFrame(member)) : entries.map(({ item }) => item.command)

const impactOfCommand = (command: Sendable, table: CommandTable): Impact => {
  const { runsScript, publishes } = specOf(command)
  if (runsScript) return 'script'
  if (publishes) return 'message'
  const kind = table.kindOf(command.name, command.args[0])
  if (kind === 'admin') return 'server'
  return kind === 'write' && !isFrame(command) ? 'write' : 'none'
}

export const impactOf = (group: Group, table: CommandTable): Impact => {
  const impacts = new Set(commandsOf(group).map((command) => impactOfCommand(command, table)))
  return IMPACTS.findLast((impact) => impacts.has(impact)) ?? 'none'
}

/** Whether a successful reply tells its caller that data may have changed. In a transaction only EXEC's reply does. */
export const acknowledgesWrite = (command: Sendable, reply: unknown, table: CommandTable): boolean => {
  const transaction = transactionOf(command)
  if (transaction ? !Array.isArray(reply) : reply === null && blocks(command)) return false
  const commands = commandsOf({ entries: [{ item: { command } }], transaction })
  return commands.some((member) => ['script', 'write'].includes(impactOfCommand(member, table)))
}

/** The commands that have run if this is a successful reply: those of EXEC's transaction, and none for a queued command. */
export const executedBy = (command: Sendable, reply: unknown): readonly Sendable[] => {
  const transaction = transactionOf(command)
  if (transaction === undefined) return [command]
  return Array.isArray(reply) ? transaction.commands : []
}

/** Whether an entry has succeeded with a script that can hide a refusal. */
export const hasCatchingScript = ({ item, reply }: Entry, scripts: ScriptSources, table: CommandTable): boolean =>
  reply !== undefined &&
  'value' in reply &&
  executedBy(item.command, reply.value).some((command) => mayHideRefusal(command, sourceOf(command, scripts), table))

export const keysOfGroup = (group: Group, scripts: ScriptSources): Keys =>
  unionOf(commandsOf(group).map((command) => keysUsedBy(command, (script) => sourceOf(script, scripts))))

/** Whether a script, or a transaction with one, may have published on a node that was refusing writes. */
export const mayHavePublished = (
  { entries, transaction }: Group,
  refusal: Refusal,
  scripts: ScriptSources,
): boolean => {
  const { item, reply } = entries.at(-1) ?? {}
  if (!item || !reply) return false
  const result = 'error' in reply ? reply.error : reply.value
  if (!transaction) return scriptMayHavePublished(item.command, result, sourceOf(item.command, scripts))
  // A transaction has run only if EXEC has replied with a list.
  if (!Array.isArray(result)) return false
  return transaction.commands.slice(1, -1).some((member, i) => {
    // A master passes a message on to its replicas, whose subscribers the reply does not count.
    if (specOf(member).publishes) return refusal === 'not-now' || Number(result[i]) > 0
    return specOf(member).runsScript && scriptMayHavePublished(member, result[i], sourceOf(member, scripts))
  })
}
