import { type Address, formatAddress, isLoopback, sameAddress } from '#library/base/address.js'
import { addressOf, type Observation, watching } from '../cluster/observation.js'

/**
 * The addresses that the sentinels give to clients and to each other, each once. The master's is last: from it they learn
 * the others, which have to be right by then.
 */
export const announced = (observation: Observation): Address[] => {
  const all = watching(observation).flatMap(({ says }) => [
    ...[...says.replicas, ...says.sentinels].map(addressOf),
    says.master,
  ])
  return [...new Map(all.map((address) => [formatAddress(address), address])).values()]
}

/** Whether there are several machines. */
export const isSpread = (observation: Observation): boolean => {
  const reached = observation.sentinels.filter(({ seen }) => seen.type === 'answered')
  return [...announced(observation), ...reached].some(({ host }) => !isLoopback(host))
}

/** What leads everybody to his own machine. */
export const announcedLoopback = (observation: Observation): Address[] =>
  isSpread(observation) ? announced(observation).filter(({ host }) => isLoopback(host)) : []

export const isAnnouncedAsLoopback = (observation: Observation, address: Address): boolean =>
  announcedLoopback(observation).some((one) => sameAddress(one, address))
