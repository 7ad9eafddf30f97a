import type { Socket } from 'node:net'
import { type ConnectionOptions, connect as connectTls } from 'node:tls'
import type { Address } from '#library/base/address.js'
import { systemClock as clock } from '#library/base/clock.js'
import { reasonOf } from '#library/base/excerpt.js'
import type { Translate } from '#library/sentinels/answer.js'
import { dial } from '#library/server/dial.js'
import type { Commands } from '#library/server/exchange.js'
import { type Login, SideConnection } from '#library/server/side-connection.js'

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
export interface Entry extends Login {
  readonly tls?: ConnectionOptions | undefined
  /** Where a server is reached that announces this address. Default: there. */
  readonly translate?: Translate
  readonly limitMs: number
  readonly signal?: AbortSignal | undefined
}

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

/** Runs `use` on a new connection, which `use` has to close. It never rejects: a failure resolves with its layer and reason. */
export const withConnection = async <T>(
  address: Address,
  entry: Entry,
  use: (connection: SideConnection, signal: AbortSignal) => Promise<T>,
): Promise<T | Unreached> => {
  const { tls, translate, limitMs: ms, signal: ended } = entry
  const late = new Error(`no reply within ${Math.round(ms)} ms`)
  let layer = 'route' as Layer
  // TCP and TLS are separate steps here, so that a failure can be attributed to one of them.
  const dialByLayer = async (signal: AbortSignal): Promise<Socket> => {
    const plain = await dial(translate?.(address) ?? address, { tls: undefined, family: 0, signal })
    layer = 'tls'
    const socket = tls ? await secure(plain, address.host, tls, signal) : plain
    layer = 'answer'
    return socket
  }
  try {
    const endpoint = { address, dial: dialByLayer, login: () => entry }
    return await SideConnection.open(endpoint, { clock, ms, late, signal: ended }, use)
  } catch (error) {
    const reason = reasonOf(error)
    if (isAboutName(error)) return { type: 'unreached', layer: 'name', reason }
    const refusal = turnedAwayFor(reason)
    // Protected mode explains itself at length.
    if (refusal) return { type: 'unreached', layer: refusal, reason: reason.split('. ', 1).join() }
    // The host accepted the connection, so the route works and the server itself is silent.
    if (error === late && layer !== 'route') return { type: 'unreached', layer: 'answer', reason }
    return { type: 'unreached', layer: layer === 'answer' && hungUp(error, entry) ? 'tls' : layer, reason }
  }
}

/** Sends commands to one server on a new connection. With `hold`, the connection stays open until that is aborted. */
export const visit = (
  address: Address,
  entry: Entry,
  commands: Commands,
  hold?: AbortSignal,
): Promise<Answered | Unreached> =>
  withConnection<Answered | Unreached>(address, entry, async (connection, signal) => {
    const askedAt = clock.now()
    const { replies, authError } = await connection.send(commands, signal)
    const roundTripMs = clock.now() - askedAt
    if (hold && !hold.aborted) hold.addEventListener('abort', () => connection.socket.destroy(), { once: true })
    else connection.socket.destroy()
    const refusal = authError ?? replies.find(isAboutPassword)
    if (refusal) return { type: 'unreached', layer: 'password', reason: reasonOf(refusal) }
    return { type: 'answered', replies, roundTripMs }
  })

const isAboutPassword = (reply: unknown): boolean => reply instanceof Error && reply.message.startsWith('NOAUTH')
