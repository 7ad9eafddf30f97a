// A model of core-election.sh, for the model of the hook. The functions have the names of the script's.
import { setTimeout as sleep } from 'node:timers/promises'
import type { ClusterNode } from '../cluster.js'
import { fields } from '../observe.js'

const MANDATE_MS = 2000

export type Vote = readonly [down: number, leader: string, epoch: number]

/** Epoch 0 casts no vote. */
export const voteQuery = ({ host, port }: ClusterNode, epoch = 0, candidate = 'none'): string =>
  `SENTINEL IS-MASTER-DOWN-BY-ADDR ${host} ${port} ${epoch} ${candidate}`

/** The variables of `read_view` that an election needs. */
export interface ElectionView {
  readonly readAt: number
  readonly master: ClusterNode
  readonly flags: string
  readonly id: string
  readonly majority: number
  /** This sentinel and its peers that are up, by ID. */
  readonly voters: ReadonlyMap<string, ClusterNode>
}

interface Candidate {
  readonly sentinel: ClusterNode
  readonly oldMaster: ClusterNode
  readonly masterName: string
  readView(): Promise<ElectionView | undefined>
  currentEpoch(): number
  ask<Replies extends unknown[]>(server: ClusterNode, ...commands: string[]): Promise<Replies | []>
}

interface Ballot {
  readonly id: string
  readonly leader: string
  readonly epoch: number
  /** `leads` includes `moved`. */
  readonly state: 'down' | 'tilted' | 'up' | 'leads'
  readonly quorum: number
}

const readBallots = async ({ ask, oldMaster, masterName }: Candidate, view: ElectionView): Promise<Ballot[]> => {
  const ballots = [...view.voters].map(async ([id, voter]): Promise<Ballot[]> => {
    const replies = await ask<[Vote, unknown]>(voter, voteQuery(oldMaster), `SENTINEL MASTER ${masterName}`)
    if (replies.length === 0) return []
    const [[isDown, leader, epoch], master] = replies
    const { port, flags = '', quorum, 'failover-state': step = 'wait_start' } = fields(master)
    const leads = Number(port) !== oldMaster.port || flags.includes('force_failover') || step !== 'wait_start'
    const opinion = isDown ? 'down' : flags.includes('s_down') ? 'tilted' : 'up'
    return [{ id, leader, epoch, state: leads ? 'leads' : opinion, quorum: Number(quorum) }]
  })
  return (await Promise.all(ballots)).flat().sort((a, b) => (a.id < b.id ? -1 : 1))
}

/** Whether this sentinel may stand. */
const judgeBallots = (ballots: readonly Ballot[], view: ElectionView, isSettled: boolean): boolean => {
  const own = ballots.find(({ id }) => id === view.id)
  return (
    own?.state === 'down' &&
    ballots.length >= view.majority &&
    ballots.filter(({ state }) => state !== 'up').length >= own.quorum &&
    ballots.every(
      ({ state, leader }) => state !== 'leads' && (leader === '*' || ballots.some(({ id }) => id === leader)),
    ) &&
    (isSettled || ballots.every((one) => one.leader === view.id || (one !== own && one.epoch <= own.epoch)))
  )
}

const collectVotes = async (
  candidate: Candidate,
  view: ElectionView,
  ballots: readonly Ballot[],
  currentEpoch: number,
): Promise<boolean> => {
  const next = Math.max(currentEpoch, ...ballots.map(({ epoch }) => epoch)) + 1
  const queries = [voteQuery(candidate.oldMaster), voteQuery(candidate.oldMaster, next, view.id)]
  for (const { id, leader, epoch } of ballots) {
    const votes = await candidate.ask<Vote[]>(view.voters.get(id) as ClusterNode, ...queries)
    if (votes.map((vote) => vote.slice(1)).join() !== [leader, epoch, view.id, next].join()) return false
  }
  return true
}

const hasMandate = async (candidate: Candidate, view: ElectionView): Promise<boolean> => {
  const ballots = await readBallots(candidate, view)
  return (
    ballots.length >= view.majority && ballots.every(({ leader, state }) => leader === view.id && state !== 'leads')
  )
}

export const retryElection = async (candidate: Candidate): Promise<void> => {
  let previous = { ballots: '', at: 0 }
  for (const deadline = performance.now() + 10_000; performance.now() < deadline; await sleep(1000)) {
    const view = await candidate.readView()
    if (!view) continue
    if (view.master !== candidate.oldMaster || !view.flags.includes('s_down')) return
    if (view.flags.includes('failover_in_progress')) return
    const currentEpoch = candidate.currentEpoch()
    const ballots = await readBallots(candidate, view)
    if (JSON.stringify(ballots) !== previous.ballots)
      previous = { ballots: JSON.stringify(ballots), at: performance.now() }
    if (!judgeBallots(ballots, view, view.readAt >= previous.at + MANDATE_MS + 1000)) continue
    if ((await collectVotes(candidate, view, ballots, currentEpoch)) && (await hasMandate(candidate, view))) {
      await candidate.ask(candidate.sentinel, `SENTINEL FAILOVER ${candidate.masterName}`)
      return
    }
    await sleep(MANDATE_MS)
  }
}
