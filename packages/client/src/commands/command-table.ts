import { type Call, specOf } from './spec.js'

/** What a command does, as far as a failover is concerned. */
export type CommandKind =
  /** Changes nothing: may be sent twice, and to any node. */
  | 'read'
  /** Changes data, or can (scripts, functions, PUBLISH): must not go to a master that is being replaced. */
  | 'write'
  /** Concerns the server, and must not happen twice: SHUTDOWN, REPLICAOF, CLIENT KILL. */
  | 'admin'
  /** Concerns the connection, or tells something about the server. */
  | 'other'

/** Tells what commands do. Names in any case; `argument` is the first one, for commands with subcommands. */
export interface CommandTable {
  kindOf(name: string, argument?: unknown): CommandKind
  /** Whether the server accepts this number of arguments; `undefined` if the table does not have the command. */
  fitsArity(call: Call): boolean | undefined
  /** Whether a server at `maxmemory` refuses the command; `undefined` if the table does not have it. */
  needsMemory(call: Call): boolean | undefined
}

/** Whether a command can change data or the server. EXEC counts, whatever its transaction contains. */
export const changesData = (table: CommandTable, call: Call): boolean => {
  const kind = table.kindOf(call.name, call.args[0])
  return kind === 'write' || kind === 'admin' || specOf(call).name === 'exec'
}

/** Of an entry of COMMAND's reply: name, arity, flags, ...; since Redis 7 the tenth element lists the subcommands. */
const ARITY = 1
const FLAGS = 2
const SUBCOMMANDS = 9

const kindFrom = (name: string, flags: readonly string[]): CommandKind => {
  const { runsScript, publishes } = specOf({ name })
  // No flag marks these two as writes: Redis 7 does not report `may_replicate`, and Redis 6.0 has no such flag.
  if (flags.includes('write') || runsScript || publishes) return 'write'
  // Before `may_replicate`: PFCOUNT has both, because it refreshes what it has counted before.
  if (flags.includes('readonly')) return 'read'
  if (flags.includes('may_replicate')) return 'write'
  return flags.includes('admin') ? 'admin' : 'other'
}

interface Row {
  readonly kind: CommandKind
  /** The number of words including the name; negative for a minimum. */
  readonly arity: number
  readonly needsMemory: boolean
}

const entriesOf = (reply: unknown): Array<readonly [name: string, row: Row]> => {
  if (!Array.isArray(reply)) return []
  return reply.flatMap((entry: unknown) => {
    if (!Array.isArray(entry) || typeof entry[0] !== 'string') return []
    const flags = Array.isArray(entry[FLAGS]) ? entry[FLAGS].map(String) : []
    const name = entry[0].toLowerCase()
    return [
      [
        name,
        { kind: kindFrom(name, flags), arity: Number(entry[ARITY]), needsMemory: flags.includes('denyoom') },
      ] as const,
      ...entriesOf(entry[SUBCOMMANDS]),
    ]
  })
}

/** Reads the reply to COMMAND: the server's own table, the commands of its modules among them. */
export const readCommandTable = (reply: unknown): CommandTable => {
  const rows = new Map(entriesOf(reply))
  const containers = new Set([...rows.keys()].filter((name) => name.includes('|')).map((name) => name.split('|')[0]))
  const rowOf = (name: string, argument: unknown): Row | undefined => {
    const lower = name.toLowerCase()
    return rows.get(containers.has(lower) ? `${lower}|${String(argument).toLowerCase()}` : lower)
  }
  return {
    // One that the server does not know is refused by it; one that it has learnt since may do anything.
    kindOf: (name, argument) => rowOf(name, argument)?.kind ?? 'write',
    fitsArity: ({ name, args }) => {
      const arity = rowOf(name, args[0])?.arity
      return arity === undefined ? undefined : arity < 0 ? args.length + 1 >= -arity : args.length + 1 === arity
    },
    needsMemory: ({ name, args }) => rowOf(name, args[0])?.needsMemory,
  }
}

/** Where the user may not call COMMAND, and until its reply is there: whatever is not known to be harmless is a write. */
export const UNKNOWN_TABLE: CommandTable = {
  kindOf: (name) => (specOf({ name }).isHarmless ? 'other' : 'write'),
  fitsArity: () => undefined,
  needsMemory: () => undefined,
}

/**
 * What the commands of each server software do that this process has met. COMMAND costs a server some 4 ms of its only
 * thread: one connection asks for all the others.
 */
export class CommandTables {
  readonly #known = new Map<string, CommandTable>()
  readonly #asked = new Set<string>()

  of(software: string): CommandTable {
    return this.#known.get(software) ?? UNKNOWN_TABLE
  }

  /**
   * `ask` sends COMMAND, and is called where nobody else is asking. Whoever comes meanwhile does not wait: the table of
   * the unknown is the careful one. Rejects as `ask` does, and then the next one asks.
   */
  async learn(software: string, ask: () => Promise<unknown>): Promise<void> {
    if (this.#known.has(software) || this.#asked.has(software)) return
    this.#asked.add(software)
    try {
      const reply = await ask()
      // A user who may not call COMMAND speaks for itself alone, and is refused at no cost.
      if (!(reply instanceof Error)) this.#known.set(software, readCommandTable(reply))
    } finally {
      this.#asked.delete(software)
    }
  }
}

/** Those of this process. */
export const commandTables: CommandTables = new CommandTables()
