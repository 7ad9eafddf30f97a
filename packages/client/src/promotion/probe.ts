import { type Address, sameAddress } from '../base/address.js'
import { afterReading, type Pace } from '../base/clock.js'
import { sleep } from '../base/sleep.js'
import type { Replica } from '../sentinels/answer.js'
import { isSuccessor } from '../server/replication.js'
import type { Identity, Interview, Role } from '../server/role.js'

/** Somebody who can reach the data nodes, and may log on to them. */
export interface Prober {
  interview(address: Address, signal: AbortSignal): Promise<Interview>
}

/** Between two questions: short against the 50-100 ms of Sentinel's own timer, long enough to cost nothing. */
const ASK_EVERY_MS = 2
/** A candidate that does not answer within this is asked on another connection. */
const ANSWER_TIMEOUT_MS = 500

/** What is known of a candidate before it is promoted. */
export interface CandidateBefore {
  /** Under which run id it was a replica; `undefined` where nobody knows it as one. */
  readonly runId: string | undefined
  /**
   * The replication histories that it may go on from: the present master's, where that is known, and those that it was in as
   * a replica. One that was started anew has a history of its own until the master's data is there.
   */
  readonly histories: ReadonlySet<string | undefined>
}

/** A node that is asked whether it has been promoted, and since when there is a reason to. */
export interface Witness {
  readonly address: Address
  readonly since: number
}

/**
 * Asks a witness for its ROLE until it has been promoted, then calls `promoted` once. Redis ends a replica's ordinary
 * connections in the moment in which it becomes master: a lost connection is opened again at once.
 */
export class Probe {
  readonly #prober: () => Prober | undefined
  readonly #pace: Pace
  readonly #promoted: (candidate: Address) => void
  #candidate: Candidate | undefined
  #stop: () => void = () => {}

  constructor(prober: () => Prober | undefined, pace: Pace, promoted: (candidate: Address) => void) {
    this.#prober = prober
    this.#pace = pace
    this.#promoted = promoted
  }

  /** Asks this one from now on, and no other. `history`: the present master's, where that is known. */
  ask(witness: Witness | undefined, replicas: readonly Replica[], history: string | undefined): void {
    const runId = listedRunId(replicas.find((replica) => sameAddress(replica, witness?.address)))
    const asked = this.#candidate
    if (asked && asked.since === witness?.since && sameAddress(asked.address, witness.address)) {
      // Right after a failover a sentinel lists its replicas without run ids: a later list may be the first to have one.
      asked.before = { ...asked.before, runId: asked.before.runId ?? runId }
      return
    }
    this.stop()
    const prober = this.#prober()
    if (witness === undefined || prober === undefined) return
    const candidate = { ...witness, before: { runId, histories: new Set([history]) } }
    this.#candidate = candidate
    const stopped = new AbortController()
    this.#stop = () => stopped.abort()
    void run(candidate, prober, this.#pace, stopped.signal).then((isPromoted) => {
      if (isPromoted && !stopped.signal.aborted) this.#promoted(witness.address)
    })
  }

  stop(): void {
    this.#stop()
    this.#candidate = undefined
  }
}

interface Candidate extends Witness {
  /** What is known of it so far. */
  before: CandidateBefore
}

/** Whether the candidate was promoted; `false` when it was stopped, or is not to be asked. Never rejects. */
const run = async (candidate: Candidate, prober: Prober, pace: Pace, stopped: AbortSignal): Promise<boolean> => {
  while (!stopped.aborted) {
    const answer = await askOnOneConnection(candidate, prober, pace, stopped).catch(() => 'lost' as const)
    if (answer === 'promoted') return true
    if (answer === 'stranger' || answer === 'refused') return false
    if (answer === 'lost') await sleep(pace.clock, ASK_EVERY_MS, stopped).catch(() => {})
  }
  return false
}

const askOnOneConnection = async (
  candidate: Candidate,
  prober: Prober,
  { clock, withLatency }: Pace,
  stopped: AbortSignal,
): Promise<'promoted' | 'stranger' | 'refused' | 'ended'> => {
  const silent = new AbortController()
  const signal = AbortSignal.any([stopped, silent.signal])
  const within = async <T>(answer: Promise<T>): Promise<T> => {
    const stop = afterReading(clock, withLatency(ANSWER_TIMEOUT_MS), () => silent.abort(new Error('no reply')))
    return answer.finally(stop)
  }
  let interview: Interview | undefined
  let hasAnswered = false
  try {
    interview = await within(prober.interview(candidate.address, signal))
    for (;;) {
      const answer = await within(interview.askRoleAndIdentity(signal))
      if (answer.type === 'refused') return 'refused'
      const heard = hear(candidate.before, answer)
      if (typeof heard === 'string') return heard
      candidate.before = heard
      hasAnswered = true
      // Its role alone, for as long as that is the same: every process asks, and the candidate has other things to do.
      let role = answer.role
      while (role === answer.role) {
        await sleep(clock, ASK_EVERY_MS, signal)
        const again = await within(interview.askRole(signal))
        if (again.type === 'refused') return 'refused'
        role = again.role
      }
    }
  } catch (error) {
    if (hasAnswered) return 'ended'
    throw error
  } finally {
    interview?.end()
  }
}

/** Under which run id a sentinel has seen this replica as one; `undefined` if it was a master when it was asked last. */
const listedRunId = (replica: Replica | undefined): string | undefined =>
  replica?.record['role-reported'] === 'slave' ? replica.record.runid || undefined : undefined

/**
 * What follows from one more answer: the candidate has been promoted; or it is still to be, and more is known of it; or
 * it is a master of its own, and only the sentinels can say what is to become of it. Where the user may not call INFO, its
 * role has to do.
 *
 * A former master that nobody has demoted yet may be chosen, too, and so may a node that was started as a master with
 * old data, or none: each says "master" at once, and has not what the present master has.
 */
export const hear = (
  before: CandidateBefore,
  { role, runId, replication }: Identity & { readonly role: Role },
): 'promoted' | 'stranger' | CandidateBefore => {
  if (role !== 'master')
    return { runId: runId ?? 'untold', histories: new Set([...before.histories, replication?.history]) }
  if (before.runId === undefined) return 'stranger'
  if (replication === undefined) return 'promoted'
  const goesOn = [...before.histories].some((history) => isSuccessor(replication, history))
  return runId === before.runId && goesOn ? 'promoted' : 'stranger'
}
