import type { Sendable } from '../ioredis/command.js'
import { writeText } from '../ioredis/encoder.js'
import type { JournalLimits } from '../options/loss.js'
import type { Span } from '../writes/span.js'
import type { Fate } from './bounds.js'
import type { LostCommand } from './report.js'

/** Entries are packed into buffers, because the garbage collector would have to move each retained object. */
interface Chunk {
  readonly bytes: Buffer
  readonly view: DataView
  end: number
  /** The serial number of its last entry. */
  last: number
}

const CHUNK_BYTES = 256 * 1024

/** The fields of an entry. Its name and arguments follow, each with a kind and a length. */
const SERIAL = 0
const TRANSACTION = 8
const DB = 16
const LENGTH = 20
const STATE = 24
const HEADER = 25
const PART_HEADER = 5

const POSSIBLE = 0
const CERTAIN = 1
const TAKEN = 2

const textOf = (arg: unknown): string | Buffer => (typeof arg === 'string' || Buffer.isBuffer(arg) ? arg : String(arg))

/** Returns the position after the part. */
const writePart = ({ bytes, view }: Chunk, at: number, part: string | Buffer): number => {
  const isText = typeof part === 'string'
  const start = at + PART_HEADER
  const end = isText ? writeText(bytes, start, part) : start + part.copy(bytes, start)
  view.setUint8(at, isText ? 0 : 1)
  view.setUint32(at + 1, end - start)
  return end
}

const readEntry = ({ bytes, view }: Chunk, start: number, fate: Fate): LostCommand => {
  const parts: (string | Buffer)[] = []
  for (let at = start + HEADER; at < start + view.getUint32(start + LENGTH);) {
    const part = bytes.subarray(at + PART_HEADER, at + PART_HEADER + view.getUint32(at + 1))
    parts.push(view.getUint8(at) === 0 ? part.toString() : Buffer.from(part))
    at += PART_HEADER + part.length
  }
  return {
    name: String(parts[0]),
    args: parts.slice(1),
    db: view.getUint32(start + DB),
    certain: fate === 'missing' || (fate === 'cut-off' && view.getUint8(start + STATE) === CERTAIN),
    transaction: view.getFloat64(start + TRANSACTION) || undefined,
  }
}

/** Keeps a client's most recent acknowledged writes, within its limits. Serial numbers are consecutive and begin at 1. */
export class Journal {
  readonly #limits: JournalLimits
  readonly #chunks: Chunk[] = []
  #bytes = 0

  constructor(limits: JournalLimits) {
    this.#limits = limits
  }

  /** The memory that the entries occupy. */
  get bytes(): number {
    return this.#bytes
  }

  add(serial: number, command: Sendable, db: number, certain: boolean, transaction?: number): void {
    const { name, args } = command
    // A character takes at most three bytes, and the exact size is only needed at the end of a chunk.
    let most = HEADER + PART_HEADER + 3 * name.length
    for (const arg of args) most += PART_HEADER + 3 * textOf(arg).length
    const newest = this.#chunks.at(-1)
    const chunk = newest && newest.end + most <= newest.bytes.length ? newest : this.#makeRoom(serial, command)
    if (!chunk) return
    const { view, end: start } = chunk
    let end = writePart(chunk, start + HEADER, name)
    for (const arg of args) end = writePart(chunk, end, textOf(arg))
    view.setFloat64(start + SERIAL, serial)
    view.setFloat64(start + TRANSACTION, transaction ?? 0)
    view.setUint32(start + DB, db)
    view.setUint32(start + LENGTH, end - start)
    view.setUint8(start + STATE, certain ? CERTAIN : POSSIBLE)
    chunk.end = end
    chunk.last = serial
  }

  /** Removes and returns the commands of these spans, which are in order. */
  take(spans: readonly Span[], fateOf: (span: Span) => Fate): LostCommand[] {
    const taken: LostCommand[] = []
    const dropped = (this.#chunks.at(-1)?.last ?? 0) - this.#limits.maxCommands
    let index = 0
    for (const chunk of this.#chunks) {
      const { view } = chunk
      for (let at = 0; at < chunk.end; at += view.getUint32(at + LENGTH)) {
        const serial = view.getFloat64(at + SERIAL)
        while ((spans[index]?.last ?? Infinity) < serial) index++
        const span = spans[index]
        if (!span || serial < span.first || serial <= dropped || view.getUint8(at + STATE) === TAKEN) continue
        taken.push(readEntry(chunk, at, fateOf(span)))
        view.setUint8(at + STATE, TAKEN)
      }
    }
    return taken
  }

  /** Returns a chunk with room for the command, or `undefined` if the command alone exceeds `maxBytes`. */
  #makeRoom(serial: number, { name, args }: Sendable): Chunk | undefined {
    const { maxBytes, maxCommands } = this.#limits
    let needed = HEADER
    for (const part of [name, ...args]) needed += PART_HEADER + Buffer.byteLength(textOf(part))
    const newest = this.#chunks.at(-1)
    if (newest && newest.end + needed <= newest.bytes.length) return newest
    const size = Math.max(needed, Math.min(CHUNK_BYTES, Math.floor(maxBytes / 8)))
    let spare: Buffer | undefined
    for (let oldest = this.#chunks[0]; oldest; oldest = this.#chunks[0]) {
      if (this.#bytes + size <= maxBytes && oldest.last > serial - maxCommands) break
      this.#chunks.shift()
      this.#bytes -= oldest.bytes.length
      if (oldest.bytes.length === size) spare = oldest.bytes
    }
    if (size > maxBytes) return undefined
    const bytes = spare ?? Buffer.allocUnsafeSlow(size)
    const chunk = { bytes, view: new DataView(bytes.buffer, bytes.byteOffset, size), end: 0, last: serial }
    this.#chunks.push(chunk)
    this.#bytes += size
    return chunk
  }
}
