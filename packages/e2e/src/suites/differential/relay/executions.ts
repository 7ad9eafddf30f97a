import { once } from 'node:events'
import { connect } from 'node:net'
import { createInterface } from 'node:readline'
import type { ClusterNode } from '../../../clusters/cluster.js'
import { DIRECT_HOST } from '../../../clusters/simulated/network/network.js'

/** A write of a program that has taken effect. */
export interface Execution {
  readonly id: number
  readonly tag: Buffer
  readonly database: number
}

const TAGGED_WRITE = /^\S+ \[(\d+) \S+\] "(?:set|append|hincrby|rpush|lpop|lmove)" .*?("#(\d+)#[^"]*")/i

/** A pop that has waited can put its element back from the client's holding list. */
const RETURNED = /\] "lmove" "switchmaster:/i

/** Returns a list that grows with each write that reaches the replica. The master's MONITOR would show failed writes too. */
export const monitorExecutions = async ({ port }: ClusterNode): Promise<Execution[]> => {
  const executions: Execution[] = []
  const socket = connect(port, DIRECT_HOST)
  const lines = createInterface({ input: socket }).on('line', (line) => {
    const [, database, quoted, id] = TAGGED_WRITE.exec(line) ?? []
    if (quoted === undefined) return
    const tag = Buffer.from(JSON.parse(quoted.replaceAll('\\x', '\\u00')), 'latin1')
    const earlier = executions.findLastIndex((each) => each.id === Number(id))
    if (RETURNED.test(line) && earlier >= 0) executions.splice(earlier, 1)
    else executions.push({ id: Number(id), tag, database: Number(database) })
  })
  socket.write('MONITOR\r\n')
  await once(lines, 'line')
  return executions
}
