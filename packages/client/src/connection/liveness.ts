import type { Commands } from '../server/exchange.js'
import { parseInfo } from '../server/info.js'
import type { Inspection } from '../server/inspector.js'
import type { OptionalCommand, UserPermissions } from '../server/permissions.js'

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

/**
 * `unknown` means that the server does not reply on another connection either: it is frozen, busy or paused.
 * `unverifiable` means that the user may call nothing that would tell.
 */
export type Verdict = 'alive' | 'dead' | 'unknown' | 'unverifiable'

/** Sends commands on another connection to the same node. */
export type Ask = (commands: Commands) => Promise<Inspection | undefined>

/** The server counts idle time in whole seconds, by a clock that it updates ten times a second. */
const IDLE_ERROR_MS = 1500

/** The buffers of a kernel and a proxy can hide this much of an upload, and a link is taken to carry at least 100 kB/s. */
const BUFFERED_BYTES = 8_000_000
const LEAST_BYTES_PER_MS = 100

/** Writing an empty range to it creates no key. */
export const PROBE_KEY = '__switchmaster__:probe'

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

/** The reply to a question's first command, or the verdict if that is settled without one. Both are missing after a denial. */
interface Answer {
  readonly reply?: unknown
  readonly verdict?: Verdict
}

/** Sends commands, unless the user is known to lack the permission that the first of them needs. */
type Question = (commands: Commands, needs?: OptionalCommand) => Promise<Answer>

/** Asks the server whether a silent connection still works. */
export const checkLiveness = async (
  silence: Silence,
  send: Ask,
  now: () => number,
  permissions: UserPermissions,
): Promise<Verdict> => {
  const { runId, clientId, awaits } = silence
  const ask: Question = async (commands, needs) => {
    if (needs && !permissions.allows(needs)) return {}
    const inspection = await send(commands)
    if (inspection === undefined || inspection.replies.some(isOccupied)) return { verdict: 'unknown' }
    if (runId && inspection.runId && runId !== inspection.runId) return { verdict: 'dead' }
    const [reply] = inspection.replies
    return needs && permissions.note(needs, reply) ? {} : { reply }
  }
  if (awaits === 'commands') {
    // A monitor that works receives this PING, and that saves it.
    const { verdict, reply } = await ask([['PING']], 'ping')
    if (verdict || reply) return verdict ?? 'dead'
  } else if (clientId) {
    const askedAt = now()
    const { verdict, reply } = await ask([['CLIENT', 'LIST', 'ID', clientId]], 'client|list')
    if (verdict) return verdict
    if (typeof reply === 'string') return judgeListed(reply, silence, now() - askedAt)
  }
  // CLIENT LIST is in the ACL category @dangerous, so many users have to do without it.
  const existence = await checkExistence(silence, ask)
  if (existence === 'dead' || existence === 'unknown' || awaits !== 'reply') return existence
  return checkOverdue(silence, ask)
}

/** Finds out whether the server still has the connection. */
const checkExistence = async ({ clientId, awaits }: Silence, ask: Question): Promise<Verdict> => {
  if (clientId) {
    // The server accepts a redirection only to a connection that it has.
    const redirect = ['CLIENT', 'TRACKING', 'ON', 'REDIRECT', clientId]
    const { verdict, reply } = await ask([redirect, ['CLIENT', 'TRACKING', 'OFF']], 'client|tracking')
    if (verdict) return verdict
    if (reply === 'OK') return 'alive'
    if (/does not exist/.test(String(reply))) return 'dead'
  }
  // A server that blocks no client has lost this one. The question also shows whether the server has restarted.
  const { verdict, reply } = await ask([['INFO', 'clients']], 'info')
  return verdict ?? (awaits === 'unblocking' && parseInfo(reply).blocked_clients === '0' ? 'dead' : 'unverifiable')
}

/** A reply that is overdue has been lost, unless the command is still on its way or the server has paused its writers. */
const checkOverdue = async ({ bytes, silentMs, key = PROBE_KEY }: Silence, ask: Question): Promise<Verdict> => {
  if (silentMs < Math.min(bytes, BUFFERED_BYTES) / LEAST_BYTES_PER_MS) return 'unknown'
  // Both commands change nothing, and get no reply during a pause.
  const { verdict, reply } = await ask([['EVAL', 'return 0', '0']], 'eval')
  if (verdict || reply === 0) return verdict ?? 'dead'
  // This denial is not recorded, because it may concern only the key.
  return (await ask([['SETRANGE', key, '0', '']])).verdict ?? 'dead'
}
