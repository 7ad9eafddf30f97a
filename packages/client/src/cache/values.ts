import { isUtf8 } from 'node:buffer'
import { specOf } from '../commands/spec.js'
import type { Sendable } from '../ioredis/command.js'

/** No well-formed string has this lone surrogate. */
const BINARY = '\ud800'

/** One string for each sequence of bytes, whether it came as a string or as a Buffer. */
export const nameOf = (argument: unknown): string => {
  if (typeof argument === 'string') return argument.toWellFormed()
  if (!Buffer.isBuffer(argument)) return String(argument)
  return isUtf8(argument) ? argument.toString() : `${BINARY}${argument.toString('latin1')}`
}

/** The reverse of {@link nameOf}. */
export const argumentOf = (name: string): string | Buffer =>
  name.startsWith(BINARY) ? Buffer.from(name.slice(1), 'latin1') : name

/** V8 copies a shorter string, and may represent a longer one as a part of the text that it was cut from. */
const SHORTEST_SLICE = 13

/** A copy of a string that keeps no other string alive. */
export const detached = (text: string): string => {
  if (text.length < SHORTEST_SLICE) return text
  const encoding = text.isWellFormed() ? 'utf8' : 'utf16le'
  return Buffer.from(text, encoding).toString(encoding)
}

/** A Buffer takes some 200 bytes besides its content, or keeps the socket's whole chunk alive. */
class Bytes {
  readonly latin1: string

  constructor(buffer: Buffer) {
    this.latin1 = buffer.toString('latin1')
  }
}

/** An object with field names of its own takes several times as much as a list of them. */
class Fields {
  readonly names: readonly string[]
  readonly values: readonly unknown[]

  constructor(reply: object, asText: boolean) {
    this.names = Object.keys(reply)
    this.values = Object.values(reply).map((value) => pack(value, asText))
  }
}

/** A compact copy of a reply, whose size is predictable. Its Buffers are decoded if `asText`. */
export const pack = (reply: unknown, asText: boolean): unknown => {
  if (typeof reply !== 'object' || reply === null) return reply
  if (Buffer.isBuffer(reply)) return asText ? reply.toString() : new Bytes(reply)
  return Array.isArray(reply) ? reply.map((element) => pack(element, asText)) : new Fields(reply, asText)
}

/** A reply for one caller, who may change it. */
export const unpack = (value: unknown): unknown => {
  if (typeof value !== 'object' || value === null) return value
  if (value instanceof Bytes) return Buffer.from(value.latin1, 'latin1')
  if (!(value instanceof Fields)) return (value as unknown[]).map(unpack)
  return Object.fromEntries(value.names.map((name, index) => [name, unpack(value.values[index])]))
}

// These are the sizes in a 64-bit V8, with the average padding of a string.
const STRING_BYTES = 20
const NUMBER_BYTES = 16
const OBJECT_BYTES = 40
const ARRAY_BYTES = 48
const POINTER_BYTES = 8

/** The memory that a packed reply or a string takes. A string that is not ASCII can take two bytes per character. */
export const sizeOf = (value: unknown): number => {
  if (typeof value === 'string') return STRING_BYTES + value.length * (Buffer.byteLength(value) > value.length ? 2 : 1)
  if (typeof value !== 'object' || value === null) return typeof value === 'number' ? NUMBER_BYTES : 0
  if (value instanceof Bytes) return OBJECT_BYTES + STRING_BYTES + value.latin1.length
  if (value instanceof Fields) return OBJECT_BYTES + sizeOf(value.names) + sizeOf(value.values)
  return (value as unknown[]).reduce((sum: number, element) => sum + POINTER_BYTES + sizeOf(element), ARRAY_BYTES)
}

/** Whether each key of a read has an entry of its own. */
export const isByKey = (command: Sendable): boolean => specOf(command).name === 'mget'

/**
 * Tells apart the reads of one key. The usual read has no further argument and runs in the client's own database, and its
 * signature is its name, which costs no allocation. Each key of an MGET counts as a GET.
 */
export const signatureOf = (command: Sendable, asText: boolean, database: number, usual: number): string => {
  const [name, count] = isByKey(command) ? ['get', 1] : [command.name, command.args.length]
  if (count === 1 && asText && database === usual) return name
  let signature = `${name} ${database} ${asText}`
  for (let index = 1; index < count; index++) {
    const argument = nameOf(command.args[index])
    signature += ` ${argument.length} ${argument}`
  }
  return signature
}
