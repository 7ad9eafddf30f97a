import { Buffer } from 'node:buffer'

type ErrorClasses = Record<'SimpleError' | 'BlobError', new (message: string) => Error>

let loaded: ErrorClasses | undefined

/** They are loaded on first use, because the command line uses this decoder and otherwise needs no ioredis. */
const errors = (): ErrorClasses => {
  loaded ??= require('ioredis/built/resp/errors.js') as ErrorClasses
  return loaded
}

const CR = 13
const LF = 10
const PLUS = 43
const MINUS = 45
const ZERO = 48

/** The first byte of each type of RESP2 and RESP3. */
const SIMPLE_STRING = PLUS
const SIMPLE_ERROR = MINUS
const INTEGER = 58
const BULK_STRING = 36
const ARRAY = 42
const NULL = 95
const BOOLEAN = 35
const DOUBLE = 44
const BIG_NUMBER = 40
const BULK_ERROR = 33
const VERBATIM_STRING = 61
const MAP = 37
const ATTRIBUTE = 124
const SET = 126
const PUSH = 62

/** A verbatim string begins with its format, such as `txt:`. */
const FORMAT_BYTES = 4

/** ioredis and most applications walk a reply recursively, and would overflow the stack at a few times this depth. */
export const MAX_DEPTH = 4096

/** A header can claim any length, so a longer array grows with the elements that arrive. */
const MAX_PREALLOCATED = 16_384

/** These pushes answer no command, so inside a reply they are not one of its elements. */
const UNSOLICITED = /^(?:invalidate|[ps]?message)$/

const MAX_LENGTH = 2 ** 32 - 1

export interface DecoderOptions {
  /** Is asked at the start of each reply whether its strings are wanted as UTF-8 text. A push always has Buffers. */
  wantsText(): boolean
  /** Gets each reply. An error reply is an `Error`. */
  onReply(reply: unknown): void
  onPush(push: unknown[]): void
  /** As in ioredis: with `resp3`, maps are objects, and doubles and booleans have their own types. */
  readonly replyMapping?: 'legacy' | 'resp3' | undefined
  readonly stringNumbers?: boolean | undefined
}

/** An array, set, map, attribute or push that still lacks elements. */
interface Aggregate {
  readonly type: number
  readonly elements: unknown[]
  readonly length: number
  filled: number
  readonly asText: boolean
  readonly depth: number
  readonly parent: Aggregate | undefined
}

const malformed = (problem: string): Error => new Error(`Protocol error: the server sent ${problem}`)

/** Applications may match ioredis' words for these two. */
const unknownType = (type: number): Error =>
  new Error(`Protocol error: Unknown RESP type ${type} ${JSON.stringify(String.fromCharCode(type))}`)
const unterminated = (): Error => new Error('Protocol error: Expected CRLF after length-prefixed string')

const TYPES: ReadonlySet<number> = new Set(Buffer.from('+-:$*_#,(!=%|~>'))

/** Reads a decimal integer. Like ioredis, it rounds after each digit, so that both agree beyond 2 ** 53. */
const integerIn = (data: Buffer, start: number, end: number): number => {
  const sign = data[start]
  let at = sign === MINUS || sign === PLUS ? start + 1 : start
  let value = 0
  do {
    const digit = (data[at] as number) - ZERO
    if (digit < 0 || digit > 9) throw malformed('an invalid number')
    value = value * 10 + digit
  } while (++at < end)
  return sign === MINUS ? -value : value
}

/** Returns -1 for the null of RESP2. */
const lengthIn = (data: Buffer, start: number, end: number): number => {
  const length = integerIn(data, start, end)
  if (length < -1 || length > MAX_LENGTH) throw malformed(`the invalid length ${length}`)
  return length
}

/** Up to this length, ASCII is decoded faster here than by a call into Node.js. */
const MAX_SHORT_TEXT = 16

/** By length: a reusable list of character codes. */
const codeLists: number[][] = Array.from({ length: MAX_SHORT_TEXT + 1 }, (_, length) => Array.from({ length }, () => 0))

const textIn = (data: Buffer, start: number, end: number): string => {
  if (end - start > MAX_SHORT_TEXT) return data.toString(undefined, start, end)
  const codes = codeLists[end - start] as number[]
  for (let at = start; at < end; at++) {
    const code = data[at] as number
    if (code > 127) return data.toString('utf8', start, end)
    codes[at - start] = code
  }
  return String.fromCharCode(...codes)
}

const NAME_SLOTS = 1024
const MAX_NAME = 32

/** The field names that have been seen lately, by a hash of their bytes. */
const names: string[] = Array.from({ length: NAME_SLOTS }, () => '')

/** Returns the same string for a name that recurs. V8 then need not look it up each time that it becomes a property. */
const nameIn = (data: Buffer, start: number, end: number): string => {
  const length = end - start
  if (length > MAX_NAME) return textIn(data, start, end)
  let hash = 0
  for (let at = start; at < end; at++) hash = (hash * 31 + (data[at] as number)) | 0
  const slot = hash & (NAME_SLOTS - 1)
  const known = names[slot] as string
  let same = 0
  if (known.length === length) while (same < length && known.charCodeAt(same) === data[start + same]) same++
  if (same === length && known.length === length) return known
  const name = textIn(data, start, end)
  // Only in ASCII does a character equal its byte.
  if (Buffer.byteLength(name) === name.length) names[slot] = name
  return name
}

const stringIn = (data: Buffer, start: number, end: number, asText: boolean): string | Buffer =>
  asText ? textIn(data, start, end) : data.subarray(start, end)

/** The reference is weak, so that one large value does not occupy its memory for good. */
let lastScratch: WeakRef<Buffer> | undefined

const scratchFor = (size: number): Buffer => {
  const last = lastScratch?.deref()
  if (last !== undefined && last.length >= size) return last
  const scratch = Buffer.allocUnsafeSlow(size)
  lastScratch = new WeakRef(scratch)
  return scratch
}

/**
 * The text of a complete value is copied out at once, so the bytes of all such values can share one buffer. A new one for
 * each makes V8 collect more often.
 */
const joined = (parts: readonly Buffer[], asText: boolean): Buffer => {
  const size = parts.reduce((sum, part) => sum + part.length, 0)
  if (!asText) return Buffer.concat(parts, size)
  const scratch = scratchFor(size)
  let at = 0
  for (const part of parts) at += part.copy(scratch, at)
  return scratch.subarray(0, size)
}

const isAtName = (open: Aggregate | undefined): boolean => open?.type === MAP && open.asText && open.filled % 2 === 0

const objectOf = (elements: readonly unknown[]): object => {
  const object: Record<string, unknown> = {}
  for (let index = 0; index < elements.length; index += 2) {
    const [key, value] = [String(elements[index]), elements[index + 1]]
    // An assignment to `__proto__` would replace the prototype.
    if (key in object)
      Object.defineProperty(object, key, { value, configurable: true, enumerable: true, writable: true })
    else object[key] = value
  }
  return object
}

/**
 * Decodes RESP2 and RESP3 into the values that ioredis' decoder returns, but with strings in place of Buffers where they
 * are wanted. It keeps its place between packets, so its time is linear however a reply is split.
 */
export class Decoder {
  readonly #options: DecoderOptions
  readonly #hasResp3Types: boolean
  readonly #stringNumbers: boolean
  /** The innermost aggregate that is incomplete. */
  #open: Aggregate | undefined
  /** The bytes so far of a line or a bulk string that is incomplete. */
  #parts: Buffer[] = []
  /** How many bytes it lacks, or 0 while its first line has no end. */
  #missing = 0
  /** Whether these bytes end it. A header that is complete may still lack its bulk string. */
  #isInBulk = false
  /** Redis 6.2 writes a push between the elements of a reply. It follows that reply, as it does on later servers. */
  #pushes: unknown[][] = []
  #hasFailed = false

  constructor(options: DecoderOptions) {
    this.#options = options
    this.#hasResp3Types = options.replyMapping === 'resp3'
    this.#stringNumbers = Boolean(options.stringNumbers)
  }

  /** Takes the next bytes of a connection. It throws at malformed input, and ignores everything after that. */
  write(chunk: Buffer): void {
    if (this.#hasFailed) return
    try {
      this.#decode(chunk, this.#parts.length > 0 ? this.#completePart(chunk) : 0)
    } catch (error) {
      this.#hasFailed = true
      throw error
    }
  }

  /** Adds the start of a chunk to the incomplete value, and returns how many bytes that has taken. */
  #completePart(chunk: Buffer): number {
    let at = 0
    while (this.#parts.length > 0 && at < chunk.length) {
      const end = this.#missing > 0 ? at + this.#missing : chunk.indexOf(CR, at) + 1
      this.#parts.push(chunk.subarray(at, end || chunk.length))
      if (end === 0 || end > chunk.length) {
        if (end > 0) this.#missing = end - chunk.length
        return chunk.length
      }
      this.#decode(joined(this.#parts.splice(0), this.#isInBulk && this.#wantsText(this.#open)), 0)
      at = end
    }
    return at
  }

  #decode(data: Buffer, from: number): void {
    const { length: size } = data
    let at = from
    while (at < size) {
      const type = data[at] as number
      const start = at + 1
      let end = start
      while (end < size && data[end] !== CR) end++
      if (end + 1 >= size) {
        this.#keep(data, at, end < size ? 1 : 0, false)
        return
      }
      if (data[end + 1] !== LF) throw TYPES.has(type) ? malformed('a line without CRLF') : unknownType(type)
      const open = this.#open
      let next = end + 2
      let value: unknown
      if (type === BULK_STRING || type === VERBATIM_STRING || type === BULK_ERROR) {
        const length = lengthIn(data, start, end)
        if (length < 0) value = null
        else {
          const last = next + length
          if (last + 2 > size) {
            this.#keep(data, at, last + 2 - size, true)
            return
          }
          if (data[last] !== CR || data[last + 1] !== LF) throw unterminated()
          if (type === BULK_ERROR) value = new (errors().BlobError)(data.toString('utf8', next, last))
          else if (type === BULK_STRING && isAtName(open)) value = nameIn(data, next, last)
          else if (type === BULK_STRING) value = stringIn(data, next, last, this.#wantsText(open))
          else if (length < FORMAT_BYTES) throw malformed('a verbatim string without a format')
          else value = stringIn(data, next + FORMAT_BYTES, last, this.#wantsText(open))
          next = last + 2
        }
      } else if (type === ARRAY || type === MAP || type === SET || type === PUSH || type === ATTRIBUTE) {
        const length = lengthIn(data, start, end)
        at = next
        if (length < 0) this.#add(null)
        else this.#begin(type, type === MAP || type === ATTRIBUTE ? 2 * length : length)
        continue
      } else value = this.#simpleValue(type, data, start, end)
      at = next
      this.#add(value)
    }
  }

  #keep(data: Buffer, at: number, missing: number, isInBulk: boolean): void {
    const type = data[at] as number
    // A server that does not speak RESP may never end its line.
    if (!TYPES.has(type)) throw unknownType(type)
    this.#parts.push(data.subarray(at))
    this.#missing = missing
    this.#isInBulk = isInBulk
  }

  #wantsText(open: Aggregate | undefined): boolean {
    return open === undefined ? this.#options.wantsText() : open.asText
  }

  /** Decodes a value that consists of one line. */
  #simpleValue(type: number, data: Buffer, start: number, end: number): unknown {
    switch (type) {
      case SIMPLE_STRING:
        return stringIn(data, start, end, this.#wantsText(this.#open))
      case INTEGER: {
        const value = integerIn(data, start, end)
        return this.#stringNumbers ? data.toString('latin1', start, end) : value
      }
      case NULL:
        if (end > start) throw malformed('an invalid null')
        return null
      case SIMPLE_ERROR:
        return new (errors().SimpleError)(data.toString('utf8', start, end))
      case DOUBLE:
        if (this.#hasResp3Types && !this.#stringNumbers)
          return Number(data.toString('latin1', start, end).replace('inf', 'Infinity'))
        return stringIn(data, start, end, this.#stringNumbers || this.#wantsText(this.#open))
      case BOOLEAN: {
        const text = data.toString('latin1', start, end)
        if (text !== 't' && text !== 'f') throw malformed('an invalid boolean')
        return this.#hasResp3Types ? text === 't' : Number(text === 't')
      }
      case BIG_NUMBER:
        return data.toString('utf8', start, end)
      default:
        throw unknownType(type)
    }
  }

  #begin(type: number, length: number): void {
    const parent = this.#open
    const depth = (parent?.depth ?? 0) + 1
    if (depth > MAX_DEPTH) throw malformed(`a reply that is nested more than ${MAX_DEPTH} levels deep`)
    const asText = type !== PUSH && this.#wantsText(parent)
    const elements: unknown[] = length <= MAX_PREALLOCATED ? new Array(length) : []
    this.#open = { type, elements, length, filled: 0, asText, depth, parent }
    if (length === 0) this.#close()
  }

  #add(value: unknown): void {
    const open = this.#open
    if (open === undefined) this.#options.onReply(value)
    else {
      open.elements[open.filled++] = value
      if (open.filled === open.length) this.#close()
    }
  }

  /** Ends the innermost aggregate, and every one that is complete with it. */
  #close(): void {
    for (let open = this.#open; open !== undefined && open.filled === open.length; open = this.#open) {
      const { type, elements, parent } = open
      const value = type === MAP && this.#hasResp3Types ? objectOf(elements) : elements
      this.#open = parent
      // An attribute describes the value after it, and ioredis passes none on.
      if (type === ATTRIBUTE) continue
      if (type === PUSH && parent && !UNSOLICITED.test(String(elements[0])))
        throw malformed('a push in the place of an element, as it does for SUBSCRIBE inside MULTI')
      if (type === PUSH) this.#pushes.push(elements)
      else if (parent) parent.elements[parent.filled++] = value
      else this.#options.onReply(value)
    }
    if (this.#open === undefined && this.#pushes.length > 0)
      for (const push of this.#pushes.splice(0)) this.#options.onPush(push)
  }
}

/** Returns a `data` listener that decodes what a socket receives. `onFatal` gets the error for malformed input. */
export const decodingListener = (
  options: DecoderOptions,
  onFatal: (error: Error) => void,
): ((data: Buffer) => void) => {
  const decoder = new Decoder(options)
  return (data) => {
    try {
      decoder.write(data)
    } catch (error) {
      onFatal(error as Error)
    }
  }
}
