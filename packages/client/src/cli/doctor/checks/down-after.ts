import { numberIn } from '../../../server/info.js'
import { type Observation, watching } from '../../cluster/observation.js'
import { exactDuration } from '../../quantities.js'
import type { Case, Check } from '../check.js'

const SHORTEST_MS = 2000
const LONGEST_MS = 10_000

/** The down-after that doctor recommends, in milliseconds. The Kubernetes manifests use the same value. */
export const USUAL_MS = 2500

export const isUsual = (ms: number): boolean => ms >= SHORTEST_MS && ms <= LONGEST_MS

const COMMAND = `redis-cli -h {host} -p {port} SENTINEL SET {name} down-after-milliseconds ${USUAL_MS}`

const where = (observation: Observation, isWrong: (ms: number) => boolean): Case[] =>
  watching(observation).flatMap(({ host, port, says }) => {
    const ms = numberIn(says.record, 'down-after-milliseconds')
    return ms !== undefined && isWrong(ms) ? [{ host, port, found: `down-after is ${exactDuration(ms)}.` }] : []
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
  trigger: `\`down-after-milliseconds\` is above ${LONGEST_MS}.`,
  severity: 'warning',
  means: 'After a master crash, write downtime lasts at least this long.',
  cure: 'Use 2.5 s on every sentinel, or more if a command, script or stall can block the master for 2 s:',
  command: COMMAND,
  find: (observation) => where(observation, (ms) => ms > LONGEST_MS),
}
