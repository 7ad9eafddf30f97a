import { numberIn } from '#library/server/info.js'
import { watching } from '../../cluster/observation.js'
import { apart, hasMajority, majorityOf, standingOf } from '../../cluster/standing.js'
import type { Check } from '../check.js'

export const majorityMissing: Check = {
  code: 'majority-missing',
  trigger: 'Fewer than a majority of the known sentinels reply, or can reach each other.',
  severity: 'critical',
  means: 'Automatic failover is impossible.',
  cure: "Start or reconnect the missing sentinels. List this sentinel's peers:",
  command: 'redis-cli -h {host} -p {port} SENTINEL SENTINELS {name}',
  find: (observation) => {
    const standing = standingOf(observation)
    const [asked] = watching(observation)
    if (asked === undefined || hasMajority(standing)) return []
    const { host, port } = asked
    return [
      { host, port, found: `${standing.reachable} of ${standing.known} sentinels are reachable${apart(standing)}.` },
    ]
  },
}

export const quorumTooHigh: Check = {
  code: 'quorum-too-high',
  trigger: "A sentinel's quorum exceeds the number of sentinels that can vote.",
  severity: 'critical',
  means: 'Automatic failover is impossible.',
  cure: 'Start the missing sentinels, or set the quorum to a majority on every sentinel:',
  command: 'redis-cli -h {host} -p {port} SENTINEL SET {name} quorum {majority}',
  find: (observation) => {
    const standing = standingOf(observation)
    const { reachable, known, voting } = standing
    // Without a majority the quorum is not what is missing, unless there have never been so many.
    const enough = hasMajority(standing) ? voting : known
    const values = { majority: majorityOf(known) }
    return watching(observation).flatMap(({ host, port, says }) => {
      const quorum = numberIn(says.record, 'quorum') ?? 0
      if (quorum <= enough) return []
      return [
        {
          host,
          port,
          found: `The quorum is ${quorum}, and ${reachable} of ${known} sentinels are reachable${apart(standing)}.`,
          values,
        },
      ]
    })
  },
}
