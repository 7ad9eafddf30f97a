import { type Address, formatAddress, sameAddress } from '../base/address.js'
import { sleep } from '../base/sleep.js'
import { within } from '../base/within.js'
import type { Access } from '../connection/access.js'
import type { HistoryPoint } from '../server/replication.js'
import { AdminConnection } from './admin.js'
import { confirm } from './confirm.js'
import { clientsLeft, type Demoted, demote, dismissClients } from './demote.js'
import { overtaken, timedOut } from './errors.js'
import { askReplication } from './inspect.js'
import type { Prepared } from './prepare.js'
import type { PriorityChange } from './priorities.js'
import type { ProgressTeller, Switchover } from './progress.js'
import { type Promotion, promotion } from './promotion.js'
import { putBackPriorities } from './put-back.js'
import type { ReplicaReport } from './report.js'
import type { SwitchoverSentinels } from './sentinels.js'
import { nextStep } from './stalled.js'
import type { WritePause } from './write-pause.js'

/** A sentinel promotes 150 to 300 ms after it was asked. After this long the sentinels are asked what has happened. */
const OVERDUE_MS = 1000

const POLL_MS = 200

/** The leader aborts after its `failover-timeout`. This is how much longer its word is waited for. */
const ABORT_GRACE_MS = 5000

/** The confirmation gets at least this long, even past `timeoutMs`: the old master's clients are dismissed only after it. */
const CONFIRMATION_MS = 6000

/** A switchover for which a sentinel has been asked. */
export interface Accepted {
  readonly access: Access
  readonly sentinels: SwitchoverSentinels
  readonly teller: ProgressTeller
  readonly prepared: Prepared
  readonly pause: WritePause
  /** All that the master had when it was paused. */
  readonly held: HistoryPoint
  /** The priorities that have to be restored. */
  readonly changed: PriorityChange[]
  /** When `timeoutMs` is over, by the injected clock. */
  readonly deadline: number
}

/** Why a promotion is no longer waited for. `unknown`: the sentinels never said, or there is no pause left to keep. */
type NoPromotion = 'aborted' | 'replaced' | 'unknown'

/**
 * Takes a switchover from the request to a sentinel to its end. The request cannot be withdrawn, so the master stays
 * paused until it is demoted or no promotion can follow, even when the caller's time is over.
 */
export const complete = async (accepted: Accepted): Promise<Switchover> => {
  const { access, teller, prepared, pause, changed } = accepted
  const outcome = await awaitPromotion(accepted)
  if (typeof outcome === 'string') throw await withoutPromotion(outcome, accepted)
  const { replica: promoted, hasAll } = outcome
  teller.tell({ type: 'promoted', to: promoted.address })

  // A master that may have more than the new one is left to the sentinels, and stays paused until they name the new one.
  const sealed = hasAll && pause.isSealed
  const demoted = sealed ? await tryDemote(promoted, accepted) : undefined
  const released = demoted instanceof Error || demoted?.type !== 'released' ? undefined : demoted
  const releasedMs = released && pause.elapsedMs
  if (releasedMs !== undefined) teller.tell({ type: 'released', pausedMs: releasedMs })

  const named = await awaitConfirmation(promoted, accepted)
  const left = [...(released?.left ?? []), ...(await putBackPriorities(changed, access.settings, 'written'))]
  if (named instanceof Error) throw named
  if (released) await clientsLeft(pause, access.settings.clock)
  const isDismissed = await dismissClients(pause)
  if (demoted instanceof Error) throw demoted
  if (demoted?.type === 'writable' && isDismissed) await pause.end()
  if (!sameAddress(named, promoted.address)) throw overtaken(promoted.address, named)
  teller.tell({ type: 'confirmed' })
  const pausedMs = releasedMs ?? pause.elapsedMs
  return { from: prepared.master, to: promoted.address, pausedMs, tookMs: teller.elapsedMs, sealed, left }
}

const awaitPromotion = async (accepted: Accepted): Promise<Promotion | NoPromotion> => {
  const { access, prepared, held } = accepted
  const over = new AbortController()
  try {
    const replicas = [...prepared.replicas, ...prepared.hidden]
    return await Promise.race([
      promotion(replicas, held, access.settings, over.signal),
      supervise(accepted, over.signal),
    ])
  } finally {
    over.abort()
  }
}

/** Helps a stalled failover on, since writes wait until it ends. Resolves when no promotion is going to be seen. */
const supervise = async (accepted: Accepted, signal: AbortSignal): Promise<NoPromotion> => {
  const { access, sentinels, prepared, pause, deadline } = accepted
  const { clock } = access.settings
  const asked = [prepared.leader]
  let askedAt = clock.now()
  const limit = askedAt + prepared.failoverTimeoutMs + ABORT_GRACE_MS
  await sleep(clock, OVERDUE_MS, signal)
  while (clock.now() < (pause.isHeld ? Math.max(limit, deadline) : deadline)) {
    const statuses = await sentinels.failoverStatuses()
    signal.throwIfAborted()
    const step = nextStep({ master: prepared.master, asked, waitedMs: clock.now() - askedAt, statuses })
    if (step.type === 'aborted' || step.type === 'replaced') {
      // A promotion that has just happened is reported by the replica itself within this time.
      await sleep(clock, step.type === 'replaced' ? OVERDUE_MS : POLL_MS, signal)
      return step.type
    }
    // A step that fails is decided again in the next round.
    if (step.type === 'promote') await promote(step.replica, accepted, signal).catch(() => {})
    if (step.type === 'ask') {
      const hearing = { clock, ms: OVERDUE_MS, signal }
      await within(hearing, (late) => sentinels.hear(step.sentinel, prepared.changes, late)).catch(() => {})
      signal.throwIfAborted()
      await sentinels.begin(step.sentinel).catch(() => {})
      asked.push(step.sentinel)
      askedAt = clock.now()
    }
    await sleep(clock, POLL_MS, signal)
  }
  return 'unknown'
}

/** Promotes the leader's own choice, if it has all the data. The leader then sees a master there and goes on. */
const promote = async (replica: Address, { access, held }: Accepted, signal: AbortSignal): Promise<void> => {
  using connection = await AdminConnection.open(replica, access.settings)
  const { history, offset } = await askReplication(connection)
  signal.throwIfAborted()
  if (history === held.history && offset >= held.offset) await connection.ask('REPLICAOF', 'NO', 'ONE')
}

const withoutPromotion = async (why: NoPromotion, accepted: Accepted): Promise<Error> => {
  const { access, sentinels, teller, prepared, pause, changed } = accepted
  const { settings } = access
  if (why === 'replaced') {
    const limit = { clock: settings.clock, ms: CONFIRMATION_MS }
    await within(limit, (signal) => sentinels.successorOf(prepared.master, signal)).catch(() => {})
    await dismissClients(pause)
    await putBackPriorities(changed, settings, 'written')
    return timedOut(
      `the sentinels have replaced ${formatAddress(prepared.master)} with a node that could not be verified from here: its clients were disconnected, and the sentinels will demote it; check redis.topology`,
    )
  }
  await pause.end()
  teller.tell({ type: 'undone', left: await putBackPriorities(changed, settings, 'not-written') })
  return timedOut(
    why === 'aborted'
      ? 'the sentinels aborted the failover before a replica was promoted: the master accepts writes again and no ' +
          'data was lost'
      : 'no replica was promoted, and the sentinels have not confirmed that the failover is over: the master is no ' +
          'longer paused, and its writes will be lost if they still promote a replica; check redis.topology',
  )
}

const tryDemote = (promoted: ReplicaReport, { access, prepared, pause }: Accepted): Promise<Demoted | Error> =>
  demote({ pause, to: promoted.announced, config: prepared.config, clock: access.settings.clock }).catch(
    (cause: unknown) =>
      timedOut(
        `${formatAddress(promoted.address)} was promoted, but the old master ${formatAddress(prepared.master)} ` +
          `could not be demoted (${cause instanceof Error ? cause.message : cause}): stop it, because any writes ` +
          'that it accepts will be lost',
        cause,
      ),
  )

const awaitConfirmation = (promoted: ReplicaReport, accepted: Accepted): Promise<Address | Error> => {
  const { access, sentinels, prepared, changed, deadline } = accepted
  const { clock } = access.settings
  const change = (one: PriorityChange): void => void changed.push(one)
  return within({ clock, ms: Math.max(CONFIRMATION_MS, deadline - clock.now()) }, (signal) =>
    confirm({ access, sentinels, promoted, master: prepared.master, change }, signal),
  ).catch((cause: unknown) =>
    timedOut(
      `${formatAddress(promoted.address)} was promoted, but the sentinels did not confirm it in time: check ` +
        'switchmaster status',
      cause,
    ),
  )
}
