import { answering, type Observation } from '../../cluster/observation.js'
import { duration } from '../../quantities.js'
import type { Case, Check } from '../check.js'

export const tilt: Check = {
  code: 'sentinel-in-tilt',
  trigger: 'A sentinel reports `sentinel_tilt:1`.',
  severity: 'warning',
  means: 'After a clock jump or a stall, a sentinel takes no part in failovers for 30 s.',
  cure: 'If this recurs, check for overload and clock jumps:',
  command: 'redis-cli -h {host} -p {port} INFO sentinel',
  find: ({ sentinels }) =>
    sentinels.flatMap(({ host, port, seen }) =>
      seen.type === 'answered' && seen.info.sentinel_tilt === '1'
        ? [{ host, port, found: 'The sentinel is in TILT mode.' }]
        : [],
    ),
}

const MOST_APART_MS = 2000

const clocksOf = (observation: Observation) => [
  ...answering(observation).map(({ host, port, word }) => ({ host, port, ms: word.examined?.clockAheadMs })),
  ...observation.sentinels.map(({ host, port, seen }) => ({
    host,
    port,
    ms: seen.type === 'answered' ? seen.clockAheadMs : undefined,
  })),
]

export const clocksApart: Check = {
  code: 'clocks-apart',
  trigger: "A server's clock is more than 2 seconds from the median of all servers.",
  severity: 'warning',
  means: 'Key expiry shifts after a failover, and log timestamps do not line up.',
  cure: "Synchronize the clock with NTP (timedatectl set-ntp true). Show the server's time:",
  command: 'redis-cli -h {host} -p {port} TIME',
  // A sentinel has no TIME command. Its INFO has `server_time_usec`.
  commandFor: { sentinel: 'redis-cli -h {host} -p {port} INFO server' },
  find: (observation): readonly Case[] => {
    const clocks = clocksOf(observation).flatMap(({ ms, ...address }) => (ms === undefined ? [] : [{ ...address, ms }]))
    const sorted = clocks.map(({ ms }) => ms).sort((a, b) => a - b)
    const median = sorted[Math.floor(sorted.length / 2)] ?? 0
    return clocks.flatMap(({ host, port, ms }) => {
      const apart = ms - median
      if (Math.abs(apart) <= MOST_APART_MS) return []
      const direction = apart > 0 ? 'ahead of' : 'behind'
      return [{ host, port, found: `The clock is ${duration(Math.abs(apart))} ${direction} the other servers.` }]
    })
  },
}
