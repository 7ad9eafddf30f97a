import { isUtf8 } from 'node:buffer'
import type { Sendable } from '../ioredis/command.js'

/** Roughly what the engine needs for a string, a Buffer or an array besides its content. */
const OVERHEAD_BYTES = 24

/**
 * One string for each sequence of bytes, whether it came as a string or as a Buffer. Bytes that are not UTF-8 get a lone
 * surrogate as their prefix, which no well-formed string has.
 */
export const nameOf = (argument: unknown): string => {
  if (typeof argument === 'string') return argument.toWellFormed()
  if (!Buffer.isBuffer(argument)) return String(argument)
  return isUtf8(argument) ? argument.toString() : `\ud800${argument.toString('latin1')}`
}

/**
 * A deep copy of a reply, with its Buffers decoded if `asText`. A copied Buffer has its own memory, because a slice would
 * keep the socket's whole chunk alive.
 */
export const copyReply = (reply: unknown, asText: boolean): unknown => {
  if (typeof reply !== 'object' || reply === null) return reply
  if (Buffer.isBuffer(reply)) {
    if (asText) return reply.toString()
    const copy = Buffer.allocUnsafeSlow(reply.length)
    copy.set(reply)
    return copy
  }
  if (Array.isArray(reply)) return reply.map((element) => copyReply(element, asText))
  return Object.fromEntries(Object.entries(reply).map(([field, value]) => [field, copyReply(value, asText)]))
}

/** An estimate of the memory that a reply takes, from the form in which the server sent it. */
export const sizeOf = (reply: unknown): number => {
  if (typeof reply === 'string' || Buffer.isBuffer(reply)) return OVERHEAD_BYTES + reply.length
  if (typeof reply !== 'object' || reply === null) return 8
  const elements: unknown[] = Array.isArray(reply) ? reply : Object.entries(reply).flat()
  return elements.reduce((sum: number, element) => sum + sizeOf(element), OVERHEAD_BYTES)
}

/**
 * Tells apart the reads of one key. The usual read has no further argument and runs in the client's own database, and its
 * signature is its name, which costs no allocation.
 */
export const signatureOf = ({ name, args }: Sendable, asText: boolean, database: number, usual: number): string => {
  if (args.length === 1 && asText && database === usual) return name
  let signature = `${name} ${database} ${asText}`
  for (let index = 1; index < args.length; index++) {
    const argument = nameOf(args[index])
    signature += ` ${argument.length} ${argument}`
  }
  return signature
}
