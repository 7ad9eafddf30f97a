import { commandTables } from '../../../../src/commands/command-table.js'
import type { DataNode } from './data-node.js'

const SOFTWARE = 'redis_version:model'

// Known from the start: the first schedule that asked for it would not be the same when it is played again.
await commandTables.learn(SOFTWARE, async () => [['set', -2, ['write']]])

/** What a node says of itself in a section of INFO. */
const sectionOf = ({ info, histories: { present, former } }: DataNode, section: string | undefined): string => {
  const { role, isLinked, offset, runId } = info
  switch (section) {
    case 'server':
      return `${SOFTWARE}\r\nrun_id:${runId}`
    case 'replication':
      return [
        `role:${role === 'master' ? 'master' : 'slave'}`,
        `master_link_status:${isLinked ? 'up' : 'down'}`,
        'slave_priority:100',
        `${role === 'master' ? 'master' : 'slave'}_repl_offset:${offset}`,
        `master_replid:${present}`,
        `master_replid2:${former.history}`,
        `second_repl_offset:${former.end}`,
      ].join('\r\n')
    case 'persistence':
      return 'loading:0'
    default:
      return ''
  }
}

const bulk = (text: string): string => `$${Buffer.byteLength(text)}\r\n${text}\r\n`

/** What a node answers in RESP2 on a side connection. It knows ROLE and sections of INFO, and refuses the rest. */
export const introduction = (node: DataNode, questions: string): string =>
  [...questions.matchAll(/ROLE|INFO\r\n\$\d+\r\n(\w+)|HELLO|PING|EVAL|SETRANGE/g)]
    .map(([question, section]) => {
      if (question === 'ROLE') return `*1\r\n${bulk(node.isMaster ? 'master' : 'slave')}`
      return section ? bulk(sectionOf(node, section)) : '-ERR unknown command\r\n'
    })
    .join('')
