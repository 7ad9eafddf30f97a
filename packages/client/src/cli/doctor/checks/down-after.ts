import { numberIn } from '../../cluster/fields.js'
import { type Observation, watching } from '../../cluster/observation.js'
import { duration } from '../../duration.js'
import type { Case, Check } from '../check.js'

const SHORTEST_MS = 1000
const LONGEST_MS = 60_000

/** How long a master may be silent, in milliseconds, where nobody has a reason for something else. */
export const USUAL_MS = 5000

export const isUsual = (ms: number): boolean => ms >= SHORTEST_MS && ms <= LONGEST_MS

const COMMAND = `redis-cli -h {host} -p {port} SENTINEL SET {name} down-after-milliseconds ${USUAL_MS}`

const where = (observation: Observation, isWrong: (ms: number) => boolean): Case[] =>
  watching(observation).flatMap(({ host, port, says }) => {
    const ms = numberIn(says.record, 'down-after-milliseconds')
    return ms !== undefined && isWrong(ms) ? [{ host, port, found: `Its down-after is ${duration(ms)}.` }] : []
  })

export const downAfterShort: Check = {
  code: 'down-after-short',
  trigger: '`down-after-milliseconds` is below 1000.',
  severity: 'warning',
  means:
    'A sentinel sends a PING and waits a second for a new connection: a short pause of the master is taken for its end, and one crash can make several failovers.',
  cure: 'Give it a few seconds, on every sentinel:',
  command: COMMAND,
  find: (observation) => where(observation, (ms) => ms < SHORTEST_MS),
}

export const downAfterLong: Check = {
  code: 'down-after-long',
  trigger: '`down-after-milliseconds` is above 60000.',
  severity: 'warning',
  means: 'When the master fails, nothing can be written for that long, and then for some seconds more.',
  cure: 'A few seconds are enough, on every sentinel:',
  command: COMMAND,
  find: (observation) => where(observation, (ms) => ms > LONGEST_MS),
}
