import { type Address, sameAddress } from '#library/base/address.js'
import { numberIn } from '#library/server/info.js'
import { connectedReplicas } from '#library/server/replication.js'
import {
  answering,
  isHeldDown,
  type NodeSeen,
  type Observation,
  recordsOf,
  type SentinelSeen,
} from '../../cluster/observation.js'
import { isAnnouncedAsLoopback } from '../announced-addresses.js'
import type { Check } from '../check.js'
import { announce, announceSentinel } from './telling.js'

/** A running sentinel sends a hello every 2 s. An older one can be that of `recover`, which uses the name of a lost peer. */
const MAX_HELLO_AGE_MS = 5000

const isOnlineReplica = (observation: Observation, server: Address): boolean =>
  answering(observation)
    .flatMap(({ word }) => connectedReplicas(word.info))
    .some(({ address, isOnline }) => isOnline && sameAddress(address, server))

/** Where something accepts connections the address leads somewhere: a frozen server does, and says nothing. */
const isNobodyThere = ({ seen }: NodeSeen | SentinelSeen): boolean =>
  seen.type === 'unreached' && (seen.layer === 'name' || seen.layer === 'route')

/** Whether a server is alive though nobody reaches it: it is connected itself, or has been heard since it was lost. */
const announcesWrongly = (observation: Observation, server: NodeSeen | SentinelSeen): boolean =>
  isNobodyThere(server) &&
  isHeldDown(observation, server) &&
  (isOnlineReplica(observation, server) ||
    recordsOf(observation, server).some((record) => {
      const heardMsAgo = numberIn(record, 'last-hello-message')
      const lostMsAgo = numberIn(record, 's-down-time')
      return heardMsAgo !== undefined && lostMsAgo !== undefined && heardMsAgo < Math.min(lostMsAgo, MAX_HELLO_AGE_MS)
    }))

/** Whether its address is at fault, and neither the server nor the way to it. */
export const isMisnamed = (observation: Observation, server: NodeSeen | SentinelSeen): boolean =>
  isAnnouncedAsLoopback(observation, server) || announcesWrongly(observation, server)

const REAL = '-h ITS-REAL-HOST -p ITS-REAL-PORT'

export const wrongAddressAnnounced: Check = {
  code: 'wrong-address-announced',
  trigger: 'A server is unreachable at its announced address, yet replicates or sends hello messages.',
  severity: 'critical',
  means: 'Its peers treat the running server as down.',
  cure: 'Announce a reachable address, also in the configuration file:',
  command: announce(REAL, 'ITS-REAL-PORT'),
  commandFor: { sentinel: announceSentinel(REAL, 'ITS-REAL-PORT') },
  find: (observation) =>
    [...observation.nodes, ...observation.sentinels]
      .filter((server) => !isAnnouncedAsLoopback(observation, server) && announcesWrongly(observation, server))
      .map(({ host, port }) => ({
        host,
        port,
        found: 'The server is connected to its peers, but is unreachable at this address.',
      })),
}
