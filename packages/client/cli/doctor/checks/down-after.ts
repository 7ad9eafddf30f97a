import { formatAddress } from '#library/base/address.js'
import { numberIn } from '#library/server/info.js'
import { type Observation, watching } from '../../cluster/observation.js'
import { possibleMasters } from '../../cluster/standing.js'
import { duration, exactDuration } from '../../quantities.js'
import type { Case, Check } from '../check.js'

const SHORTEST_MS = 2000
const LONGEST_MS = 10_000

/** The down-after that doctor recommends, in milliseconds. The Kubernetes manifests use the same value. */
export const USUAL_MS = 2500

export const isUsual = (ms: number): boolean => ms >= SHORTEST_MS && ms <= LONGEST_MS

const COMMAND = 'redis-cli -h {host} -p {port} SENTINEL SET {name} down-after-milliseconds {enough}'

const slowestFork = (observation: Observation): { readonly at: string; readonly ms: number } =>
  possibleMasters(observation)
    .map((node) => ({ at: formatAddress(node), ms: (numberIn(node.word.info, 'latest_fork_usec') ?? 0) / 1000 }))
    .reduce((slowest, fork) => (fork.ms > slowest.ms ? fork : slowest), { at: '', ms: 0 })

/** All checks recommend the same value, so that the fix for one does not trigger another. */
const recommendedMs = (observation: Observation): number =>
  Math.max(USUAL_MS, Math.ceil((3 * slowestFork(observation).ms) / 500) * 500)

const where = (observation: Observation, isWrong: (ms: number) => boolean, detail = ''): Case[] =>
  watching(observation).flatMap(({ host, port, says }) => {
    const ms = numberIn(says.record, 'down-after-milliseconds')
    if (ms === undefined || !isWrong(ms)) return []
    const found = `down-after is ${exactDuration(ms)}${detail}.`
    return [{ host, port, found, values: { enough: recommendedMs(observation) } }]
  })

export const downAfterShort: Check = {
  code: 'down-after-short',
  trigger: `\`down-after-milliseconds\` is below ${SHORTEST_MS}.`,
  severity: 'warning',
  means: 'A brief stall can trigger a failover, and below 1.2 s one crash can cause several.',
  cure: 'Use 2.5 s on every sentinel, or more if a command, script or stall can block the master for 2 s:',
  command: COMMAND,
  find: (observation) => where(observation, (ms) => ms < SHORTEST_MS),
}

export const downAfterLong: Check = {
  code: 'down-after-long',
  trigger: `\`down-after-milliseconds\` is above ${LONGEST_MS}, and no slow fork calls for that.`,
  severity: 'warning',
  means: 'After a master crash, write downtime lasts at least this long.',
  cure: 'Use 2.5 s on every sentinel, or more if a command, script or stall can block the master for 2 s:',
  command: COMMAND,
  find: (observation) => where(observation, (ms) => ms > Math.max(LONGEST_MS, 2 * recommendedMs(observation))),
}

export const forkSlow: Check = {
  code: 'fork-slow',
  trigger: 'The last fork of the master or of a promotable replica took at least half of `down-after-milliseconds`.',
  severity: 'warning',
  means: 'A master does not reply while it forks, so a snapshot, an AOF rewrite or a resync can trigger a failover.',
  cure: 'Keep less data on each node, or allow three times the fork on every sentinel:',
  command: COMMAND,
  find: (observation) => {
    const fork = slowestFork(observation)
    return where(observation, (ms) => ms <= 2 * fork.ms, `, and the last fork of ${fork.at} took ${duration(fork.ms)}`)
  },
}
