import { blocks } from '../../commands/blocking.js'
import type { CommandTable } from '../../commands/command-table.js'
import { type Keys, keysOf } from '../../commands/keys.js'
import { commandIs } from '../../commands/traits.js'
import type { Item, Sendable } from '../../ioredis/internals.js'
import { membershipOf, type Transaction } from '../transactions/transaction.js'
import { EFFECTS, type Effect } from './plan.js'
import type { Refusal } from './refusal.js'

/** A reply that means, or may mean, that the node has refused the command. */
export interface Refused {
  readonly refusal: Refusal
  readonly cause: Error
  /** `suspected` until the node's state has confirmed a reply that a master could have given as well. */
  certainty: 'certain' | 'suspected'
  /**
   * It is a message that has reached no subscriber. The node may have been demoted only later, so this proves nothing
   * about the commands behind it.
   */
  readonly isMessage?: true
}

/** A command of the tail, with its reply once that has arrived. */
export interface Entry {
  readonly item: Item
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

export const isScript: (name: string) => boolean = commandIs('runs-script')
export const isMessage: (name: string) => boolean = commandIs('publishes')
/** A node that refuses writes refuses every other blocking command at once. */
export const isBlockingRead = (command: Sendable): boolean =>
  /^xread$/i.test(command.name) && blocks(command) && !membershipOf(command)
const isFrame = commandIs('bounds')

/** A refused or late command and all commands that were in flight behind it, whose replies are withheld from their callers. */
export class Tail {
  readonly #entries = new Map<Sendable, Entry>()
  /** Whether its connection is gone, so that no more replies can arrive. */
  isCutOff = false

  add(item: Item): Entry {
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

  get groups(): Group[] {
    const groups: Group[] = []
    for (const entry of this.#entries.values()) {
      const transaction = membershipOf(entry.item.command)?.transaction
      const last = groups.at(-1)
      if (transaction && last?.transaction === transaction) last.entries.push(entry)
      else groups.push({ entries: [entry], transaction })
    }
    return groups
  }
}

/** For each message that a command or its transaction has published, how many subscribers the reply counts. */
export const receiversOf = (command: Sendable, reply: unknown): number[] => {
  const commands = membershipOf(command)?.transaction.commands
  if (commands === undefined) return isMessage(command.name) ? [Number(reply)] : []
  if (!Array.isArray(reply)) return []
  return commands.slice(1, -1).flatMap(({ name }, i) => (isMessage(name) ? Number(reply[i]) : []))
}

export const certainRefusalOf = ({ entries }: Group): Refused | undefined =>
  entries.find(({ refused }) => refused?.certainty === 'certain')?.refused

export const isUnproven = ({ entries }: Group): boolean => entries.some((entry) => entry.isUnproven)

const commandsOf = ({ entries, transaction }: Group): Sendable[] =>
  transaction ? transaction.commands.filter(({ name }) => !isFrame(name)) : entries.map(({ item }) => item.command)

const effectOfCommand = ({ name, args }: Sendable, table: CommandTable): Effect => {
  if (isScript(name)) return 'script'
  if (isMessage(name)) return 'message'
  const kind = table.kindOf(name, args[0])
  if (kind === 'admin') return 'server'
  return kind === 'write' && !isFrame(name) ? 'write' : 'none'
}

export const effectOf = (group: Group, table: CommandTable): Effect => {
  const effects = new Set(commandsOf(group).map((command) => effectOfCommand(command, table)))
  return EFFECTS.findLast((effect) => effects.has(effect)) ?? 'none'
}

/** Whether a successful reply tells its caller that data may have changed. In a transaction only EXEC's reply does. */
export const acknowledgesWrite = (command: Sendable, reply: unknown, table: CommandTable): boolean => {
  const transaction = membershipOf(command)?.transaction
  if (transaction ? !Array.isArray(reply) : reply === null && blocks(command)) return false
  const commands = commandsOf({ entries: [{ item: { command } }], transaction })
  return commands.some((member) => ['script', 'write'].includes(effectOfCommand(member, table)))
}

export const keysOfGroup = (group: Group): Keys => {
  const keys = commandsOf(group).map(keysOf)
  return keys.includes('any') ? 'any' : keys.flat()
}
