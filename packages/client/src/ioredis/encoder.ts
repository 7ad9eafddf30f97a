import { Buffer } from 'node:buffer'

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
