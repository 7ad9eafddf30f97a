import { expect, it } from 'vitest'
import { MasterMarks } from '../../../src/reads/lag.js'
import { ReadNode } from '../../../src/reads/read-node.js'
import { parseReplication } from '../../../src/server/replication.js'

it.each([
  ['has lost its master', 5000, 10, true],
  ['has never synchronized', 5000, -1, false],
  ['was cut off during a full copy', 1, 10, false],
])(
  'without a master to compare with, a replica that %s (offset %i, down for %i s) serves: %s',
  (_, offset, downS, serves) => {
    const node = new ReadNode({ host: 'replica', port: 6379 })
    const info = `role:slave\nmaster_link_status:down\nslave_repl_offset:${offset}\nmaster_link_down_since_seconds:${downS}`
    node.measured(parseReplication(info), new MasterMarks())
    expect(node.isMeasured).toBe(serves)
  },
)
