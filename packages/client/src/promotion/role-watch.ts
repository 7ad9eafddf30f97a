import { type Address, formatAddress } from '../base/address.js'
import type { Pace } from '../base/clock.js'
import type { Random } from '../base/random.js'
import { reconnectDelay } from '../base/reconnect-delay.js'
import { sleep } from '../base/sleep.js'
import { type Limit, within } from '../base/within.js'
import type { Identity, Interview, Role } from '../server/role.js'
import type { Prober } from './probe.js'

/** How often the candidate of a stalled failover is asked for its role. */
const CANDIDATE_POLL_MS = 100
/** Sentinel ends a replica's connections when it promotes it; where it may not, this is how late the promotion is seen. */
const REPLICA_POLL_MS = 1000
/** A node that takes longer to connect or to reply is retried. */
const REPLY_TIMEOUT_MS = 1000

/** Runs one task for each node of a changing set. A task must not reject, and ends when its signal is aborted. */
export class NodeTasks {
  readonly #task: (node: Address, stopped: AbortSignal) => Promise<void>
  readonly #running = new Map<string, AbortController>()

  constructor(task: (node: Address, stopped: AbortSignal) => Promise<void>) {
    this.#task = task
  }

  /** Watches these nodes from now on, and no others. */
  watch(nodes: readonly Address[]): void {
    const wanted = new Map(nodes.map((node) => [formatAddress(node), node]))
    for (const [key, stop] of this.#running) {
      if (wanted.has(key)) continue
      this.#running.delete(key)
      stop.abort()
    }
    for (const [key, node] of wanted) {
      if (this.#running.has(key)) continue
      const stop = new AbortController()
      this.#running.set(key, stop)
      void this.#task(node, stop.signal)
    }
  }
}

/** Keeps reporting the roles of the candidates of a stalled failover. A node that does not reply is retried. */
export const watchRoles = (
  prober: () => Prober | undefined,
  pace: Pace,
  report: (node: Address, role: Role) => void,
): NodeTasks =>
  new NodeTasks(async (node, stopped) => {
    const { clock } = pace
    const limit = replyLimit(pace, stopped)
    const pollOnOneConnection = async (): Promise<void> => {
      const interview = await connect(prober(), node, limit)
      try {
        for (;;) {
          const answer = await within(limit, (signal) => interview.askRole(signal))
          if (answer.type === 'refused' || stopped.aborted) return
          report(node, answer.role)
          await sleep(clock, CANDIDATE_POLL_MS, stopped)
        }
      } finally {
        interview.end()
      }
    }
    while (!stopped.aborted) {
      await pollOnOneConnection().catch(() => {})
      await sleep(clock, CANDIDATE_POLL_MS, stopped).catch(() => {})
    }
  })

/**
 * Detects unannounced promotions. Only the sentinel that leads a failover says whom it promotes, and the
 * others learn of it a second later: where one is not heard, that second's writes would go to the old master.
 *
 * Sentinel promotes a replica in one transaction with CLIENT KILL, so an idle connection to each replica tells within
 * milliseconds. That costs one small question a second and replica.
 */
export const watchPromotions = (
  prober: () => Prober | undefined,
  pace: Pace & { readonly random: Random },
  promoted: (replica: Address) => void,
): NodeTasks =>
  new NodeTasks(async (replica, stopped) => {
    const { clock, random } = pace
    let before: (Pick<Identity, 'runId'> & { readonly role: Role }) | undefined
    let failures = 0
    let repliedAt: number | undefined
    const pollOnOneConnection = async (): Promise<void> => {
      const interview = await connect(prober(), replica, replyLimit(pace, stopped))
      const ended = new AbortController()
      interview.whenEnded(() => ended.abort())
      const signal = AbortSignal.any([stopped, ended.signal])
      try {
        for (;;) {
          const now = await within(replyLimit(pace, signal), (limited) => interview.askRoleAndIdentity(limited))
          if (now.type === 'refused') return
          // A node that is a master from the start may be a former one that has not been demoted yet, and a node with
          // another run id has restarted.
          const isPromoted = before?.role === 'slave' && now.role === 'master' && before.runId === now.runId
          before = now
          repliedAt ??= clock.now()
          failures = Math.min(failures, 1)
          if (isPromoted && !stopped.aborted) promoted(replica)
          await sleep(clock, REPLICA_POLL_MS, signal)
        }
      } finally {
        interview.end()
      }
    }
    while (!stopped.aborted) {
      repliedAt = undefined
      await pollOnOneConnection().catch(() => {})
      if (clock.now() - (repliedAt ?? Number.POSITIVE_INFINITY) > REPLICA_POLL_MS) failures = 0
      // A connection that has lasted may have ended because of a promotion: the next one is opened at once.
      if (failures++ > 0) await sleep(clock, reconnectDelay('candidate', failures, random()), stopped).catch(() => {})
    }
  })

const replyLimit = ({ clock, withLatency }: Pace, signal: AbortSignal): Limit => ({
  clock,
  ms: withLatency(REPLY_TIMEOUT_MS),
  late: new Error('no reply'),
  signal,
})

const connect = (prober: Prober | undefined, node: Address, limit: Limit): Promise<Interview> => {
  if (prober === undefined) throw new Error('no client is left')
  return within(limit, (signal) => prober.interview(node, signal))
}
