import { SwitchmasterError, UncertainWriteError } from '../base/errors.js'
import { warnOnce } from '../base/warn.js'
import type { Count } from '../replication/count.js'
import type { Verdict } from './doubt.js'
import { DurabilityError } from './durability-error.js'

export const replyGone = (name: string): SwitchmasterError =>
  new SwitchmasterError(
    'REPLY_LOST',
    `${name.toUpperCase()} was executed once, but the connection was lost before its reply: do not repeat it`,
    { outcome: 'executed' },
  )

export const readOverwritten = (name: string): SwitchmasterError =>
  new SwitchmasterError(
    'REPLY_LOST',
    `the connection was lost before the reply to ${name.toUpperCase()}, and a later write of this client may have ` +
      'overwritten or removed what it has read, so it was not retried',
    { outcome: 'unknown' },
  )

export const readUnconfirmed = (name: string, ms: number, shortage: Count | undefined): SwitchmasterError =>
  new DurabilityError(
    'DURABILITY_NOT_REACHED',
    `${name.toUpperCase()} has found entries that too few replicas have confirmed within ${ms} ms` +
      `${shortage?.reason ? ` (${shortage.reason})` : ''}, so a failover could remove them: read them again later`,
    shortage?.required ?? 1,
    shortage?.reached,
    { outcome: 'unknown' },
  )

export const masterInDoubt = (name: string, ms: number): SwitchmasterError =>
  new SwitchmasterError(
    'QUORUM_LOST',
    `for ${ms} ms, neither the sentinels nor the replicas have shown that this node is still the master, so ` +
      `${name.toUpperCase()} was not sent: retry it, or set failover.isolation to 'serve' to accept stale data`,
  )

export const fallenBehind = (ms: number): SwitchmasterError =>
  new SwitchmasterError(
    'HELD_TOO_MUCH',
    `commands have been issued faster than the servers confirm them for ${Math.ceil(ms / 1000)} s, so this command was ` +
      'not sent: issue fewer at a time, or spread them over more connections',
  )

const REASONS: Readonly<Record<Extract<Verdict, { type: 'unknown' }>['because'] | 'marker-refused', string>> = {
  'marker-missing': "the client's marker key is missing on the master (evicted, flushed, expired or not replicated)",
  'marker-refused': "the master refuses the client's marker key",
  unbatched: 'it had to be sent outside a batch, so the marker does not show whether this master has it',
  'unknown-script': 'the client cannot tell whether the server had that script',
  'waiting-pop': 'the server does not show whether it was served while it waited',
  message: 'the replaced master, which was too slow to reply, may still pass it to its subscribers',
  overtaken: 'a later transaction has run, but the marker has no proof that this command has run too',
}

export const undecided = (name: string, because: keyof typeof REASONS): SwitchmasterError =>
  new UncertainWriteError(
    `the connection was lost before the reply to ${name.toUpperCase()}, and ${REASONS[because]}: the command may ` +
      'have been executed, so it was not retried',
  )

export const undecidedInTime = (name: string, ms: number, cause: Error | undefined): SwitchmasterError =>
  new UncertainWriteError(
    `${name.toUpperCase()} was sent before a failover or a lost connection, and no master has confirmed or ` +
      `accepted it within ${ms} ms: check whether it took effect before you repeat it`,
    { cause },
  )

const markerRights = (pattern: string, needsWait: boolean): string =>
  `Grant ~${pattern} +watch +multi +exec +zadd +zscore +pexpire +del${needsWait ? ' +wait' : ''}, or set marker.prefix ` +
  'to one that the user may write'

export const markerForbidden = (pattern: string, isDurable: boolean, cause: Error): SwitchmasterError =>
  new SwitchmasterError(
    'MARKER_NOT_PERMITTED',
    `the server refuses a command or the marker key that ${isDurable ? 'durable' : "resend: 'once'"} needs ` +
      `(${cause.message.trim()}). ${markerRights(pattern, isDurable)}`,
    { cause },
  )

/** The name of the key is left out, so that all clients of a process have one warning. */
export const explainUnmarked = (pattern: string, { message }: Error): string =>
  'a write whose connection is lost can reject with UNCERTAIN_WRITE, because the server refuses the marker key or a ' +
  `command for it (${message.replace(/'[^']*\/[^']*' ?|, with args.*/g, '').trim()}). ${markerRights(pattern, false)}`

export const warnOfUnkeptReplies = (cause: Error): void =>
  warnOnce(
    'SWITCHMASTER_REPLIES_NOT_KEPT',
    `A write whose connection is lost can reject with REPLY_LOST, because this Redis user ` +
      `may not store replies (${cause.message}). Grant +eval +evalsha +zrangebyscore +zremrangebyscore.`,
  )
