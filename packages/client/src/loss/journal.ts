import type { Sendable } from '../ioredis/internals.js'
import type { JournalLimits } from '../options/loss.js'
import type { Span } from './bounds.js'
import type { LostCommand } from './report.js'

interface Entry extends LostCommand {
  readonly serial: number
  readonly bytes: number
}

/** Estimates of the memory that an entry and each argument take besides their content. */
const ENTRY_BYTES = 160
const STRING_BYTES = 32
const BUFFER_BYTES = 200

/** A buffer is copied because its owner may reuse it, and because a small one can keep a large one alive. */
const retained = (arg: unknown): string | Buffer => {
  if (!Buffer.isBuffer(arg)) return String(arg)
  const copy = Buffer.allocUnsafeSlow(arg.length)
  arg.copy(copy)
  return copy
}

/** Keeps a client's most recent acknowledged writes, within its limits. */
export class Journal {
  readonly #limits: JournalLimits
  #entries: (Entry | undefined)[] = []
  #oldest = 0
  #bytes = 0

  constructor(limits: JournalLimits) {
    this.#limits = limits
  }

  add(serial: number, command: Sendable, db: number | undefined, certain: boolean, transaction?: number): void {
    const args = command.args.map(retained)
    let bytes = ENTRY_BYTES
    for (const arg of args) bytes += typeof arg === 'string' ? STRING_BYTES + 2 * arg.length : BUFFER_BYTES + arg.length
    this.#entries.push({ serial, bytes, name: command.name, args, db, certain, transaction })
    this.#bytes += bytes
    const { maxCommands, maxBytes } = this.#limits
    while (this.#entries.length - this.#oldest > maxCommands || this.#bytes > maxBytes) {
      this.#bytes -= this.#entries[this.#oldest]?.bytes ?? 0
      this.#entries[this.#oldest++] = undefined
    }
    if (2 * this.#oldest <= this.#entries.length) return
    this.#entries = this.#entries.slice(this.#oldest)
    this.#oldest = 0
  }

  /** Removes and returns the commands of these spans, which are in order. */
  take(spans: readonly Span[], isLost: (span: Span) => boolean): LostCommand[] {
    const taken: LostCommand[] = []
    const kept: Entry[] = []
    let index = 0
    for (const entry of this.#entries) {
      if (!entry) continue
      while ((spans[index]?.last ?? Infinity) < entry.serial) index++
      const span = spans[index]
      const { serial, bytes, ...command } = entry
      if (span && span.first <= serial) {
        taken.push({ ...command, certain: command.certain && isLost(span) })
        this.#bytes -= bytes
      } else kept.push(entry)
    }
    this.#entries = kept
    this.#oldest = 0
    return taken
  }
}
