import { transactionLost, withOutcome } from '../delivery/errors.js'
import { refusalOf } from '../delivery/retry/refusal.js'
import { isScript } from '../delivery/retry/tail.js'
import { definedScriptOf } from '../ioredis/command.js'
import { stopBlockingTimeout } from '../ioredis/timeouts.js'
import type { Acknowledgements } from './acknowledgements.js'
import type { Backlog } from './backlog.js'
import type { Chain } from './chain.js'
import { type Entry, isExec, type Unbatched } from './entry.js'
import { encode, type Marker, OPENING_REPLIES } from './marker.js'
import { isError, type Outcome, readOutcome } from './outcome.js'
import type { Wire } from './wire.js'

const EXEC = encode('exec')
const ROLE = encode('role')

export interface BatchesParts {
  readonly wire: Wire
  readonly marker: Marker
  readonly backlog: Backlog
  readonly chain: Chain
  readonly acknowledgements: Acknowledgements
  readonly reject: (entry: Entry, error: Error) => void
  /** Called when the server has executed a batch, and with the error when it has refused one. */
  readonly onResult: (refusal: Error | undefined) => void
}

/** A transaction whose MULTI was sent before the application issued EXEC. */
export interface Opening {
  readonly position: number
  /** The replies to the opening, once they have arrived. */
  replies: readonly unknown[]
}

/** Sends entries, which must begin at the cursor, and records what the server makes of them. */
export class Batches {
  readonly #parts: BatchesParts
  /** The sources of the scripts that ioredis takes for loaded, although they were never sent. */
  readonly #unloaded = new Set<string>()

  constructor(parts: BatchesParts) {
    this.#parts = parts
  }

  /** Gives an entry its reply without sending it. */
  skip(entry: Entry, reply: unknown, ticket = 0): void {
    const { command, isSent } = entry
    if (!isSent && command.name === 'eval' && definedScriptOf(command)) this.#unloaded.add(String(command.args[0]))
    entry.setReply(reply, ticket)
  }

  sendReads(reads: readonly Entry[]): void {
    const { wire, backlog } = this.#parts
    const { epoch } = backlog
    this.#begin(reads)
    for (const entry of reads) {
      wire.add(entry.data)
      // A read behind a failed batch has not seen its writes.
      wire.expect(1, ([reply]) => backlog.epoch === epoch && entry.setReply(reply))
    }
  }

  /** Sends writes, and the reads between them, as one transaction. */
  sendBatch(entries: readonly Entry[]): void {
    this.#begin(entries)
    const last = entries.findLast(({ kind }) => kind !== 'read') as Entry
    this.#transact(last.position, entries, (outcome, queued, ticket) => {
      for (const [i, entry] of entries.entries()) {
        if ('results' in outcome) entry.setReply(outcome.results[i], entry.kind === 'read' ? 0 : ticket)
        else if (outcome.type === 'invalid' && isError(queued[i])) entry.setReply(queued[i])
      }
    })
  }

  /** Sends a complete transaction of the application, from its MULTI to its EXEC. */
  sendTransaction(entries: readonly Entry[], isWatched: boolean): void {
    const members = entries.slice(1, -1)
    const [multi, exec] = [entries[0], entries.at(-1)] as [Entry, Entry]
    this.#begin(entries)
    this.#transact(exec.position, members, (outcome, queued, ticket, replies) => {
      const hasFailed = outcome.type === 'skipped' || outcome.type === 'refused'
      // The failure has ended the application's WATCH, so a retry would not be guarded.
      if (hasFailed && !isWatched) return
      multi.setReply(replies[2])
      for (const [i, entry] of members.entries()) entry.setReply(hasFailed ? Buffer.from('QUEUED') : queued[i])
      if (outcome.type === 'executed') exec.setReply(outcome.results, ticket)
      else exec.setReply(hasFailed ? null : replies.at(-1))
    })
  }

  /** Sends the MULTI of a transaction whose other commands the application has yet to issue. */
  open(multi: Entry): Opening {
    const { wire, marker } = this.#parts
    this.#begin([multi])
    const opening: Opening = { position: multi.position, replies: [] }
    wire.add(marker.opening(opening.position))
    wire.expect(OPENING_REPLIES, (replies) => {
      opening.replies = replies
      multi.setReply(replies[2])
    })
    return opening
  }

  /** Sends the EXEC of such a transaction. Its other commands have their replies, so it cannot be repeated here. */
  commit(exec: Entry, opening: Opening, isWatched: boolean): void {
    const { wire, acknowledgements, reject } = this.#parts
    const ticket = acknowledgements.issue()
    exec.position = opening.position
    this.#begin([exec])
    wire.add(exec.data)
    wire.expect(1, ([reply]) => {
      const outcome = readOutcome([...opening.replies, reply])
      if (outcome.type === 'executed') return exec.setReply(outcome.results, ticket)
      if (outcome.type === 'skipped' && !isWatched) reject(exec, transactionLost(exec.command.name, false))
      // The usual retry takes over a transaction that only the marker's refusal has aborted.
      else exec.setReply(outcome.type === 'refused' && refusalOf(outcome.error) ? outcome.error : reply)
      this.#startOver()
    })
  }

  /** Sends a write outside MULTI. Nothing else may be outstanding, or be sent before its reply. */
  sendAlone(entry: Entry): void {
    const { wire, marker, acknowledgements, onResult } = this.#parts
    this.#begin([entry])
    const unbatched: Unbatched = { offset: undefined, isMarked: false }
    entry.unbatched = unbatched
    wire.add(entry.data)
    wire.expect(1, ([reply]) => {
      // A script can have written before it returns the text of a refusal.
      const mayRetry = entry.kind !== 'member' && !isScript(entry.command.name)
      if (mayRetry && isError(reply) && refusalOf(reply)) {
        // The server may still accept the trailer, which must not speak for the retry.
        entry.position = 0
        this.#startOver()
        onResult(reply)
      } else if (entry.kind === 'blocking' && reply === null) entry.setReply(null)
      else {
        stopBlockingTimeout(entry.command)
        entry.setReply(reply, acknowledgements.issue())
      }
    })
    wire.add(ROLE + marker.trailer(entry.position))
    wire.expect(1, ([role]) => {
      if (Array.isArray(role) && String(role[0]) === 'master') unbatched.offset = Number(role[1])
    })
    wire.expect(2, ([update]) => {
      unbatched.isMarked = !isError(update)
    })
  }

  #begin(entries: readonly Entry[]): void {
    const { marker, backlog } = this.#parts
    if (this.#unloaded.size > 0 && !isExec((entries[0] as Entry).command)) this.#loadScripts()
    for (const entry of entries) {
      entry.unbatched = undefined
      entry.position ||= marker.nextPosition()
      entry.isSent = true
      backlog.cursor = entry.next
    }
  }

  /** NOSCRIPT would make ioredis retry a script behind later commands. */
  #loadScripts(): void {
    const { wire } = this.#parts
    for (const source of this.#unloaded) wire.add(encode('script', 'load', source))
    wire.expect(this.#unloaded.size)
    this.#unloaded.clear()
  }

  #transact(
    position: number,
    queued: readonly Entry[],
    record: (outcome: Outcome, queued: readonly unknown[], ticket: number, replies: readonly unknown[]) => void,
  ): void {
    const { wire, marker, backlog, acknowledgements, onResult } = this.#parts
    const { epoch } = backlog
    const ticket = acknowledgements.issue()
    wire.add(marker.opening(position))
    for (const { data } of queued) wire.add(data)
    wire.add(EXEC)
    wire.expect(OPENING_REPLIES + queued.length + 1, (replies) => {
      const outcome = readOutcome(replies)
      const isObsolete = backlog.epoch !== epoch
      if (isObsolete && !('results' in outcome)) return
      record(outcome, replies.slice(OPENING_REPLIES), ticket, replies)
      if (isObsolete) this.#rejectOvertaken(position, replies)
      if (outcome.type !== 'executed') this.#startOver()
      if (outcome.type === 'executed' || outcome.type === 'refused')
        onResult(outcome.type === 'refused' ? outcome.error : undefined)
    })
  }

  /** A batch has run behind a failed one, because the server refused only its check. A retry would change the order. */
  #rejectOvertaken(position: number, replies: readonly unknown[]): void {
    const { backlog, reject } = this.#parts
    const error = withOutcome(replies.find(isError) ?? new Error('the server has refused the command'), false)
    for (const entry of backlog) {
      if (entry.position === 0 || entry.position > position) return
      if (!entry.hasReply && entry.kind !== 'read') reject(entry, error)
    }
  }

  #startOver(): void {
    this.#parts.backlog.rewind()
    this.#parts.chain.break()
  }
}
