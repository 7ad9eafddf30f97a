import { Buffer } from 'node:buffer'
import type { Call } from '../commands/spec.js'

const { byteLength } = Buffer

const MAX_CACHED_LENGTH = 1024
const MAX_CACHED_WORDS = 32
/** `call()` accepts any text as a name, so the cache starts over when it has this many. */
const MAX_CACHED_NAMES = 2000

/** By the length of a word: the end of the word before it, and its own header. */
const separators: Array<string | undefined> = new Array(MAX_CACHED_LENGTH)

/** By name and number of arguments: a command up to the end of its name. */
const heads = new Map<string, Array<string | undefined>>()

// `join()` returns one flat string, which is faster to copy than the pieces that `+` would link.
const separatorFor = (length: number): string => {
  if (length >= MAX_CACHED_LENGTH) return `\r\n$${length}\r\n`
  separators[length] ??= ['\r\n$', length, '\r\n'].join('')
  return separators[length]
}

const newHead = (name: string, count: number): string => ['*', count + 1, separatorFor(byteLength(name)), name].join('')

const headOf = (name: string, count: number): string => {
  if (count >= MAX_CACHED_WORDS) return newHead(name, count)
  let known = heads.get(name)
  if (known === undefined) {
    if (heads.size >= MAX_CACHED_NAMES) heads.clear()
    known = new Array(MAX_CACHED_WORDS)
    heads.set(name, known)
  }
  known[count] ??= newHead(name, count)
  return known[count]
}

/** Encodes a command whose arguments are all text. */
export const encodeText = (name: string, args: readonly string[]): string => {
  let text = headOf(name, args.length)
  for (let index = 0; index < args.length; index++) {
    const arg = args[index] as string
    text = text + separatorFor(byteLength(arg)) + arg
  }
  return `${text}\r\n`
}

/** Up to this length, ASCII is copied faster here than by a call into Node.js. */
const MAX_SHORT_TEXT = 32

/** Returns the offset behind the text. */
export const writeText = (bytes: Buffer, start: number, text: string): number => {
  if (text.length > MAX_SHORT_TEXT) return start + bytes.write(text, start)
  for (let index = 0; index < text.length; index++) {
    const code = text.charCodeAt(index)
    if (code > 127) return start + bytes.write(text, start)
    bytes[start + index] = code
  }
  return start + text.length
}

const lengthOf = (arg: unknown): number => (arg instanceof Buffer ? arg.length : byteLength(arg as string))

/** A command with binary arguments, encoded into a Buffer of its own. */
export class BinaryEncoding implements Call {
  readonly name: string
  /** Each Buffer among them is a view of {@link bytes}. */
  readonly args: unknown[]
  readonly bytes: Buffer

  constructor({ name, args }: Call) {
    const head = headOf(name, args.length)
    let size = byteLength(head) + 2
    for (let index = 0; index < args.length; index++) {
      const length = lengthOf(args[index])
      size += separatorFor(length).length + length
    }
    const bytes = Buffer.allocUnsafe(size)
    this.name = name
    this.args = args.slice()
    this.bytes = bytes
    let at = writeText(bytes, 0, head)
    for (let index = 0; index < args.length; index++) {
      const arg = args[index]
      at = writeText(bytes, at, separatorFor(lengthOf(arg)))
      if (arg instanceof Buffer) {
        // `set()` throws for a Buffer that has been transferred, whose length is 0.
        if (arg.length > 0) bytes.set(arg, at)
        this.args[index] = bytes.subarray(at, at + arg.length)
        at += arg.length
      } else at = writeText(bytes, at, arg as string)
    }
    writeText(bytes, at, '\r\n')
  }

  /** A script turns from EVALSHA into EVAL, and a patch of ioredis may change any command before it is written. */
  matches({ name, args }: Call): boolean {
    if (name !== this.name || args.length !== this.args.length) return false
    for (let index = 0; index < args.length; index++) if (args[index] !== this.args[index]) return false
    return true
  }
}
