import { FAULTS } from '../faults.js'
import { type Drop, isFault, type Kind } from '../moments.js'

/**
 * The drops that the switch or fault does not explain. A retry hides them from the replies. A planned failover explains
 * one per connection, from the old master, which a client can notice after the servers have agreed.
 */
export const unexplainedDrops = (drops: readonly Drop[], kind: Kind, masterPort: number): readonly Drop[] =>
  drops.filter(({ connection, port, when }, index) => {
    if (kind === 'relay') return false
    if (isFault(kind)) return when !== 'during' || FAULTS[kind].keepsConnections === true
    const isFirst = drops.findIndex((other) => other.connection === connection) === index
    return when === 'before' || port === masterPort || !isFirst
  })
