import type { Address } from '../base/address.js'
import type { Failover } from '../options/types.js'
import type { Claim } from '../sentinels/answer.js'
import type { AsideReason } from '../sentinels/aside.js'
import type { Role } from '../server/role.js'

/** What one sentinel said last about the master name, if it was heard at all. */
export type Statement =
  | { readonly type: 'nothing' }
  | { readonly type: 'unknown-name' }
  | {
      readonly type: 'master'
      readonly claim: Claim
      /** Since when this sentinel has said so without a break. */
      readonly since: number
      /** When it said so last. */
      readonly heardAt: number
    }

/**
 * One sentinel as this process sees it. `pending` has not answered yet, `live` has answered on its present connection,
 * `lost` is one whose connection failed; what it said before is kept, but no longer counts.
 */
export interface View {
  readonly status: 'pending' | 'live' | 'lost'
  readonly statement: Statement
  /** A new master that an event has named, and the epoch this sentinel had told before the event. */
  readonly announced?: { readonly address: Address; readonly previousEpoch: number } | undefined
  /** Since when it has held a newer configuration than the majority, without a break. */
  readonly dissentingSince?: number | undefined
  /** How many failovers it has announced one after the other that came to nothing. */
  readonly unfulfilled?: number | undefined
}

/**
 * What this process holds to be true, and since when. A provisional belief rests on the candidate's own word that it
 * is master: no sentinel has confirmed it, so it still has the epoch of the master before.
 */
export type Belief =
  | { readonly type: 'confirmed'; readonly claim: Claim; readonly since: number }
  | {
      readonly type: 'provisional'
      readonly claim: Claim
      readonly since: number
      readonly previous: Claim
      /** These sentinels selected it. The list is empty if all were reset before another sentinel announced it. */
      readonly leaders: readonly string[]
      /** Whether a sentinel has announced it: then it has the new epoch on disk, and will confirm it even after a crash. */
      readonly isRecorded: boolean
      /** When it is undone, unless it was confirmed. */
      readonly until: number
    }

/**
 * Whether the sentinels are busy replacing the master, and why: because they hold it to be down, or because somebody
 * has asked for it, in which case the master goes on answering.
 */
export type Phase =
  | { readonly type: 'steady' }
  | {
      readonly type: 'failing-over'
      readonly since: number
      readonly reason: 'master-down' | 'requested'
      /** When it is taken to have come to nothing. A leader that dies does not say that its failover is over. */
      readonly until: number
      /** The latest last. There are several where two sentinels lead a failover each, and one may come to nothing. */
      readonly choices: readonly Choice[]
    }

/** What the sentinel that leads a failover has chosen. The same candidate may be chosen again, by another failover. */
export interface Choice {
  readonly candidate: Address
  readonly leader: string
  readonly at: number
}

/** `sentinel` leads the failover: nobody else names a candidate. */
interface CandidateSeen {
  readonly type: 'candidate-seen'
  readonly candidate: Address
  readonly master: Address
  readonly sentinel: string
  /** What told it, if not the choice itself: that its promotion begins, or an answer while the failover is under way. */
  readonly by?: 'promotion' | 'answer'
}

/** A choice that was heard of before its master was believed to be one, and when. */
export interface Foretold {
  readonly choice: CandidateSeen
  readonly at: number
}

/** A promotion that was announced or seen, and that the sentinels have neither settled nor given up. */
export interface PendingPromotion {
  readonly candidate: Address
  /** The sentinels that may be leading it and have not said otherwise. */
  readonly leaders: readonly string[]
  /** The epoch of the master that it replaces. */
  readonly epoch: number
  readonly since: number
  /** Since when no sentinel that is heard has backed it. */
  readonly orphanedAt?: number | undefined
  /** When the candidate last answered as a master. */
  readonly masterAt?: number | undefined
  /** Whether the sentinels had marked the old master as down. */
  readonly wasMasterDown?: boolean
  /** Whether a sentinel has named the candidate as the master, in an event or a reply. */
  readonly wasAnnounced: boolean
  /** Defined once its last leader has dropped it, while the other sentinels may still report it. */
  readonly disputedUntil?: number | undefined
  /** Whether the client has already switched to the candidate before a confirmation. */
  readonly hasSwitchedEarly: boolean
}

/**
 * Whether writes have to wait. A fence ends at `until`, which is put off once where no sentinel was heard by then or one has
 * announced a new master. It does not end while a promotion is pending.
 */
export type Fence =
  | { readonly type: 'open' }
  | {
      readonly type: 'closed'
      readonly since: number
      readonly until: number
      /**
       * Shortly before the end every sentinel is asked for news: `asked`. Without an answer the end is `put-off`. A pending
       * promotion extends it too (`unsettled`), and then again and again (`overdue`), when waiting writes are rejected.
       */
      readonly stage: 'waiting' | 'asked' | 'put-off' | 'unsettled' | 'overdue'
    }

/** Whether a majority of the known sentinels is heard. `unknown` until the first discovery has ended. */
export type QuorumStatus = 'unknown' | 'held' | 'lost'

/** All that is known of one master name. Invariant: `views` has an entry for each known sentinel and no other. */
export interface TopologyState {
  readonly views: ReadonlyMap<string, View>
  readonly belief: Belief | undefined
  /** The master before that one. */
  readonly replaced: Address | undefined
  /** The last node that has proved itself to be promoted, until the sentinels name it. */
  readonly promoted: Address | undefined
  readonly phase: Phase
  /** The last choice that was about another master than the believed one: news of the past, or of the next failover. */
  readonly foretold: Foretold | undefined
  readonly pending: readonly PendingPromotion[]
  readonly fence: Fence
  readonly quorum: QuorumStatus
  /** Until then a first discovery waits for sentinels that have not answered. */
  readonly askingUntil: number
}

export const initialState = (now: number, askBudgetMs: number): TopologyState => ({
  views: new Map(),
  belief: undefined,
  replaced: undefined,
  promoted: undefined,
  phase: { type: 'steady' },
  foretold: undefined,
  pending: [],
  fence: { type: 'open' },
  quorum: 'unknown',
  askingUntil: now + askBudgetMs,
})

/** Something that was heard, or that came to pass, about one master name. */
export type Observation =
  | { readonly type: 'members'; readonly sentinels: readonly string[] }
  | {
      readonly type: 'answered'
      readonly sentinel: string
      readonly answer: Claim | 'unknown-name'
      /** The replica that this sentinel is promoting. */
      readonly candidate?: Address | undefined
    }
  | { readonly type: 'lost'; readonly sentinel: string }
  | { readonly type: 'announced'; readonly sentinel: string; readonly to: Address }
  | { readonly type: 'master-down' | 'master-back' | 'failover-started'; readonly master: Address }
  | { readonly type: 'failover-ended'; readonly master: Address; readonly sentinel: string }
  /** `SENTINEL RESET` or `REMOVE`: what this sentinel was about to do is not going to happen. */
  | { readonly type: 'forgotten'; readonly sentinel: string }
  | CandidateSeen
  /** The candidate itself says that it is master. */
  | { readonly type: 'candidate-promoted'; readonly candidate: Address }
  /** The candidate of a stalled failover has told its role. */
  | { readonly type: 'candidate-role'; readonly candidate: Address; readonly role: Role }
  /** A replica has become master, and no sentinel that is heard had announced it. */
  | { readonly type: 'replica-promoted'; readonly replica: Address }
  /** A node that was believed to be master says that it is not. */
  | { readonly type: 'master-denied'; readonly address: Address }
  | { readonly type: 'asking'; readonly until: number }
  | { readonly type: 'time-passed' }

/** What follows from an observation, for the shell to act on and to tell. */
export type Consequence =
  | { readonly type: 'ask'; readonly sentinel: string }
  | { readonly type: 'put-aside'; readonly sentinel: string; readonly reason: AsideReason }
  | { readonly type: 'discovered'; readonly claim: Claim }
  | {
      readonly type: 'switched'
      readonly from: Claim
      readonly to: Claim
      readonly standing: Belief['type']
      readonly failingOverSince: number | undefined
    }
  | { readonly type: 'confirmed'; readonly claim: Claim; readonly after: number }
  | { readonly type: 'rolled-back'; readonly from: Claim; readonly to: Claim }
  | { readonly type: 'failover-detected' }
  | { readonly type: 'candidate-selected'; readonly candidate: Address }
  | { readonly type: 'aborted' }
  | { readonly type: 'fenced' }
  | { readonly type: 'released'; readonly reason: 'switched' | 'aborted' | 'timeout'; readonly since: number }
  | { readonly type: 'quorum-lost' | 'quorum-restored'; readonly reachable: number; readonly known: number }

/** What the client was told to do in a failover. */
export type Policy = Pick<Failover, 'fence' | 'fenceTimeoutMs' | 'promote' | 'confirmTimeoutMs'>
