import { describe, expect, it } from 'vitest'
import type { TopologyConnector } from '../../../src/connection/connector.js'
import { notSentAgain } from '../../../src/delivery/errors.js'
import { Gate } from '../../../src/delivery/gate.js'
import { HeldLimit } from '../../../src/delivery/held-limit.js'
import { mayHaveRun, record } from '../../../src/delivery/history.js'
import { UNTRACKED } from '../../../src/delivery/options.js'
import { FAILOVER } from '../../../src/options/defaults.js'
import { VirtualTime } from '../topology-model/world/virtual-time.js'
import { FakeRedis, table } from './fake.js'
import { CALM } from './place.js'
import { Write } from './write.js'

/** A gate that refuses writes, because less than a majority of the sentinels is heard. */
const refusing = () => {
  const clock = new VirtualTime()
  const failover = FAILOVER.resolve({ isolation: 'fence' })
  const gate = new Gate({
    limit: new HeldLimit(failover, () => [gate.size]),
    redis: new FakeRedis().adapter,
    connector: { watch: { facts: { commands: table }, lease: { held: () => {} } } } as TopologyConnector,
    policy: UNTRACKED,
    send: () => {},
    isCollecting: () => false,
    failover,
    clock,
    reject: (command, why) => command.reject(mayHaveRun(command) ? notSentAgain(command.name, why) : why),
    tally: { count: () => {} },
  })
  gate.update({ ...CALM, quorum: 'lost' })
  return { gate, clock }
}

describe('a write that can no longer be sent', () => {
  it('was not executed where it was never sent', () => {
    const { gate, clock } = refusing()
    clock.step()
    const write = new Write(1, 'set')
    gate.pass(write, undefined)
    expect(write.outcome).toMatchObject({ error: { code: 'QUORUM_LOST', outcome: 'not-executed' } })
  })

  it('may have been executed where it was sent before', () => {
    const { gate, clock } = refusing()
    const [held, late] = [new Write(1, 'set'), new Write(2, 'set')]
    for (const write of [held, late]) record(write, { mayHaveRun: true })
    gate.pass(held, undefined)
    clock.step()
    gate.pass(late, undefined)
    for (const { outcome } of [held, late]) {
      expect(outcome).toMatchObject({
        error: { code: 'UNCERTAIN_WRITE', outcome: 'unknown', cause: { code: 'QUORUM_LOST' } },
      })
    }
  })
})
