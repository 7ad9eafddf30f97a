import { randomUUID } from 'node:crypto'
import { causeOf, refusalOf } from '../delivery/refusal.js'
import { encodeCommand, encodeWord, isDenied } from '../server/exchange.js'
import { type HistoryPoint, isSuccessor, type ReplicationInfo } from '../server/replication.js'
import { DONE, missingAfter, progressOf } from '../writes/marker-evidence.js'
import type { HoldingList } from './holding-list.js'
import { LINK, scoreOf } from './lua.js'
import { markerId, prefixOfUser } from './names.js'
import { type Receipt, Receipts } from './receipts.js'

export const encode = (...words: ReadonlyArray<string | number>): string => encodeCommand(words.map(String))

/** This spares the count of bytes, which is measurable for each batch. */
export const encodeAscii = (text: string): string => `$${text.length}\r\n${text}\r\n`

export const encodeNumber = (value: number): string => encodeAscii(`${value}`)

const [LINK_WORD, DONE_WORD] = [LINK, DONE].map(encodeWord)
export const MULTI: string = encode('multi')
export const EXEC: string = encode('exec')
export const PING: string = encode('ping')
export const OK: Buffer = Buffer.from('OK')
export const QUEUED: Buffer = Buffer.from('QUEUED')

/** The replies to {@link Marker.opening}: WATCH, the check of the link, MULTI, and the marker's update. */
export const OPENING_REPLIES = 4

/** Delivered records are dropped once they cover this many positions, because dropping is replicated too. */
const DROP_POSITIONS = 32

/** A point in a master's history directly behind a reset that has created the marker. */
export interface Creation extends HistoryPoint {
  /** The last position at that time. */
  readonly position: number
}

/**
 * The key in which a server records how far one client's writes have come. It is a sorted set with these members:
 *
 * - {@link DONE}: the position of the last write, or a fraction if the key was missing.
 * - {@link LINK}: a number that no other batch has had. A batch runs only if it finds the link of the batch before it.
 * - `empty`: the position of the last blocking pop that is known to have taken nothing.
 * - a record of replies for each batch that a script has run, until the client has delivered them. A second record with the
 *   same score has the replies that are not replicated.
 * - a {@link Receipt} for each batch that has run as a transaction.
 *
 * The link makes a batch fail if its predecessor has failed, so that writes stay in order. A new connection sets a new
 * link, which makes every delayed batch of an old connection fail.
 */
export class Marker {
  key = ''
  encodedKey = ''
  /** The same with a whole UUID, with which the names of its holding lists begin. */
  longKey = ''
  /** Whether a connection has tried to create it. A client that only reads has no marker. */
  isInUse = false
  /** Whether a server has accepted its present name. */
  isAccepted = false
  /** Where the marker was last created, in whichever database, unless the client has written to another master since. */
  creation: Creation | undefined
  /** The ACL user of the current connection. */
  user = 'default'
  readonly ttlMs: number
  readonly receipts: Receipts = new Receipts()
  /** The databases in which the key may exist. */
  readonly databases: Set<number> = new Set()
  /** Whether a lost connection may still deliver a transaction, which would create a deleted key again without an expiry. */
  isContested = false
  /** The last position at which the marker was replaced, by a change of the database or a flush. */
  exactFrom = 0
  /** The last position before the key got its present name. */
  renamedAt = 0
  /** The position of the last write whose reply has been delivered. */
  delivered = 0
  /** That of the last pop that has waited. It outlasts the pop, because the next master can have an earlier state. */
  holdingList: HoldingList | undefined
  readonly #prefix: string
  readonly #keyPrefix: string
  #hasKeyPrefix = false
  /** The user in the key's name. */
  #owner: string | undefined
  #watch = ''
  #setOne = ''
  #setThree = ''
  #position = 0
  #link = 0
  #highestLink = 0
  #dropped = 0

  constructor(prefix: string, keyPrefix: string, ttlMs: number) {
    this.#keyPrefix = keyPrefix
    this.#prefix = prefix
    this.ttlMs = ttlMs
  }

  /** What the names of the current user's markers begin with. */
  get prefix(): string {
    return prefixOfUser(`${this.#hasKeyPrefix ? this.#keyPrefix : ''}${this.#prefix}`, this.user)
  }

  /** Whether it has not been tried among the application's keys, which may be the only ones that the user has. */
  get mayTakeKeyPrefix(): boolean {
    return this.#keyPrefix !== '' && !this.#hasKeyPrefix && !this.isAccepted
  }

  get hasKeyPrefix(): boolean {
    return this.#hasKeyPrefix
  }

  get isOwn(): boolean {
    return this.#owner === this.user
  }

  /** Takes a new key among those of the current user. The previous key is left to expire. */
  rename(hasKeyPrefix = false): void {
    const uuid = randomUUID()
    this.#hasKeyPrefix = hasKeyPrefix
    this.isAccepted = false
    this.#owner = this.user
    this.renamedAt = this.#position
    this.key = `${this.prefix}${markerId(uuid)}`
    this.longKey = `${this.prefix}${uuid}`
    this.encodedKey = encodeWord(this.key)
    this.#watch = encode('watch', this.key)
    this.#setOne = `*4\r\n${encodeWord('zadd')}${this.encodedKey}`
    this.#setThree = `*8\r\n${encodeWord('zadd')}${this.encodedKey}`
  }

  /** Reserves positions, and returns the last of them. */
  nextPosition(count = 1): number {
    this.#position += count
    return this.#position
  }

  /** Returns the link that the next batch expects. The batch has to increase it by one. */
  nextLink(): number {
    return this.#link++
  }

  /** The batch that expected `link` has left it unchanged. Returns whether the next batch can expect the same. */
  reuseLink(link: number): boolean {
    if (this.#link !== link + 1) return false
    this.#link = link
    this.#highestLink = link + 1
    return true
  }

  /** The score up to which records can be dropped, if there are enough of them, or any and that `isUrgent`. */
  takeDroppable(isUrgent: boolean): string | undefined {
    if (this.delivered - this.#dropped < (isUrgent ? 1 : DROP_POSITIONS)) return undefined
    this.#dropped = this.delivered
    return scoreOf(this.delivered)
  }

  markGap(): void {
    this.exactFrom = this.#position
  }

  /** Commands without an effect, which fail if the user lacks a permission that batches need. */
  permissionChecks(isDurable: boolean): readonly string[] {
    return [this.#watch, MULTI, EXEC, ...(isDurable ? [encode('wait', 0, 1)] : [])]
  }

  /**
   * The last position that a server without the marker may have run. If it was promoted before the marker's creation, it has
   * none of the later ones.
   */
  lastUncertain(server: ReplicationInfo | undefined): number {
    const { creation } = this
    const isOlder =
      creation && server && isSuccessor(server, creation.history) && server.formerEnd - 1 <= creation.offset
    return isOlder ? creation.position : this.#position
  }

  /** The commands that start a new chain of batches. The second replies 1 if the key was missing, and the last reads the progress. */
  reset(lastUncertain: number): readonly string[] {
    this.isInUse = true
    const { key } = this
    this.#link = Math.max(this.#link, this.#highestLink) + 1
    return [
      // A reset that an old connection delivers late must not break the new chain.
      encode('zadd', key, 'gt', this.#link, LINK),
      encode('zadd', key, 'nx', missingAfter(lastUncertain), DONE),
      this.renewal(),
      encode('zscore', key, DONE),
    ]
  }

  /**
   * The start of a batch that is a transaction, and has these positions. ZADD modifies the key only if the link differs
   * from the expected one, and WATCH then aborts the transaction. If the server refuses only that ZADD, the transaction runs
   * even behind a failed batch, so `done` does not prove that the batches before it have run.
   */
  opening(first: number, last: number): string {
    const { member } = this.receipts.issue(first, last, this.delivered)
    const receipt = encodeAscii(scoreOf(last)) + encodeAscii(member)
    const link = this.nextLink()
    const check = `${this.#watch}${this.#setOne}${encodeNumber(link)}${LINK_WORD}`
    return `${check}${MULTI}${this.#setThree}${receipt}${encodeNumber(link + 1)}${LINK_WORD}${encodeNumber(last)}${DONE_WORD}`
  }

  /**
   * The two commands that follow a write outside a batch. They can run much later, behind a command that blocks, so they
   * never lower the position, and they give an expiry to a key that they may have created.
   */
  trailer(position: number): string {
    return encode('zadd', this.key, 'gt', position, DONE) + this.renewal()
  }

  /** A write that even a full master accepts, unless it refuses all writes. */
  renewal(): string {
    return encode('pexpire', this.key, this.ttlMs)
  }

  /** The three commands that follow a blocking pop whose keys are watched. They run only if those have not changed. */
  unlessServed(position: number): string {
    return MULTI + encode('zadd', this.key, position, 'empty') + EXEC
  }

  /** A write without an effect, which a server refuses whenever it would refuse an update. */
  probe(): string {
    return encode('zadd', this.key, 'xx', 'incr', 0, LINK)
  }

  /** Removes a key that a refused reset has created, perhaps without an expiry. Servers without PEXPIRE often lack DEL too. */
  removal(): string {
    return encode('zrem', this.key, LINK, DONE)
  }

  /** The commands that delete the key everywhere, and leave the connection in this database. */
  deletion(database: number): readonly string[] {
    const del = encode('del', this.key)
    if (this.databases.size <= 1) return [del]
    return [...[...this.databases].flatMap((index) => [encode('select', index), del]), encode('select', database)]
  }
}

/** What a marker shows: the position of the last write in this history, or that it was missing when `upTo` was the last. */
export type Progress =
  | {
      readonly type: 'known'
      readonly done: number
      readonly replies: ReadonlyMap<number, unknown>
      /** The positions of the scripts that are known to have written nothing. */
      readonly unchanged: ReadonlySet<number>
      /** The positions for which the marker has a record or a receipt. */
      readonly proven: ReadonlySet<number>
    }
  | { readonly type: 'missing'; readonly upTo: number }

/** `stored` is the reply of the script that recalls the stored replies, and `receipts` are those that the marker has. */
export const readProgress = (score: unknown, stored?: unknown, receipts: readonly Receipt[] = []): Progress => {
  // The key can be deleted between the commands of a reset.
  const { done, wasMissing } = progressOf(score, 0) ?? { done: Number.POSITIVE_INFINITY, wasMissing: true }
  if (wasMissing) return { type: 'missing', upTo: done }
  const [replies, unchanged, proven] = [new Map<number, unknown>(), new Set<number>(), new Set<number>()]
  const prove = (first: number, last: number): void => {
    for (let position = first; position <= last; position++) proven.add(position)
  }
  for (const { first, last } of receipts) prove(first, last)
  for (const found of Array.isArray(stored) ? (stored as unknown[][]) : []) {
    if (found.length > 2) prove(Number(found[0]), Number(found[1]))
    else if (found.length > 1) replies.set(Number(found[0]), found[1])
    else unchanged.add(Number(found[0]))
  }
  return { type: 'known', done, replies, unchanged, proven }
}

/**
 * Why a server accepts no batch.
 *
 * - `moved`: it is not the master.
 * - `not-now`: it has too few replicas, or is busy with a script.
 * - `full`: it has reached `maxmemory` or cannot write to its disk, but may accept some commands on their own.
 * - `forbidden`: the user may not use the marker, or the server lacks a command for it.
 * - `broken`: any other reason, which waiting does not remove.
 */
type Obstacle = 'moved' | 'not-now' | 'full' | 'forbidden' | 'broken'

export const obstacleOf = (error: Error): Obstacle => {
  const { message } = causeOf(error)
  if (message.startsWith('ERR WAIT cannot be used with')) return 'moved'
  if (message.startsWith('BUSY ')) return 'not-now'
  // Redis 6.2 puts the place in a script before the message.
  if (/(?:^|: -)(?:OOM|MISCONF) /.test(message)) return 'full'
  return refusalOf(causeOf(error)) ?? (isDenied(causeOf(error)) ? 'forbidden' : 'broken')
}

export const isError = (reply: unknown): reply is Error => reply instanceof Error

/** Whether the same command would be accepted in another state of the server. */
export const isTemporary = (reply: unknown): reply is Error =>
  isError(reply) && !['forbidden', 'broken'].includes(obstacleOf(reply))

/** What has become of a batch. `results` are those of the application's commands. */
export type Outcome =
  /** Without `isMarked`, the marker has not been updated, so the next batch fails. */
  | { readonly type: 'executed'; readonly results: readonly unknown[]; readonly isMarked: boolean }
  /** Only the commands with a result have run, and the marker still has `link`. */
  | { readonly type: 'stopped'; readonly results: readonly unknown[]; readonly link: number }
  /** MULTI was refused, so the server has executed the commands one by one. */
  | { readonly type: 'unframed'; readonly results: readonly unknown[]; readonly multi: Error; readonly exec: unknown }
  /** The link is not the expected one, or a key that the application watches has changed. */
  | { readonly type: 'skipped' }
  /** Redis would not queue some commands, for reasons of their own. */
  | { readonly type: 'invalid'; readonly queued: readonly unknown[]; readonly exec: Error }
  /** A script could not run the commands. It may have been missing from the server's cache. */
  | { readonly type: 'unscripted'; readonly isMissing: boolean }
  | { readonly type: 'refused'; readonly error: Error }

/** Reads the replies to a transaction: those of its opening, one for each queued command, and that of EXEC. */
export const readOutcome = (replies: readonly unknown[]): Outcome => {
  const exec = replies.at(-1)
  if (Array.isArray(exec)) return { type: 'executed', results: exec.slice(1), isMarked: true }
  const [, , multi, update] = replies
  const queued = replies.slice(OPENING_REPLIES, -1)
  if (isError(multi)) return { type: 'unframed', results: queued, multi, exec }
  if (!isError(exec)) return { type: 'skipped' }
  const cause = causeOf(exec)
  const error = isError(update) ? update : cause !== exec ? cause : queued.find(isTemporary)
  return error ? { type: 'refused', error } : { type: 'invalid', queued, exec }
}
