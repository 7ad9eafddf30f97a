import { type Address, sameAddress } from '../base/address.js'
import { isServerPort } from '../server/replication.js'
import { PutAside } from './aside.js'

/** An entry of SENTINEL SENTINELS or SENTINEL REPLICAS, with Redis' field names. */
export type SentinelRecord = Readonly<Record<string, string>>

/** Who is master, and since which configuration: Sentinel's `config-epoch` grows with every failover. */
export interface Claim {
  readonly address: Address
  readonly epoch: number
}

export const sameClaim = (a: Claim, b: Claim): boolean => a.epoch === b.epoch && sameAddress(a.address, b.address)

/** Another sentinel, as one sentinel lists it. */
export interface Listed {
  readonly address: Address
  readonly runId: string | undefined
}

export const sameListed = (a: readonly Listed[], b: readonly Listed[]): boolean =>
  a.length === b.length &&
  a.every(({ address, runId }, index) => runId === b[index]?.runId && sameAddress(address, b[index]?.address))

/** A replica, as reported by one sentinel. */
export interface Replica extends Address {
  /** `down` if Sentinel reports the replica as disconnected or down. For its replication link, see `record`. */
  readonly status: 'up' | 'down'
  /** The replication offset in bytes, as of Sentinel's last INFO call. */
  readonly offset: number
  /** `replica-priority`. A replica with priority 0 is never promoted. */
  readonly priority: number
  /** All fields that SENTINEL REPLICAS returned. */
  readonly record: SentinelRecord
}

/** Why a sentinel may replace its master. It can be `failing-over` although the master answers again. */
export type Doubt = 'down' | 'failing-over'

const doubtIn = (master: SentinelRecord): Doubt | undefined => {
  if (hasFlag(master, 's_down') || hasFlag(master, 'o_down')) return 'down'
  return hasFlag(master, 'failover_in_progress') ? 'failing-over' : undefined
}

/** A sentinel enters TILT mode if its timer, which also marks servers as down, has not run for this long. */
const TILT_TRIGGER_MS = 2000

/** A sentinel in TILT mode goes on monitoring, but does not mark a master as down, however long that has been silent. */
const isTilted = (master: SentinelRecord): boolean => {
  const sinceReply = hasFlag(master, 'disconnected') ? toNumber(master['last-ok-ping-reply']) : 0
  const silentMs = toNumber(master['last-ping-sent']) || sinceReply
  return doubtIn(master) === undefined && silentMs > toNumber(master['down-after-milliseconds']) + TILT_TRIGGER_MS
}

/** What one sentinel says about one master name. */
export type Answer =
  | { readonly type: 'unknown-name' }
  | {
      readonly type: 'master'
      readonly claim: Claim
      /** Whom this sentinel is about to promote in its place: told by the leader of a failover, while that is under way. */
      readonly candidate: Address | undefined
      readonly sentinels: readonly Listed[]
      /** For how long each of those has owed this sentinel a reply; `Infinity` if it is down or not connected. */
      readonly peerSilencesMs?: readonly number[]
      readonly replicas: readonly Replica[]
      /** The run id of the master, where this sentinel has spoken with it; it tells two nodes behind one address apart. */
      readonly masterRunId: string | undefined
      /** For how long this sentinel has seen that node as a master without a break, where it has. */
      readonly masterForMs?: number | undefined
      /** Whether this sentinel holds the master of its claim down, or has begun to replace it. */
      readonly doubt: Doubt | undefined
      /** Whether this sentinel should have marked the master as down, and is kept from it by TILT mode. */
      readonly isTilted?: boolean
      /** Whether this sentinel leads a coordinated failover, which Valkey has since version 9. */
      readonly isCoordinating?: boolean
      /** `down-after-milliseconds` as configured on this sentinel. */
      readonly downAfterMs: number
      /** How many sentinels must hold the master down before this one starts a failover. */
      readonly quorum: number
    }

/** The answer of a sentinel that knows the master name. */
export type MasterAnswer = Extract<Answer, { type: 'master' }>

/** To lead a failover, a sentinel needs its quorum, and a majority of those that it lists and itself. */
export const neededToLead = ({
  sentinels,
  quorum,
}: {
  readonly sentinels: { readonly length: number }
  readonly quorum: number
}): number => Math.max(quorum, Math.floor((sentinels.length + 1) / 2) + 1)

/** Maps an address that Sentinel tells to one that can be reached from here (ioredis' `natMap`). */
export type Translate = (address: Address) => Address

export const masterQuestion = (name: string): readonly [command: string, ...args: string[]] => [
  'SENTINEL',
  'GET-MASTER-ADDR-BY-NAME',
  name,
]

/** Reads the reply to {@link masterQuestion}. Throws unless it is an address. */
export const readMaster = (reply: Reply | undefined, translate: Translate): Address => {
  const [host, port] = asStrings(reply?.[1])
  return translate(toAddress(host, port))
}

/** A sentinel's last contact with a master that it neither suspects nor is replacing. */
export interface Ping {
  readonly master: Address
  /** The time since the master's last reply. */
  readonly silentMs: number
  /** If this many sentinels keep the master, the others are too few for a failover. Of three, that is a majority. */
  readonly enough: number
}

export const pingQuestion = (name: string): readonly [command: string, ...args: string[]] => [
  'SENTINEL',
  'MASTER',
  name,
]

/** Reads the reply to {@link pingQuestion}. Throws unless it describes a master. */
export const readPing = (reply: Reply | undefined, translate: Translate): Ping | undefined => {
  const record = asRecord(reply?.[1])
  if (doubtIn(record) || record['role-reported'] !== 'master') return undefined
  const others = toNumber(record['num-other-sentinels'])
  return {
    master: translate(toAddress(record.ip, record.port)),
    silentMs: Number(record['last-ok-ping-reply']),
    enough: others + 2 - neededToLead({ sentinels: { length: others }, quorum: toNumber(record.quorum) }),
  }
}

/** One request to a sentinel, all in one round trip. */
export const questions = (name: string): ReadonlyArray<readonly [command: string, ...args: string[]]> => [
  // The leader of a failover answers these two differently until the failover has ended: the first has the promoted
  // replica's address at once, the second has the new epoch (and still the old address). Together they are right.
  masterQuestion(name),
  ['SENTINEL', 'MASTER', name],
  ['SENTINEL', 'SENTINELS', name],
  ['SENTINEL', 'REPLICAS', name],
]

/** Sentinel itself is made for a handful of sentinels; replicas that are gone stay listed until SENTINEL RESET. */
const MOST_LISTED = { sentinels: 64, replicas: 1000 }

/** What came back for one command of several. */
export type Reply = readonly [error: Error | null, reply: unknown]

/** Reads the replies to {@link questions}. Throws the first error that is not about an unknown name, and {@link PutAside}. */
export const readAnswer = (replies: readonly Reply[], translate: Translate): Answer => {
  const [address, master, sentinels, replicas] = replies
  if (isUnknownName(address, master)) return { type: 'unknown-name' }
  for (const [error] of replies) if (error) throw error
  if (countOf(sentinels) > MOST_LISTED.sentinels || countOf(replicas) > MOST_LISTED.replicas)
    throw new PutAside('floods')
  const [host, port] = asStrings(address?.[1])
  const record = asRecord(master?.[1])
  const claim = { address: readMaster(address, translate), epoch: toNumber(record['config-epoch']) }
  const listed = asReplicaRecords(replicas?.[1]).map((replica) => readReplica(replica, translate))
  const peers = asRecords(sentinels?.[1]).filter(({ ip, port }) => ip !== undefined && port !== undefined)
  // The leader of a failover still has the old master's record here, and another address than in its first answer.
  const isOfClaim = record.ip === host && record.port === port
  return {
    type: 'master',
    claim,
    candidate: candidateOf(record, listed, claim.address),
    sentinels: peers.map(({ ip, port, runid }) => ({
      address: translate(toAddress(ip, port)),
      runId: runid || undefined,
    })),
    peerSilencesMs: peers.map((peer) => (isUnreachable(peer) ? Infinity : toNumber(peer['last-ping-sent']))),
    replicas: listed,
    masterForMs: isOfClaim && record['role-reported'] === 'master' ? toNumber(record['role-reported-time']) : undefined,
    masterRunId: (isOfClaim && record.runid) || undefined,
    doubt: isOfClaim ? doubtIn(record) : undefined,
    isTilted: isOfClaim && isTilted(record),
    isCoordinating: hasFlag(record, 'coordinated_failover'),
    downAfterMs: toNumber(record['down-after-milliseconds']),
    quorum: toNumber(record.quorum),
  }
}

/** Chosen, and not yet known to have been promoted: from then on the address that is told for the master is its own. */
const candidateOf = (master: SentinelRecord, replicas: readonly Replica[], address: Address): Address | undefined => {
  if (!hasFlag(master, 'failover_in_progress')) return undefined
  const chosen = replicas.find(({ record }) => hasFlag(record, 'promoted'))
  return chosen && !sameAddress(chosen, address) ? { host: chosen.host, port: chosen.port } : undefined
}

/** What Sentinel says of a server's state, like `s_down`. */
export const hasFlag = ({ flags = '' }: SentinelRecord, flag: string): boolean => flags.split(',').includes(flag)

const isUnreachable = ({ flags = '' }: SentinelRecord): boolean => /disconnected|s_down|o_down/.test(flags)

const countOf = (reply: Reply | undefined): number => (Array.isArray(reply?.[1]) ? reply[1].length : 0)

const isUnknownName = (address: Reply | undefined, master: Reply | undefined): boolean =>
  (address?.[0] === null && address[1] === null) || /no such master/i.test(master?.[0]?.message ?? '')

const readReplica = (record: SentinelRecord, translate: Translate): Replica => ({
  ...translate(toAddress(record.ip, record.port)),
  status: isUnreachable(record) ? 'down' : 'up',
  offset: toNumber(record['slave-repl-offset']),
  priority: toNumber(record['slave-priority']),
  record,
})

const toAddress = (host: string | undefined, port: string | undefined): Address => {
  if (!host) throw new Error(`a sentinel returned an address without a host (port ${port})`)
  return { host, port: toNumber(port) }
}

const toNumber = (text: string | undefined): number => {
  const number = Number(text)
  return Number.isFinite(number) ? number : 0
}

const asStrings = (reply: unknown): string[] => (Array.isArray(reply) ? reply.map(String) : [])

/** A flat list of names and values: Sentinel's answers under RESP2, and ioredis' `legacy` mapping of RESP3. */
export const asRecord = (reply: unknown): SentinelRecord => {
  const flat = asStrings(reply)
  const record: Record<string, string> = {}
  for (let i = 0; i + 1 < flat.length; i += 2) record[flat[i] as string] = flat[i + 1] as string
  return record
}

export const asRecords = (reply: unknown): SentinelRecord[] => (Array.isArray(reply) ? reply.map(asRecord) : [])

/** Reads the reply to SENTINEL REPLICAS. */
export const asReplicaRecords = (reply: unknown): SentinelRecord[] =>
  asRecords(reply).filter(({ port }) => isServerPort(port))

/** How many replicas a sentinel knows and leaves out of that reply, because they have `replica-announced no`. */
export const hiddenCountOf = (master: SentinelRecord, reply: unknown): number =>
  Math.max(0, toNumber(master['num-slaves']) - (Array.isArray(reply) ? reply.length : 0))
