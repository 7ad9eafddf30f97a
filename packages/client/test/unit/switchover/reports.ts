import type { Address } from '../../../src/base/address.js'
import type { Replica } from '../../../src/sentinels/answer.js'
import type { SentinelReport } from '../../../src/switchover/leader.js'

const node = (n: number): Address => ({ host: `10.0.0.${n}`, port: 6379 })
export const [MASTER, A, B] = [node(1), node(2), node(3)]

export const listed = (address: Address, flags = 'slave'): Replica => ({
  ...address,
  status: flags === 'slave' ? 'up' : 'down',
  offset: 0,
  priority: 100,
  record: { flags },
})

/** One of three sentinels of a healthy cluster. */
export const idle = (more: Partial<SentinelReport> = {}): SentinelReport =>
  ({
    sentinel: 's1',
    master: MASTER,
    claim: { address: MASTER, epoch: 3 },
    record: { 'num-other-sentinels': '2' },
    hiddenCount: 0,
    isFailingOver: false,
    isInTilt: false,
    replicas: [listed(A), listed(B)],
    ...more,
  }) as SentinelReport
