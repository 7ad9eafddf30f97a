import { type Address, formatAddress } from '#library/base/address.js'
import { answering } from '../../cluster/observation.js'
import type { Case, Check } from '../check.js'

/** Those that share something with one before them. */
const repeated = <T extends Address>(
  servers: readonly T[],
  keyOf: (server: T) => string | undefined,
  found: (first: string) => string,
): Case[] => {
  const first = new Map<string, T>()
  return servers.flatMap((server) => {
    const key = keyOf(server)
    const other = key === undefined ? undefined : first.get(key)
    if (key !== undefined && other === undefined) first.set(key, server)
    return other ? [{ host: server.host, port: server.port, found: found(formatAddress(other)) }] : []
  })
}

export const oneNodeTwice: Check = {
  code: 'one-node-twice',
  trigger: 'Two addresses lead to data nodes with the same `run_id`.',
  severity: 'warning',
  means: 'The sentinels count a replica that does not exist.',
  cure: 'Reset the sentinels, 30 s apart, to remove the old address:',
  command: 'redis-cli -h {sentinel_host} -p {sentinel_port} SENTINEL RESET {pattern}',
  scope: 'every sentinel',
  find: (observation) =>
    repeated(
      answering(observation),
      ({ word }) => word.info.run_id,
      (first) => `This address leads to the same process as ${first}.`,
    ),
}

export const oneIdTwice: Check = {
  code: 'one-id-twice',
  trigger: 'Two sentinels return the same `SENTINEL MYID`.',
  severity: 'critical',
  means: 'Their peers count them as one, so a vote is missing.',
  cure: 'Stop the sentinel, delete the copied ID from sentinel.conf, and restart it:',
  command: "sed -i '/^sentinel myid/d' sentinel.conf",
  find: ({ sentinels }) =>
    repeated(
      sentinels,
      ({ seen }) => (seen.type === 'answered' ? seen.id : undefined),
      (first) => `This sentinel has the same ID as ${first}.`,
    ),
}
