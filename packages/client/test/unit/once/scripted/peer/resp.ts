import { Violation } from '../violation.js'

/** Words and string replies have one character for each byte. */
export type Words = readonly string[]

export type Reply = string | number | null | Error | { readonly status: string } | readonly Reply[]

export const OK: Reply = { status: 'OK' }

export const bytesOf = (word: string | Buffer): string => Buffer.from(word).toString('latin1')

export const encodeReply = (reply: Reply): string => {
  if (reply === null) return '$-1\r\n'
  if (typeof reply === 'number') return `:${reply}\r\n`
  if (typeof reply === 'string') return `$${reply.length}\r\n${reply}\r\n`
  if (reply instanceof Error) return `-${reply.message}\r\n`
  return 'status' in reply ? `+${reply.status}\r\n` : `*${reply.length}\r\n${reply.map(encodeReply).join('')}`
}

/** Throws unless the bytes are whole commands, each an array of bulk strings. */
export const parseCommands = (bytes: string): Words[] => {
  let at = 0
  const fail = (expected: string): never => {
    const near = JSON.stringify(`${bytes.slice(Math.max(0, at - 60), at)}<here>${bytes.slice(at, at + 30)}`)
    throw new Violation('bytes parse', `expected ${expected} in ${near}`)
  }
  const readLength = (header: RegExp): number => {
    header.lastIndex = at
    const [line, digits] = header.exec(bytes) ?? fail(header.source)
    at += line.length
    return Number(digits)
  }
  const readWord = (): string => {
    const length = readLength(/\$(0|[1-9]\d*)\r\n/y)
    const word = bytes.slice(at, at + length)
    at += length
    if (!bytes.startsWith('\r\n', at)) fail('the end of a word')
    at += 2
    return word
  }
  const commands: Words[] = []
  while (at < bytes.length) {
    const [name, ...args] = Array.from({ length: readLength(/\*(0|[1-9]\d*)\r\n/y) }, readWord)
    // The client probes a silent connection with an empty command, which a server ignores.
    if (name !== undefined) commands.push([name.toLowerCase(), ...args])
  }
  return commands
}
