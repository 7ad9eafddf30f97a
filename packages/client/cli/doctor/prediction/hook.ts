import { sameAddress } from '#library/base/address.js'
import { numberIn } from '#library/server/info.js'
import type { Observation } from '../../cluster/observation.js'
import { majorityOf } from '../../cluster/standing.js'
import { hasFailoverHook, hasHookLine } from '../hook.js'
import { TIE_RULES } from '../permissions.js'
import type { Contender } from './election.js'

/** How long a sentinel waits for votes, unless `failover-timeout` is shorter. */
const ELECTION_TIMEOUT_MS = { usual: 10_000, withListener: 2000 }
/** Sentinel adds a random delay of up to this. */
const DESYNC_MS = 1000

const deniedRules = ({ deniedToHook = [] }: Observation): string[] => deniedToHook.flatMap(({ rules }) => rules)

const hasWorkingHook = ({ says }: Contender, observation: Observation): boolean =>
  hasFailoverHook(says) === true && deniedRules(observation).every((rule) => Object.values(TIE_RULES).includes(rule))

/** The leader's hook repoints the replicas at once if it may announce the promotion, which takes a majority of two or more. */
export const repointsAtOnce = (
  leader: Contender,
  remaining: readonly Contender[],
  observation: Observation,
): boolean => {
  const { record, sentinels } = leader.says
  const hasOwnScript = record['client-reconfig-script'] || (record['notification-script'] && !hasHookLine(record))
  const hasMajority = remaining.length >= Math.max(2, majorityOf(sentinels.length + 1))
  return hasWorkingHook(leader, observation) && !hasOwnScript && hasMajority
}

/** How long after a tie this sentinel, or its hook, repeats the election. */
export const retryDelayOf = (contender: Contender, observation: Observation): number => {
  const timeoutMs = numberIn(contender.says.record, 'failover-timeout') ?? 0
  const denied = deniedRules(observation)
  if (!hasWorkingHook(contender, observation) || denied.includes(TIE_RULES.repeat)) return 2 * timeoutMs
  const seen = observation.sentinels.find((sentinel) => sameAddress(sentinel, contender))?.seen
  const lacksDebug = seen?.type === 'answered' && seen.info.redis_version?.startsWith('6.')
  const isShortened = contender.says.hasListener && !lacksDebug && !denied.includes(TIE_RULES.shorten)
  return Math.min(timeoutMs, ELECTION_TIMEOUT_MS[isShortened ? 'withListener' : 'usual']) + DESYNC_MS
}
