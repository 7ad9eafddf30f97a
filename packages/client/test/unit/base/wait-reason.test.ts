import { expect, it } from 'vitest'
import { explainWait, type WaitFacts, type WaitReason } from '../../../src/base/wait-reason.js'

const node = { host: 'a', port: 1 }
const cluster = {
  master: node,
  isMasterSuspected: false,
  sentinels: { reachable: 3, known: 3 },
  replicas: { up: 2, known: 2 },
  isResyncing: false,
}
const shortage = { required: 2, reached: 1 }

it.each<[Partial<WaitFacts>, WaitReason, RegExp]>([
  [{}, 'reply', /^waiting for a reply from a:1$/],
  [{ isConnected: false, cluster: { ...cluster, master: undefined }, connectError: 'DNS' }, 'sentinels', /DNS/],
  [{ isConnected: false, hold: 'failover' }, 'failover', /failover/],
  [{ isConnected: false, cluster: { ...cluster, replicas: { up: 0, known: 2 } } }, 'connection', /2 of 2 replicas/],
  [{ hold: 'read-node' }, 'connection', /this read/],
  [{ hold: 'lease', shortage }, 'lease', /3 of 3 sentinels/],
  [{ shortage, isSilent: true }, 'reply', /a:1/],
  [{ shortage, blockedBy: 'blpop' }, 'replicas', /1 of 2 required/],
  [{ refusal: 'NOREPLICAS', cluster: { ...cluster, isResyncing: true } }, 'replicas', /NOREPLICAS.*resynchronizing/],
  [{ hold: 'backlog', isConfirming: true }, 'earlier-commands', /faster/],
  [{ hold: 'transaction' }, 'earlier-commands', /transaction/],
])('names the obstacle that has to go first: %j', (facts, reason, text) => {
  expect(explainWait({ isConnected: true, node, cluster, ...facts })).toEqual({
    reason,
    message: expect.stringMatching(text),
  })
})
