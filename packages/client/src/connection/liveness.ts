import type { Commands } from '../server/exchange.js'
import type { Inspection } from '../server/inspector.js'

/** What a client knows about a connection on which nothing arrives. */
export interface Silence {
  /** The server and the connection's ID there, as far as they are known. */
  readonly runId: string | undefined
  readonly clientId: string | undefined
  /** `reply`: one is due. `unblocking`: a command may still block. `commands`: it monitors. `nothing`: it is idle. */
  readonly awaits: 'reply' | 'unblocking' | 'commands' | 'nothing'
  /** The size of the largest command in flight. */
  readonly bytes: number
  /** A key of the commands in flight, which the user may probably write to. */
  readonly key?: string | undefined
  readonly silentMs: number
  /** How long ago the client sent an empty command, which resets the server's idle time for the connection. */
  readonly sinceKeepaliveMs: number
}

/** `unknown` means that the server does not reply on another connection either: it is frozen, busy or paused. */
export type Verdict = 'alive' | 'dead' | 'unknown'

/** Sends commands on another connection to the same node. */
export type Ask = (commands: Commands) => Promise<Inspection | undefined>

/** The server counts idle time in whole seconds, by a clock that it updates ten times a second. */
const IDLE_ERROR_MS = 1500

/** The buffers of a kernel and a proxy can hide this much of an upload, and a link is taken to carry at least 100 kB/s. */
const BUFFERED_BYTES = 8_000_000
const LEAST_BYTES_PER_MS = 100

/** Writing an empty range to it creates no key. */
export const PROBE_KEY = '__switchmaster__:probe'

/** These change nothing, and a server that has paused its writers does not reply. A user may lack one of them. */
const pauseProbes = (key: string): Commands => [
  ['EVAL', 'return 0', '0'],
  ['SETRANGE', key, '0', ''],
]

/** Judges by the connection's line in CLIENT LIST, which is empty if the server has lost the connection. */
export const judgeListed = (line: string, { awaits, sinceKeepaliveMs }: Silence, askedForMs: number): Verdict => {
  const field = (name: string): string => new RegExp(`(?:^| )${name}=(\\S*)`).exec(line)?.[1] ?? ''
  if (line.trim() === '') return 'dead'
  if (Number(field('idle')) * 1000 > sinceKeepaliveMs + askedForMs + IDLE_ERROR_MS) return 'dead'
  // A client that the server has paused counts as blocked too.
  const isBlocked = field('flags').includes('b')
  const isReceiving = Number(field('qbuf')) > 0 || Number(field('argv-mem')) > 0
  return awaits === 'nothing' || isBlocked || isReceiving ? 'alive' : 'dead'
}

/** Such a reply says nothing about the connection, whose own script may be the cause. */
const isOccupied = (reply: unknown): boolean => reply instanceof Error && /^(?:BUSY|LOADING) /.test(reply.message)

/** Asks the server whether a silent connection still works. */
export const checkLiveness = async (silence: Silence, send: Ask, now: () => number): Promise<Verdict> => {
  const { runId, clientId } = silence
  const ask: Ask = async (commands) => {
    const inspection = await send(commands)
    return inspection?.replies.some(isOccupied) ? undefined : inspection
  }
  // A monitor that works receives this PING, and that saves it.
  if (silence.awaits === 'commands') return (await ask([['PING']])) ? 'dead' : 'unknown'
  const askedAt = now()
  const listed = await ask([clientId ? ['CLIENT', 'LIST', 'ID', clientId] : ['PING']])
  if (listed === undefined) return 'unknown'
  if (runId && listed.runId && runId !== listed.runId) return 'dead'
  const [line] = listed.replies
  return clientId && typeof line === 'string'
    ? judgeListed(line, silence, now() - askedAt)
    : checkUnlisted(silence, ask)
}

/** CLIENT LIST is in the ACL category @dangerous, so many users have to do without it. */
const checkUnlisted = async (
  { clientId, awaits, bytes, silentMs, key = PROBE_KEY }: Silence,
  ask: Ask,
): Promise<Verdict> => {
  if (clientId) {
    // The server accepts a redirection only to a connection that it has.
    const redirected = await ask([
      ['CLIENT', 'TRACKING', 'ON', 'REDIRECT', clientId],
      ['CLIENT', 'TRACKING', 'OFF'],
    ])
    if (redirected === undefined) return 'unknown'
    if (/does not exist/.test(String(redirected.replies[0]))) return 'dead'
  }
  if (awaits !== 'reply') return 'alive'
  if (silentMs < Math.min(bytes, BUFFERED_BYTES) / LEAST_BYTES_PER_MS) return 'unknown'
  return (await ask(pauseProbes(key))) === undefined ? 'unknown' : 'dead'
}
