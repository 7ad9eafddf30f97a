import type { SentinelEvent } from '../../cluster/events.js'
import type { Played } from './played.js'

const FORGETS = ['-monitor', '+reset-master']

/** Whether a sentinel names a node that it looks after from then on: as its master, or as a replica. */
const namesIt = ({ channel, payload }: SentinelEvent, address: string): boolean => {
  const [, name, host, port] = payload.split(' ')
  if (channel === '+slave') return name === address
  return (channel === '+monitor' || channel === '+reset-master') && `${host}:${port}` === address
}

/**
 * Nodes that no sentinel knows any more. A sentinel learns of replicas from their master alone: when all were made to
 * forget one (`SENTINEL REMOVE`, `RESET`) that followed nobody at the time, nothing ever makes it a replica again.
 */
export const unknownNodes = ({ run, evidence }: Played): readonly string[] => {
  const told = evidence.filter((line): line is SentinelEvent => line.kind === 'sentinel')
  const hasForgotten = (sentinel: string, address: string): boolean => {
    const own = told.filter((event) => event.sentinel === sentinel)
    const last = own.findLastIndex(({ channel }) => FORGETS.includes(channel))
    return last >= 0 && !own.slice(last).some((event) => namesIt(event, address))
  }
  return run.nodes
    .filter(({ address }) => run.sentinels.every(({ name }) => hasForgotten(name, address)))
    .map(({ name }) => name)
}
