import type { Address } from '../base/address.js'
import type { Failover } from '../options/types.js'
import type { AsideReason } from '../sentinels/aside.js'
import type { Claim } from '../sentinels/claim.js'
import type { Role } from '../server/role.js'
import type { Belief, CandidateSeen } from './state.js'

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
export type Policy = Pick<Failover, 'fenceTimeoutMs' | 'promote' | 'confirmTimeoutMs'>
