import { expect, test } from 'vitest'
import { shell } from './shells.js'

const INFO = `role:master
slave0:ip=a,port=6379,state=online,offset=5,lag=0
slave1:ip=tool,port=0,state=online,offset=9,lag=0
master_repl_offset:9
`

const record = (ip: string, port: number, flags: string): string =>
  `name ${ip}:${port} ip ${ip} port ${port} flags ${flags} info-refresh 1 slave-priority 100 slave-repl-offset 5`

const RECORDS = `${record('m', 6379, 'master')} ${record('a', 6379, 'slave')} ${record('tool', 0, 'slave,disconnected')}`

test.each([
  ['online_replicas', 'online_replicas'],
  ['summarize_info', "summarize_info ''"],
  ['sentinel_fact', `ask_sentinel() { printf '%s\\n' m 6379 ${RECORDS}; }; sentinel_fact s`],
  ['sentinel_standing', `ask_sentinel() { printf '%s\\n' ${RECORDS}; }; sentinel_standing s`],
])('%s leaves out a backup tool on port 0', (_, script) => {
  const output = shell(['sh'], ['lib', 'core-discovery', 'redis-state'], script, { input: INFO })
  expect(output).toContain('a:6379')
  expect(output).not.toContain('tool')
})
