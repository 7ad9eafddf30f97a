import { type Address, sameAddress } from '../../base/address.js'
import type { Fields } from '../../server/info.js'
import { type Observation, watching } from './observation.js'

export const addressOf = ({ ip = '', port }: Fields): Address => ({ host: ip, port: Number(port) })

/** What the sentinels have on record about one server, whatever it is. */
export const recordsOf = (observation: Observation, address: Address): Fields[] =>
  watching(observation)
    .flatMap(({ says }) => [says.record, ...says.replicas, ...says.sentinels])
    .filter((record) => sameAddress(addressOf(record), address))

/** Whether a sentinel has lost it, too: then it is not the way from here that is at fault. */
export const isHeldDown = (observation: Observation, address: Address): boolean =>
  recordsOf(observation, address).some(({ flags = '' }) => /s_down|o_down|disconnected/.test(flags))
