import { once } from 'node:events'
import { connect } from 'node:net'
import { createInterface } from 'node:readline'
import type { ClusterNode } from '../../../clusters/cluster.js'
import { DIRECT_HOST } from '../../../clusters/simulated/network/network.js'

const TAGGED_WRITE = /\] "(?:set|append|incrby|hincrby|rpush|lpop|lmove)" .*?#(\d+)#/i

/** A pop that has waited can put its element back from the client's holding list. */
const RETURNED = /\] "lmove" "switchmaster:/i

/** Returns a list that gets the tag of each write that reaches the replica. The master's MONITOR would show failed writes too. */
export const monitorExecutions = async ({ port }: ClusterNode): Promise<readonly number[]> => {
  const tags: number[] = []
  const socket = connect(port, DIRECT_HOST)
  const lines = createInterface({ input: socket }).on('line', (line) => {
    const tag = Number(TAGGED_WRITE.exec(line)?.[1])
    if (RETURNED.test(line) && tags.includes(tag)) tags.splice(tags.lastIndexOf(tag), 1)
    else if (tag > 0) tags.push(tag)
  })
  socket.write('MONITOR\r\n')
  await once(lines, 'line')
  return tags
}
