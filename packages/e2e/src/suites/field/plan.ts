import { Random } from '../../base/random.js'

export const EVENT_NAMES = [
  'large-value',
  'failover',
  'coordinated-failover',
  'switchover',
  'crash',
  'freeze',
  'partition',
  'replica-crash',
  'dead-name',
  'dead-names',
  'silent-proxy',
  'reset',
  'outage',
] as const

export type EventName = (typeof EVENT_NAMES)[number]

/** The events that a server supports, by what its `--version` prints. Only Valkey 9 and later coordinate a failover. */
export const eventsFor = (version: string): readonly EventName[] => {
  const isCoordinated = Number(/^Valkey server v=(\d+)/.exec(version)?.[1]) >= 9
  return EVENT_NAMES.filter((name) => isCoordinated || name !== 'coordinated-failover')
}

/** The event of a round. Each pass has every event once, in an order that the seed decides. */
export const eventAt = (events: readonly EventName[], seed: number, round: number): EventName => {
  const random = new Random(seed + 1_000_003 * Math.floor(round / events.length))
  const shuffled = events.map((name) => ({ name, rank: random.next() })).sort((one, other) => one.rank - other.rank)
  return shuffled[round % events.length]?.name as EventName
}
