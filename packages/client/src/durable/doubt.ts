import { blockingMs, hasInvalidTimeout } from '../commands/blocking.js'
import { withoutExpiry } from '../commands/effects.js'
import { type Call, specOf } from '../commands/spec.js'
import { refusalOf } from '../delivery/refusal.js'
import type { Sendable } from '../ioredis/command.js'
import { definedScriptOf } from '../ioredis/scripts.js'
import { hasInherited } from '../replication/lineage.js'
import { type LoadedScripts, loadsScript, sourceOf } from '../server/loaded-scripts.js'
import type { ReplicationInfo } from '../server/replication.js'
import { membersOf, transactionOf } from '../session/transactions.js'
import { type Doubt, type Entry, isExec } from './entry.js'
import type { Progress } from './marker.js'

export type Verdict =
  /** It is not in this history, and the old connection can no longer put it there. */
  | { readonly type: 'send' }
  /** It is in this history, and has had no effect, so it can run again at a new position. */
  | { readonly type: 'repeat' }
  /** It is in this history, and `call` returns what it has returned, unless that has expired. */
  | { readonly type: 'read-again'; readonly call: Call }
  /** It is a read whose reply is gone, and a later write may have destroyed what it has seen. */
  | { readonly type: 'overwritten' }
  | { readonly type: 'reply'; readonly value: unknown }
  /** The marker has its reply, as a script returns it: for a transaction, a list in which some may be `undefined`. */
  | { readonly type: 'stored'; readonly value: unknown }
  /** It is in this history, and its reply is gone. */
  | { readonly type: 'executed' }
  | {
      readonly type: 'unknown'
      readonly because: 'marker-missing' | 'unbatched' | 'unknown-script' | 'overtaken' | 'waiting-pop' | 'message'
    }

const SEND: Verdict = { type: 'send' }

const UNKNOWN_SCRIPT: Verdict = { type: 'unknown', because: 'unknown-script' }

const isSameHistory = (doubt: Doubt, history: string | undefined): boolean =>
  history !== undefined && history === doubt.history

const isRepeatable = ({ kind, route, call }: Entry): boolean =>
  kind === 'read' || route === 'plain' || (kind === 'blocking' && hasInvalidTimeout(call))

/** A write has a ticket unless it has had no effect. What a read has seen, the next master may lack. */
const isFinal = (entry: Entry): boolean => entry.ticket === 0 && (entry.kind === 'message' || !isRepeatable(entry))

/** The refusal of a read says nothing about the next master, which would seem to have refused it. */
const hasResult = ({ hasReply, state, kind, reply }: Entry): boolean =>
  hasReply && state !== 'incomplete' && !(kind === 'read' && reply instanceof Error && refusalOf(reply))

/** The doubt about an entry of a connection that is lost. `earlier` is the one that it had when it was queued there. */
export const doubtOf = (
  entry: Entry,
  earlier: Doubt | undefined,
  history: string | undefined,
  mayBeOvertaken = false,
): Doubt => {
  const isForked = earlier !== undefined && (earlier.isForked || !isSameHistory(earlier, history))
  return {
    position: entry.position,
    reply: hasResult(entry) ? { value: entry.reply, isFinal: isFinal(entry) } : undefined,
    history,
    isForked,
    unbatched: entry.unbatched,
    // The earlier master returns if the promotion is undone.
    mayBeOvertaken: mayBeOvertaken || (isForked && earlier.mayBeOvertaken),
    isStored: entry.isStored,
    isRepeatable: isRepeatable(entry),
  }
}

/**
 * Decides on a command by the marker of the current master. Writes keep their positions and are executed in order, so
 * a history that has one of them has every earlier one that is still in doubt. A write that may have been overtaken needs
 * proof of its own.
 */
export const judge = (
  { command, kind }: Pick<Entry, 'command' | 'kind'>,
  doubt: Doubt,
  progress: Progress,
  server: ReplicationInfo | undefined,
  runId?: string,
): Verdict => {
  const isSame = isSameHistory(doubt, server?.history)
  const kept: Verdict | undefined = doubt.reply && { type: 'reply', value: doubt.reply.value }
  const trusted = isSame || !doubt.isForked ? kept : undefined
  const isExecuted = progress.type === 'known' && progress.done >= doubt.position
  const isUnknown = progress.type === 'missing' && progress.upTo >= doubt.position
  const needsProof = doubt.mayBeOvertaken && !doubt.isRepeatable && !(isSame && kept)
  if (isExecuted && needsProof && !positionsOf(command, doubt.position).some((each) => progress.proven.has(each)))
    return { type: 'unknown', because: 'overtaken' }
  const found = isExecuted ? (trusted ?? storedReply(command, doubt.position, progress)) : undefined
  // The marker shows that a pop which had to wait has taken nothing.
  if (kind === 'blocking' && found?.type === 'stored' && found.value === null) return { type: 'repeat' }
  if (found) return found
  if (doubt.unbatched?.pop?.isUnserved) return { type: 'repeat' }
  const reached = progress.type === 'known' ? progress.done : progress.upTo
  const isOverwritten = doubt.overwrittenAt !== undefined && reached >= doubt.overwrittenAt
  if (doubt.isRepeatable) return isOverwritten ? (trusted ?? { type: 'overwritten' }) : SEND
  if (isExecuted && !isOverwritten) {
    const call = withoutExpiry(command)
    if (call) return { type: 'read-again', call }
    if (progress.unchanged.has(doubt.position)) return { type: 'repeat' }
  }
  if (isExecuted) {
    const isUnknownScript = isByHash(command) && !doubt.isStored
    return derivedReply(command) ?? (isUnknownScript ? UNKNOWN_SCRIPT : { type: 'executed' })
  }
  // The subscribers of another server have received a message whether or not it was replicated.
  if (doubt.mayBePublished) return { type: 'unknown', because: 'message' }
  if (kind === 'message') return kept ?? SEND
  if (kept && (isSame || hasInherited(server, { history: doubt.history, offset: doubt.unbatched?.offset }))) return kept
  if (kind === 'blocking' && !kept) {
    // A replica gets a pop and the marker's update in one write, whereas the master itself can have stopped between them.
    // It can also have taken a new replication ID since the pop's connection was opened.
    const isSameProcess = runId !== undefined && runId === doubt.unbatched?.pop?.runId
    if (doubt.unbatched && (isSame || isSameProcess || doubt.history === undefined))
      return { type: 'unknown', because: 'waiting-pop' }
    if (!isUnknown || doubt.mayOutliveMarker) return SEND
  }
  if (isUnknown) return { type: 'unknown', because: 'marker-missing' }
  // The marker can show that a write is missing only if the old master has updated it for that write.
  return doubt.unbatched && !doubt.unbatched.isMarked ? { type: 'unknown', because: 'unbatched' } : SEND
}

/** Whether `with()` has given a command a rule for its retry that the default yields to. A client that asks for the marker does not. */
export const hasOwnRule = ({ resend }: Sendable, isPreferred: boolean): boolean =>
  isPreferred && resend !== undefined && resend !== 'safe'

/** Whether a pop that has this verdict may just as well have taken nothing. One that has ended may have timed out. */
export const mayBeUnserved = ({ kind, call }: Entry, { unbatched }: Doubt, { type }: Verdict): boolean =>
  kind === 'blocking' &&
  (type === 'unknown' || (type === 'executed' && unbatched !== undefined && Number.isFinite(blockingMs(call))))

/** The commands of a transaction have the positions up to that of its EXEC. */
const positionsOf = (command: Sendable, position: number): readonly number[] =>
  transactionOf(command) ? membersOf(command).map((_, index, { length }) => position - length + 1 + index) : [position]

const storedReply = (command: Sendable, position: number, progress: Progress): Verdict | undefined => {
  if (progress.type !== 'known') return undefined
  const positions = positionsOf(command, position)
  if (!positions.some((each) => progress.replies.has(each))) return undefined
  const values = positions.map((each) => progress.replies.get(each))
  return { type: 'stored', value: transactionOf(command) ? values : values[0] }
}

/** Whether the application itself has called EVALSHA, whose reply can be NOSCRIPT. A defined script is then sent in full. */
const isByHash = (command: Sendable): boolean => specOf(command).name === 'evalsha' && !definedScriptOf(command)

/** Redis rejects an expiry that overflows, so longer numbers are not derived. */
const isExpiry = (value: unknown): boolean => /^[1-9]\d{0,14}$/.test(String(value))

/** Whether a command replies OK whatever the server holds. Commands that can fail with WRONGTYPE do not. */
export const alwaysSucceeds = ({ name, args }: Sendable): boolean => {
  switch (name.toLowerCase()) {
    case 'set': {
      const option = String(args[2]).toLowerCase()
      if (args.length === 4) return /^[ep]x(at)?$/.test(option) && isExpiry(args[3])
      return args.length === 2 || (args.length === 3 && option === 'keepttl')
    }
    case 'setex':
    case 'psetex':
      return isExpiry(args[1])
    case 'mset':
      return args.length % 2 === 0
    default:
      return false
  }
}

const derivedReply = (command: Sendable): Verdict | undefined =>
  alwaysSucceeds(command) ? { type: 'reply', value: Buffer.from('OK') } : undefined

/** Whether the result of a command can depend on what the server's script cache holds. */
export const asksScriptCache = (command: Sendable): boolean =>
  specOf(command).name === 'script' ? !loadsScript(command) : isByHash(command)

/** The commands of a sent entry that may have reached the server's script cache. */
const mayHaveRunIn = ({ command, hasReply, reply }: Entry): readonly Sendable[] => {
  const transaction = transactionOf(command)
  // The server caches the script of an EVAL that fails while it runs, too.
  if (!transaction) return reply instanceof Error && specOf(command).name === 'script' ? [] : [command]
  // A transaction with WATCH is not sent again, so without a reply its scripts may never have been loaded.
  const mayHaveRun = hasReply ? Array.isArray(reply) : transaction.watch === undefined
  return isExec(command) && mayHaveRun ? membersOf(command) : []
}

/** Notes the scripts that these entries have loaded. The next master needs them, even if the entries are not sent again. */
export const noteLoadedScripts = (sent: readonly Entry[], scripts: LoadedScripts): void => {
  for (const command of sent.flatMap(mayHaveRunIn)) {
    // If this command is sent again, it must not find a script that only a later one loads.
    if (asksScriptCache(command) && sourceOf(command, scripts) === undefined) return
    if (loadsScript(command)) scripts.executed(command)
  }
}
