import { connect, type Socket } from 'node:net'
import { setTimeout as sleep } from 'node:timers/promises'
import type { Random } from '../../../base/random.js'
import { DIRECT_HOST } from '../../../clusters/simulated/network/network.js'
import type { Faults } from './faults.js'
import { Violation } from './violation.js'

export interface RelayParts {
  readonly port: number
  readonly random: Random
  /** Whether the connection breaks at what is being transmitted now. */
  breaks(): boolean
  readonly faults: Faults
  note(event: string, data?: unknown): void
  count(event: string): void
}

/** The first command, or `undefined` if it is incomplete. Throws unless it is an array of bulk strings. */
const firstCommand = (bytes: string): string | undefined => {
  let at = 0
  const readLine = (expected: RegExp): number => {
    const end = bytes.indexOf('\r\n', at)
    if (end < 0) return Number.NaN
    const line = bytes.slice(at, end)
    if (!expected.test(line)) throw new Violation('bytes parse', `expected ${expected}, got ${JSON.stringify(line)}`)
    at = end + 2
    return Number(line.slice(1))
  }
  for (let words = readLine(/^\*\d+$/); words > 0; words--) {
    const length = readLine(/^\$\d+$/)
    at += length
    if (Number.isNaN(length) || Number.isNaN(readLine(/^$/))) return undefined
  }
  return bytes.slice(0, at) || undefined
}

const nameOf = (command: string): string | undefined => command.split('\r\n', 3)[2]?.toLowerCase()

const tagsOf = (command: string): readonly string[] => command.match(/#\d+#/g) ?? []

/** Passes a client's commands to the master one by one, so that a fault or a reset can fall between any two. */
export const relay = (client: Socket, { port, random, breaks, faults, note, count }: RelayParts): void => {
  const server = connect(port, DIRECT_HOST)
  let forwarded: Promise<unknown> = Promise.resolve()
  let unparsed = ''
  let hasQuit = false
  const inTurn = (step: () => unknown): void => {
    forwarded = forwarded.then(step)
  }
  const forward = async (command: string): Promise<void> => {
    await faults.beforeCommand(nameOf(command), client.destroyed)
    if (!server.writable) return
    note('the master gets', [nameOf(command), ...tagsOf(command)].join(' '))
    server.write(command, 'latin1')
  }
  const cut = (): void => {
    note('cut')
    client.resetAndDestroy()
  }
  client.allowHalfOpen = true
  client.on('data', (chunk: Buffer) => {
    const commands: string[] = []
    unparsed += chunk.toString('latin1')
    for (let command = firstCommand(unparsed); command; command = firstCommand(unparsed)) {
      if (hasQuit) throw new Violation('nothing follows QUIT', `the client has written ${nameOf(command)}`)
      hasQuit = nameOf(command) === 'quit'
      unparsed = unparsed.slice(command.length)
      commands.push(command)
    }
    if (breaks() || commands.some((command) => tagsOf(command).length > 0 && breaks())) {
      // A server ignores an incomplete command, so a cut at any byte is a cut between two commands.
      if (random.chance(0.5)) commands.length = random.between(0, commands.length)
      cut()
      // What a lost connection has sent can arrive after the next one has been opened.
      if (random.chance(0.5)) inTurn(() => sleep(random.between(1, 100)))
    }
    for (const command of commands) inTurn(() => forward(command))
  })
  server.on('data', (chunk: Buffer) => {
    if (!client.writable) return
    for (const code of chunk.toString('latin1').match(/(?<=^-)[A-Z]+/gm) ?? []) count(code)
    if (!breaks()) return void client.write(chunk)
    client.write(chunk.subarray(0, random.between(0, chunk.length)))
    cut()
  })
  for (const event of ['end', 'close']) client.on(event, () => inTurn(() => server.end()))
  server.on('close', () => client.end())
  for (const socket of [client, server]) socket.on('error', (error) => note('the relay gets', error))
}
