import { type Address, sameAddress } from '#library/base/address.js'
import { numberIn } from '#library/server/info.js'
import { answering, type Observation, watching } from '../../cluster/observation.js'
import { majorityOf, standingOf } from '../../cluster/standing.js'
import type { Values } from '../command.js'
import { isUsual, USUAL_MS } from './down-after.js'

/**
 * Lets a sentinel watch a master, with the settings that it cannot do without: MONITOR begins with Redis' own. Redis 6.2
 * authenticates only when RESET has made it reconnect.
 */
export const watchMaster = (sentinel: string, master: string): string =>
  `redis-cli ${sentinel} SENTINEL MONITOR {name} ${master} {quorum} && redis-cli ${sentinel} SENTINEL SET {name} down-after-milliseconds {down_after} {failover} {auth} && redis-cli ${sentinel} SENTINEL RESET {pattern}`

/** The credentials for the data nodes, which MONITOR does not keep; none if the nodes need none. */
const authSettings = (observation: Observation): Values[string] => {
  const nodes = answering(observation).flatMap(({ word }) => word.examined ?? [])
  const user = nodes.find(({ sentinelUser }) => sentinelUser)?.sentinelUser ?? 'default'
  const password = ['auth-pass', { passwordOf: user, on: 'node' }] as const
  if (user !== 'default') return ['auth-user', user, ...password]
  return nodes.some(({ config }) => config.masterauth && !config.masteruser) ? password : []
}

/** MONITOR also resets these two settings, so they are copied from a sentinel that reports the right master, if there is one. */
const failoverSettings = (observation: Observation, master: Address | undefined): Values[string] => {
  const model = watching(observation).find(({ says }) => sameAddress(says.master, master))
  return ['failover-timeout', 'parallel-syncs'].flatMap((name) => {
    const value = model && numberIn(model.says.record, name)
    return value === undefined ? [] : [name, value]
  })
}

/** The settings that go into it: those of the first sentinel that has them right, so that no mistake is handed on. */
export const watchSettings = (observation: Observation): Values => {
  const { known, master } = standingOf(observation)
  const all = (name: string): number[] => watching(observation).flatMap(({ says }) => numberIn(says.record, name) ?? [])
  return {
    quorum: all('quorum').find((quorum) => quorum <= known) ?? majorityOf(known),
    down_after: all('down-after-milliseconds').find(isUsual) ?? USUAL_MS,
    failover: failoverSettings(observation, master),
    auth: authSettings(observation),
  }
}

/** Makes a node announce another address. It does so when it connects to the master, so that connection is closed. */
export const announce = (server: string, port: string): string =>
  [
    'CONFIG SET replica-announce-ip ITS-REAL-HOST',
    `CONFIG SET replica-announce-port ${port}`,
    'CLIENT KILL TYPE master',
  ]
    .map((command) => `redis-cli ${server} ${command}`)
    .join(' && ')

/** The same for a sentinel, which announces itself every two seconds. */
export const announceSentinel = (server: string, port: string): string =>
  `redis-cli ${server} SENTINEL CONFIG SET announce-ip ITS-REAL-HOST && redis-cli ${server} SENTINEL CONFIG SET announce-port ${port}`
