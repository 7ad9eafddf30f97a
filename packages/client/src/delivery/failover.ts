import type { Failover } from '../options/types.js'

/** What one client sees of a failover. */
export interface GateInput {
  /** Whether the sentinels are replacing the master. `overdue`: for longer than a write may wait. */
  readonly fence: 'open' | 'closed' | 'overdue'
  /** Whether a majority of them is heard. */
  readonly quorum: 'held' | 'lost'
  /** Whether this client may still write to the master. A waived lease is valid, unless its writes are durable. */
  readonly lease: 'valid' | 'expired'
  /** Where the connection leads. One that the program wants replaced is `unwanted`, and merely answers what it was sent. */
  readonly connection: 'none' | 'right' | 'wrong' | 'unwanted'
  /** What writes wait for besides: a lost transaction, refused writes, this process's subscribers, or commands that may stall. */
  readonly unfinished: 'nothing' | 'transaction' | 'refused' | 'subscribers' | 'suspects'
}

/** What becomes of the writes that are issued now. */
export type GateState =
  | { readonly type: 'open' }
  /** Waiting for the end of a failover, which the topology bounds. */
  | { readonly type: 'fenced' }
  /** The same past the writes' limit. Those that are held at `until` are given up, and later ones wait in turn. */
  | { readonly type: 'overdue'; readonly until: number; readonly isConnected: boolean }
  /** Waiting until the connection is through with what it has been sent, which whoever leaves it bounds. */
  | { readonly type: 'leaving' }
  /** Waiting for the decision on withheld replies, which has its own limit. Without a connection, the time to move runs meanwhile. */
  | { readonly type: 'refused'; readonly movingUntil?: number }
  /** The connection was lost in the middle of a transaction: what belongs to it must not be executed. */
  | { readonly type: 'broken' }
  /** Commands that may have stalled the last master wait until this one is confirmed, and then leave one at a time. */
  | { readonly type: 'quarantine' }
  /** Waiting for the write lease, which has its own limit. */
  | { readonly type: 'unleased' }
  /** Cut off from the majority. */
  | { readonly type: 'isolated'; readonly until: number }
  /** Cut off for too long: nothing waits any more. */
  | { readonly type: 'refusing' }
  /** There is a new master, and the connection to it is not ready yet. */
  | { readonly type: 'moving'; readonly until: number }

export type Event =
  /** Something has changed: in the topology, on the connection, or in what this client waits for. */
  | { readonly type: 'changed'; readonly input: GateInput }
  /** The connection has just become ready, and is about to send what waited for it. */
  | { readonly type: 'ready'; readonly input: GateInput }
  /** `until` has come. */
  | { readonly type: 'time-passed' }

export interface Decision {
  readonly state: GateState
  /** What becomes of the writes that wait: they go on doing so, leave on the connection that there is, or are rejected. */
  readonly held: 'wait' | 'leave' | 'reject'
}

const wait = (state: GateState): Decision => ({ state, held: 'wait' })
const OPEN: GateState = { type: 'open' }

/** One client's way through a failover: the only place that decides whether its writes wait. */
export const decide = (before: GateState, event: Event, now: number, policy: Failover): Decision => {
  switch (event.type) {
    case 'changed':
    case 'ready': {
      const { input } = event
      const reason = reasonToWait(input, policy)
      if (reason === 'fenced' && input.fence === 'overdue') {
        const isConnected = input.connection !== 'none'
        if (before.type === 'overdue') return wait({ ...before, isConnected })
        const decision = expired(isConnected, now, policy)
        return event.type === 'ready' ? wait(decision.state) : decision
      }
      if (reason === 'refused' && input.connection === 'none')
        return wait({ type: reason, movingUntil: movingUntil(before, now, policy) })
      if (reason) return wait(entered(before, reason, now, policy))
      if (before.type === 'open') return wait(before)
      const isRight = input.connection === 'right'
      // What waits is sent behind the rest, by whoever has told that the connection is ready.
      if (event.type === 'ready') return wait(isRight ? OPEN : before)
      if (isRight) return { state: OPEN, held: 'leave' }
      return wait(before.type === 'moving' ? before : { type: 'moving', until: movingUntil(before, now, policy) })
    }
    case 'time-passed':
      if (before.type === 'overdue') return expired(before.isConnected, now, policy)
      if (before.type === 'isolated') return { state: { type: 'refusing' }, held: 'reject' }
      return before.type === 'moving' ? { state: OPEN, held: 'leave' } : wait(before)
    default:
      return event satisfies never
  }
}

/** Without a connection the writes wait in the offline queue, under its limits. The next connection holds them again. */
const expired = (isConnected: boolean, now: number, { fenceTimeoutMs }: Failover): Decision => ({
  state: { type: 'overdue', until: now + fenceTimeoutMs, isConnected },
  held: isConnected ? 'reject' : 'leave',
})

const movingUntil = (before: GateState, now: number, { fenceTimeoutMs }: Failover): number => {
  if (before.type === 'moving') return before.until
  const until = before.type === 'refused' ? before.movingUntil : undefined
  return until !== undefined && until > now ? until : now + fenceTimeoutMs
}

type Reason = Exclude<GateState['type'], 'open' | 'refusing' | 'overdue'>

const reasonToWait = (input: GateInput, { fence, isolation }: Failover): Reason | undefined => {
  if (input.connection === 'unwanted') return 'leaving'
  if (fence !== 'off' && input.fence !== 'open') return 'fenced'
  // Without a connection, writes wait in the offline queue, under its limits.
  const lease = input.connection === 'right' ? input.lease : 'valid'
  if (isolation === 'fence' && (input.quorum === 'lost' || lease === 'expired')) return 'isolated'
  if (input.unfinished === 'transaction') return 'broken'
  if (input.connection === 'wrong' || input.unfinished === 'subscribers') return 'moving'
  if (lease !== 'valid') return 'unleased'
  if (input.unfinished === 'suspects' && input.connection === 'right') return 'quarantine'
  return input.unfinished === 'refused' ? 'refused' : undefined
}

const entered = (before: GateState, reason: Reason, now: number, { fenceTimeoutMs }: Failover): GateState => {
  if (before.type === reason || (before.type === 'refusing' && reason === 'isolated')) return before
  return reason === 'isolated' || reason === 'moving' ? { type: reason, until: now + fenceTimeoutMs } : { type: reason }
}
