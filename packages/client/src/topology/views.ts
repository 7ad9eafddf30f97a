import { type Address, sameAddress } from '../base/address.js'
import { type Claim, sameClaim } from '../sentinels/answer.js'
import type { Consequence, Observation, Statement, View } from './state.js'

type Views = ReadonlyMap<string, View>

const UNHEARD: View = { status: 'pending', statement: { type: 'nothing' } }

/** What each sentinel has said, after one more thing was heard. */
export const viewsAfter = (views: Views, observation: Observation, now: number, told: Consequence[]): Views => {
  switch (observation.type) {
    case 'members':
      return new Map(observation.sentinels.map((sentinel) => [sentinel, views.get(sentinel) ?? UNHEARD]))
    case 'answered':
      return changed(views, observation.sentinel, (view) => answered(view, observation.answer, now))
    case 'lost':
      return changed(views, observation.sentinel, ({ announced: _, ...view }) => ({ ...view, status: 'lost' }))
    case 'announced':
      // The event carries no epoch, and may come from a sentinel that could not resolve the new host name: it is a
      // reason to ask that sentinel, not yet something to believe.
      told.push({ type: 'ask', sentinel: observation.sentinel })
      return changed(views, observation.sentinel, (view) => ({
        ...view,
        announced: { address: observation.to, previousEpoch: epochOf(view) },
      }))
    case 'forgotten':
      told.push({ type: 'ask', sentinel: observation.sentinel })
      return changed(views, observation.sentinel, ({ announced: _, ...view }) => view)
    default:
      return views
  }
}

const changed = (views: Views, sentinel: string, change: (view: View) => View): Views => {
  const view = views.get(sentinel)
  return view === undefined ? views : new Map(views).set(sentinel, change(view))
}

const epochOf = ({ statement }: View): number => (statement.type === 'master' ? statement.claim.epoch : -1)

const answered = (view: View, answer: Claim | 'unknown-name', now: number): View => {
  if (answer === 'unknown-name') return { status: 'live', statement: { type: 'unknown-name' } }
  const { announced, dissentingSince, unfulfilled } = view
  // `+switch-master` is published before the address is changed, and the change fails where the new host name does not
  // resolve: such a sentinel answers the old address with the new epoch. Its event was right, its answer is not.
  const stale =
    announced !== undefined && answer.epoch > announced.previousEpoch && !sameAddress(answer.address, announced.address)
  const claim: Claim = stale ? { address: announced.address, epoch: answer.epoch } : answer
  return {
    status: 'live',
    statement: { type: 'master', claim, since: sinceOf(view.statement, claim, now), heardAt: now },
    dissentingSince,
    unfulfilled,
    ...(stale ? { announced } : {}),
  }
}

const sinceOf = (statement: Statement, claim: Claim, now: number): number =>
  statement.type === 'master' && sameClaim(statement.claim, claim) ? statement.since : now

/** A claim, and how many of the sentinels that are heard make it. */
export interface Support {
  readonly claim: Claim
  readonly votes: number
  /** Since when the first of its voters has said so. */
  readonly since: number
  /** When the voter that has been silent for longest said so last. */
  readonly heardAt: number
}

export const supports = (views: Iterable<View>): Support[] => {
  const found: Support[] = []
  for (const { status, statement } of views) {
    if (status !== 'live' || statement.type !== 'master') continue
    const index = found.findIndex((support) => sameClaim(support.claim, statement.claim))
    const known = found[index]
    if (known === undefined) {
      found.push({ claim: statement.claim, votes: 1, since: statement.since, heardAt: statement.heardAt })
    } else {
      found[index] = {
        claim: known.claim,
        votes: known.votes + 1,
        since: Math.min(known.since, statement.since),
        heardAt: Math.min(known.heardAt, statement.heardAt),
      }
    }
  }
  return found
}

/** More than half of the known sentinels, the unreachable ones counted. */
export const isMajority = (count: number, views: ReadonlyMap<string, View>): boolean => count * 2 > views.size

/** What a majority says, if there is one that agrees. */
export const agreedIn = (views: ReadonlyMap<string, View>): Support | undefined =>
  supports(views.values()).find(({ votes }) => isMajority(votes, views))

/** Whether a sentinel that is heard names this node as the master. */
export const namesAsMaster = ({ status, statement }: View, node: Address | undefined): boolean =>
  status === 'live' && statement.type === 'master' && sameAddress(statement.claim.address, node)
