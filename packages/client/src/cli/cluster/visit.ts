import type { Socket } from 'node:net'
import { type ConnectionOptions, connect as connectTls } from 'node:tls'
import type { Address } from '../../base/address.js'
import type { Clock } from '../../base/clock.js'
import { reasonOf } from '../../base/excerpt.js'
import { within } from '../../base/within.js'
import type { Translate } from '../../sentinels/answer.js'
import { dial } from '../../server/dial.js'
import { exchange } from '../../server/exchange.js'
import { authCommand, isRefusal } from '../../server/role.js'

/**
 * How far one gets with a server, from the outside in: the one that fails is where to look. `room`: it has as many clients
 * as it may have. `protection`: it lets in nobody from another machine before it has a password.
 */
export type Layer = 'name' | 'route' | 'tls' | 'room' | 'protection' | 'password' | 'answer'

/** A server that could not be asked. */
export interface Unreached {
  readonly type: 'unreached'
  readonly layer: Layer
  readonly reason: string
}

/** Whether the server itself has refused: then it is neither down nor out of reach. */
export const hasSpoken = ({ layer }: Unreached): boolean => SPEAKING.has(layer)

const SPEAKING: ReadonlySet<Layer> = new Set(['room', 'protection', 'password'])

/** What a server replied, error replies among it. */
export interface Answered {
  readonly type: 'answered'
  readonly replies: readonly unknown[]
  /** From the question to the last answer, in milliseconds, without connecting. */
  readonly roundTripMs: number
}

/** What it takes to be let in by one kind of server, and how long it may take altogether. */
export interface Entry {
  readonly username?: string | undefined
  readonly password?: string | undefined
  readonly tls?: ConnectionOptions | undefined
  /** Where a server is reached that announces this address. Default: there. */
  readonly translate?: Translate
  readonly limitMs: number
  readonly clock: Clock
  readonly signal?: AbortSignal | undefined
}

type Commands = ReadonlyArray<readonly string[]>

const secure = (plain: Socket, host: string, tls: ConnectionOptions, signal: AbortSignal): Promise<Socket> =>
  new Promise((resolve, reject) => {
    const socket = connectTls({ host, ...tls, socket: plain })
    const fail = (error: Error) => {
      socket.destroy()
      plain.destroy()
      reject(error)
    }
    signal.addEventListener('abort', () => fail(signal.reason), { once: true })
    socket.on('error', fail)
    socket.once('close', () => fail(new Error('the connection was closed during the TLS handshake')))
    socket.once('secureConnect', () => resolve(socket))
  })

const isAboutName = (error: unknown): boolean =>
  error instanceof Error && 'syscall' in error && error.syscall === 'getaddrinfo'

/** A port that speaks TLS hangs up on whoever does not, without a word. */
const hungUp = (error: unknown, { tls }: Entry): boolean =>
  !tls && error instanceof Error && /connection was closed|ECONNRESET/.test(error.message)

/** With what a server turns a connection away before it has read anything. */
const turnedAwayFor = (reason: string): Layer | undefined => {
  if (reason.startsWith('DENIED')) return 'protection'
  return reason.includes('max number of clients') ? 'room' : undefined
}

/** Asks one server once, on a connection of its own. Never rejects: why there is no answer is an answer, too. */
export const visit = async (address: Address, entry: Entry, commands: Commands): Promise<Answered | Unreached> => {
  const { tls, translate, limitMs: ms, clock, signal: ended } = entry
  const late = new Error(`no reply within ${Math.round(ms)} ms`)
  let layer = 'route' as Layer
  let socket: Socket | undefined
  try {
    return await within({ clock, ms, late, signal: ended }, async (signal) => {
      socket = await dial(translate?.(address) ?? address, { tls: undefined, family: 0, signal })
      layer = 'tls'
      if (tls) socket = await secure(socket, address.host, tls, signal)
      layer = 'answer'
      const askedAt = clock.now()
      const logOn = authCommand(entry)
      const replies = await exchange(socket, logOn ? [logOn, ...commands] : commands, signal)
      const roundTripMs = clock.now() - askedAt
      const refusal = logOn && isRefusal(replies[0]) ? replies[0] : replies.find(isAboutPassword)
      if (refusal) return { type: 'unreached', layer: 'password', reason: reasonOf(refusal) }
      return { type: 'answered', replies: logOn ? replies.slice(1) : replies, roundTripMs }
    })
  } catch (error) {
    const reason = reasonOf(error)
    if (isAboutName(error)) return { type: 'unreached', layer: 'name', reason }
    const refusal = turnedAwayFor(reason)
    // Protected mode explains itself at length.
    if (refusal) return { type: 'unreached', layer: refusal, reason: reason.split('. ', 1).join() }
    // What accepts a connection is there: it is the program behind the port that says nothing.
    if (error === late && layer !== 'route') return { type: 'unreached', layer: 'answer', reason }
    return { type: 'unreached', layer: layer === 'answer' && hungUp(error, entry) ? 'tls' : layer, reason }
  } finally {
    socket?.destroy()
  }
}

const isAboutPassword = (reply: unknown): boolean => reply instanceof Error && reply.message.startsWith('NOAUTH')
