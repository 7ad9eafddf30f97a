import { isIP } from 'node:net'
import { isLoopback } from '#library/base/address.js'
import { answering } from '../../cluster/observation.js'
import { announced, announcedLoopback, isSpread } from '../announced-addresses.js'
import type { Check } from '../check.js'
import { announce, announceSentinel, watchMaster, watchSettings } from './telling.js'

/** The master does not say what it is called: the sentinels are told. */
const rename = (server: string): Pick<Check, 'command' | 'commandFor' | 'scope'> => ({
  command: announce(server, '{port}'),
  scope: 'every sentinel',
  commandFor: {
    master: `redis-cli -h {sentinel_host} -p {sentinel_port} SENTINEL REMOVE {name} && ${watchMaster('-h {sentinel_host} -p {sentinel_port}', 'ITS-REAL-HOST {port}')}`,
    sentinel: announceSentinel(server, '{port}'),
  },
})

export const loopbackAnnounced: Check = {
  code: 'loopback-announced',
  trigger: 'A server is known by a loopback address, and the cluster spans several machines.',
  severity: 'critical',
  means: 'Remote clients connect to their own machine instead.',
  cure: 'Announce and monitor reachable addresses:',
  ...rename('-h ITS-REAL-HOST -p {port}'),
  find: (observation) =>
    announcedLoopback(observation).map((address) => ({
      ...address,
      found: 'The sentinels report this loopback address, but other servers are on other machines.',
      values: watchSettings(observation),
    })),
}

export const boundToLoopback: Check = {
  code: 'bound-to-loopback',
  trigger: "A data node's `bind` has only loopback addresses, and the cluster spans several machines.",
  severity: 'critical',
  means: 'Remote clients and replicas cannot connect to this node.',
  cure: 'Bind its reachable address, also in redis.conf. Protected mode additionally requires a password:',
  command: 'redis-cli -p {port} CONFIG SET bind "127.0.0.1 ITS-REAL-HOST"',
  find: (observation) => {
    if (!isSpread(observation)) return []
    return answering(observation).flatMap(({ host, port, word }) => {
      const bind = word.examined?.config.bind?.split(/\s+/).map((one) => one.replace(/^-/, '')) ?? []
      if (bind.length === 0 || !bind.every((one) => one !== '' && isLoopback(one))) return []
      return [{ host, port, found: `It listens on ${bind.join(', ')} only.` }]
    })
  },
}

export const mixedAddresses: Check = {
  code: 'mixed-addresses',
  trigger: 'The sentinels know some servers by host name and others by IP address.',
  severity: 'warning',
  means: 'Sentinel can count one server twice, and TLS verification can fail.',
  cure: 'Use one form for all servers. Host names require resolve-hostnames and announce-hostnames on every sentinel:',
  ...rename('-h {host} -p {port}'),
  find: (observation) => {
    const all = announced(observation)
    const names = all.filter(({ host }) => isIP(host) === 0)
    if (names.length === 0 || names.length === all.length) return []
    const rare = names.length * 2 <= all.length ? names : all.filter(({ host }) => isIP(host) !== 0)
    const values = watchSettings(observation)
    const [kind, others] = rare === names ? ['a host name', 'IP addresses'] : ['an IP address', 'names']
    return rare.map((address) => ({
      ...address,
      found: `The server is announced by ${kind}, but most others by ${others}.`,
      values,
    }))
  },
}
