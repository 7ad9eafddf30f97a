import { type Address, formatAddress } from '../../../../src/base/address.js'
import type { SentinelEvent } from '../../../../src/sentinels/events.js'

/** An event without the name of its master, and without its channel. */
export type Told = SentinelEvent extends infer E
  ? E extends SentinelEvent
    ? Omit<E, 'name' | 'channel'>
    : never
  : never

const words = ({ host, port }: Address): string => `${host} ${port}`

const ofReplica = (replica: Address, name: string, master: Address): string =>
  `slave ${formatAddress(replica)} ${words(replica)} @ ${name} ${words(master)}`

/** What Sentinel publishes to say this: the opposite of `parseEvent`. */
export const payloadOf = (told: Told, name: string): string => {
  switch (told.type) {
    case 'switch-master':
      return `${name} ${words(told.from)} ${words(told.to)}`
    case 'promoted':
      return ofReplica(told.to, name, told.from)
    case 'selected':
    case 'promoting':
      return ofReplica(told.candidate, name, told.master)
    case 'master-down':
    case 'master-back':
    case 'failover-started':
    case 'failover-ended':
    case 'forgotten':
      return `master ${name} ${words(told.master)}`
    case 'sentinel-back':
      return `sentinel ${formatAddress(told.sentinel)} ${words(told.sentinel)} @ ${name} ${words(told.sentinel)}`
    case 'changed':
      return `master ${name}`
    default:
      return told satisfies never
  }
}
