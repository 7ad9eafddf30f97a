import { formatAddress } from '#library/base/address.js'
import { answering } from '../../cluster/observation.js'
import type { Check } from '../check.js'

/** Server versions print the same flags in different orders. */
const sorted = (flags: string): string => [...flags].sort().join('')

export const notificationsDiffer: Check = {
  code: 'keyspace-events-differ',
  severity: 'warning',
  trigger: "A node's `notify-keyspace-events` differs from the master's (if empty, from the first node that sets it).",
  means: 'Keyspace notifications silently stop or change after a failover.',
  cure: 'Use the same value on every node and in redis.conf:',
  command: 'redis-cli -h {host} -p {port} CONFIG SET notify-keyspace-events {events}',
  find: (observation) => {
    const nodes = answering(observation).flatMap(({ host, port, word }) => {
      const events = word.examined?.config['notify-keyspace-events']
      return events === undefined ? [] : [{ host, port, events, role: word.role }]
    })
    const enabled = nodes.filter(({ events }) => events !== '')
    const model = enabled.find(({ role }) => role === 'master') ?? enabled[0]
    if (model === undefined) return []
    return nodes
      .filter(({ events }) => sorted(events) !== sorted(model.events))
      .map(({ host, port, events }) => ({
        host,
        port,
        found: `notify-keyspace-events is '${events}'; on ${formatAddress(model)} it is '${model.events}'.`,
        values: { events: model.events },
      }))
  },
}
