import { expect, it } from 'vitest'
import { explainWait, isSlowConfirmation, type WaitFacts, type WaitReason } from '../../../src/base/wait-reason.js'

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

it.each<[Partial<WaitFacts>, boolean]>([
  [{ shortage }, true],
  [{ isConfirming: true }, true],
  [{ hold: 'backlog' }, true],
  [{ hold: 'transaction' }, false],
  [{ hold: 'lease', shortage }, false],
  [{ refusal: 'NOREPLICAS' }, false],
  [{ shortage: { required: 3, reached: 2 } }, false],
  [{ shortage: { ...shortage, reason: 'a sentinel may be about to replace the master' } }, false],
  [{ shortage, cluster: { ...cluster, isResyncing: true } }, false],
  [{ isConfirming: true, cluster: { ...cluster, replicas: { up: 1, known: 2 } } }, false],
])('a wait with %j counts as a slow confirmation: %s', (facts, expected) => {
  expect(isSlowConfirmation({ isConnected: true, node, cluster, ...facts })).toBe(expected)
})
