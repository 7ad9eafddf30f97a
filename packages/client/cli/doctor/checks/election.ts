import { formatAddress, sameAddress } from '#library/base/address.js'
import { addressOf, type Observation, repliesWithErrors, watching } from '../../cluster/observation.js'
import type { Case, Check } from '../check.js'

const denials = ({ sentinels }: Observation): Case[] =>
  sentinels.flatMap(({ host, port, seen }) =>
    (seen.type === 'answered' ? (seen.peerUsers ?? []) : [])
      .filter(({ denied }) => denied.length > 0)
      .map(({ user, denied }) => ({
        host,
        port,
        found: `The other sentinels connect as the user '${user}', which may not call ${denied.join(', ')}.`,
        values: { peer_user: user },
      })),
  )

export const electionDenied: Check = {
  code: 'sentinel-election-denied',
  severity: 'critical',
  trigger: "A sentinel's ACL denies `PING` or `SENTINEL IS-MASTER-DOWN-BY-ADDR` to its peers' user.",
  means: 'This sentinel cannot vote. Without enough votes, only a manual failover works.',
  cure: 'Grant the permissions, also in the ACL file or sentinel.conf:',
  command:
    'redis-cli -h {host} -p {port} ACL SETUSER {peer_user} "&*" +ping +publish "+client|setname" "+sentinel|is-master-down-by-addr"',
  find: denials,
}

export const peerAuthFails: Check = {
  code: 'sentinel-peer-auth-fails',
  severity: 'critical',
  trigger: 'A sentinel gets error replies to `PING` from a peer that `doctor` can query.',
  means: 'The sentinel cannot authenticate to collect votes, which can prevent automatic failover.',
  cure: 'Set credentials that its peers accept, with election permissions:',
  command:
    'redis-cli -h {host} -p {port} SENTINEL CONFIG SET sentinel-user {user} && redis-cli -h {host} -p {port} SENTINEL CONFIG SET sentinel-pass {sentinel_password}',
  find: (observation) => {
    const explained = denials(observation)
    const accepting = watching(observation).filter((peer) => !explained.some((one) => sameAddress(one, peer)))
    return watching(observation).flatMap(({ host, port, says }) => {
      const refusing = says.sentinels
        .filter(repliesWithErrors)
        .map(addressOf)
        .filter((peer) => accepting.some((one) => sameAddress(one, peer)))
      if (refusing.length === 0) return []
      return [{ host, port, found: `This sentinel's PING is rejected by ${refusing.map(formatAddress).join(', ')}.` }]
    })
  },
}
