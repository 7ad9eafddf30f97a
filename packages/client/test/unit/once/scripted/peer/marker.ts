import { RECORDS } from '../../../../../src/once/lua.js'
import type { Reply, Words } from './resp.js'

/** The marker of one database. */
export class MarkerModel {
  /** Increases with each change, for WATCH. */
  version = 0
  readonly #scores = new Map<string, number>()
  /** An item of a record is a position with its reply, the position of a script that wrote nothing, or the record's range. */
  #records: Array<{ readonly score: number; readonly items: readonly Reply[] }> = []

  /** Executes a command whose key is the marker. */
  execute([name, , ...args]: Words): Reply {
    if (name === 'zadd') return this.#add(args)
    if (name === 'zscore') return this.#scores.get(String(args[0]))?.toString() ?? null
    const [exists, { length }] = [this.#scores.size > 0, this.#records]
    if (name === 'del') this.#scores.clear()
    if (name !== 'pexpire')
      this.#records = this.#records.filter(({ score }) => name !== 'del' && score > Number(args[1]))
    const receipts = [...this.#scores].filter(([, score]) => score >= RECORDS && score <= Number(args[1]))
    for (const [member] of receipts) this.#scores.delete(member)
    const changes = name === 'zremrangebyscore' ? length - this.#records.length + receipts.length : Number(exists)
    this.version += changes
    return changes
  }

  record(score: number, items: readonly Reply[]): void {
    if (!Number.isInteger(score) || score < RECORDS) throw new Error(`a record has the score ${score}`)
    this.#records.push({ score, items })
    this.version++
  }

  recall(): Reply {
    const empty = this.#scores.get('empty')
    const records = this.#records.toSorted((a, b) => a.score - b.score)
    return [...records.flatMap(({ items }) => items), ...(empty === undefined ? [] : [[empty, null]])]
  }

  #add(args: Words): Reply {
    const start = args.findIndex((word) => /^-?\d+$/.test(word))
    const flags = args.slice(0, start)
    // The client only ever adds 0, to an existing member.
    if (flags.includes('incr')) return this.#scores.get(String(args.at(-1)))?.toString() ?? null
    const { size } = this.#scores
    for (let at = start; at < args.length; at += 2) {
      const [score, member] = [Number(args[at]), String(args[at + 1])]
      const old = this.#scores.get(member)
      const isKept =
        old === undefined ? flags.includes('xx') : flags.includes('nx') || (flags.includes('gt') && score < old)
      if (isKept || score === old) continue
      this.#scores.set(member, score)
      this.version++
    }
    return this.#scores.size - size
  }
}
