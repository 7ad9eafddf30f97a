import { expect, test } from 'vitest'
import { clientsIn } from '../../../src/clusters/connections.js'

test('replicas and sentinels are no clients', () => {
  const list = [
    'id=3 addr=127.0.0.1:1 name= flags=S db=0 cmd=replconf',
    'id=4 addr=127.0.0.1:2 name=sentinel-48e0-cmd flags=N db=0 cmd=ping',
    'id=5 addr=127.0.0.1:3 name=sentinel-48e0-pubsub flags=P db=0 cmd=subscribe',
    'id=6 addr=127.0.0.1:4 name= flags=N db=0 cmd=rpush',
    'id=7 addr=127.0.0.1:5 name=Mine flags=P db=0 cmd=subscribe',
    '',
  ]
  expect(clientsIn(list.join('\n'))).toBe(2)
})
