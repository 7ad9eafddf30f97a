/** The database that a command is bound to. `index` is unknown while a SELECT ahead of the command is unanswered. */
export class Database {
  index: number | undefined
  /** Resolves once `index` is known. */
  readonly known: Promise<void>
  readonly #resolve: () => void
  /** While `index` is unknown: the database before this one, and the index that may still be selected. */
  #previous: Database | undefined
  #requested: number | undefined

  constructor(index?: number, previous?: Database) {
    const { promise, resolve } = Promise.withResolvers<void>()
    this.known = promise
    this.#resolve = resolve
    this.#previous = previous
    this.#requested = index
    if (previous === undefined && index !== undefined) this.settle(index)
  }

  /** The index if every unanswered SELECT succeeds. */
  get expected(): number {
    return this.index ?? this.#requested ?? this.#previous?.expected ?? 0
  }

  settle(index: number): void {
    this.index = index
    this.#previous = undefined
    this.#resolve()
  }

  /** Takes the index of `previous`: the SELECT between the two had no effect. */
  inherit(previous: Database): void {
    this.#requested = undefined
    if (previous.index === undefined) void previous.known.then(() => this.inherit(previous))
    else this.settle(previous.index)
  }
}

/** The index that SELECT's arguments name; `undefined` where the server will reject them outright. */
export const indexOf = (args: readonly unknown[]): number | undefined =>
  args.length === 1 && /^(?:0|[1-9]\d{0,8})$/.test(String(args[0])) ? Number(String(args[0])) : undefined

const isOutOfRange = (reply: unknown): boolean =>
  reply instanceof Error && reply.message.includes('DB index is out of range')

/**
 * The database that a transaction with these SELECTs leaves selected; `undefined` where it changes nothing. EXEC's reply
 * does not say which element belongs to which command, but the SELECTs that are out of range are the highest ones.
 */
export const selectedByTransaction = (indexes: readonly number[], execReply: unknown): number | undefined => {
  if (!Array.isArray(execReply)) return undefined
  const failures = execReply.filter(isOutOfRange).length
  const failed = new Set(indexes.toSorted((a, b) => b - a).slice(0, failures))
  return indexes.findLast((index) => !failed.has(index))
}
