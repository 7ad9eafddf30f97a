import { expect, it } from 'vitest'
import { infoEntries, numberIn, parseInfo } from '../../../src/server/info.js'
import { connectedReplicas } from '../../../src/server/replication.js'

it.each(['\r\n', '\n'])('reads the fields and skips headings and blank lines: %j', (end) => {
  const text = ['# Server: one', 'run_id:abc', '', 'master_host:::1', 'config_file:', 'no colon', 'last:1'].join(end)
  expect(parseInfo(text)).toEqual({ run_id: 'abc', master_host: '::1', config_file: '', last: '1' })
})

it.each([new Error('NOPERM role:master'), undefined, null, 1, ['role:master']])('finds no fields in %s', (reply) => {
  expect(parseInfo(reply)).toEqual({})
})

it('keeps repeated names among the entries', () => {
  expect(infoEntries('module:name=a\r\nmodule:name=b\r\n')).toEqual([
    ['module', 'name=a'],
    ['module', 'name=b'],
  ])
})

it('reads only finite numbers', () => {
  const info = parseInfo('zero:0\nnegative:-1\nempty:\nword:up\nhuge:Infinity')
  const numbers = ['zero', 'negative', 'empty', 'word', 'huge', 'missing'].map((name) => numberIn(info, name))
  expect(numbers).toEqual([0, -1, undefined, undefined, undefined, undefined])
})

it('lists all connected replicas, and the offsets of those that are online', () => {
  const info = parseInfo(
    'slave0:ip=::1,port=1,state=online,offset=120,lag=0\r\nslave1:ip=b,port=2,state=wait_bgsave,offset=0,lag=0\r\n' +
      'slave_priority:100\r\n',
  )
  expect(connectedReplicas(info)).toEqual([
    { address: { host: '::1', port: 1 }, isOnline: true, offset: 120 },
    { address: { host: 'b', port: 2 }, isOnline: false, offset: 0 },
  ])
})
