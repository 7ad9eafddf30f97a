import { describe, expect, it } from 'vitest'
import { notSentAgain } from '../../../src/delivery/errors.js'
import { Gate } from '../../../src/delivery/gate.js'
import { Ledger } from '../../../src/delivery/ledger.js'
import type { Internals } from '../../../src/ioredis/internals.js'
import { FAILOVER } from '../../../src/options/defaults.js'
import { Write } from '../simulation/client/write.js'
import { VirtualTime } from '../simulation/world/virtual-time.js'
import { CALM } from './place.js'

/** A gate that refuses writes, because less than a majority of the sentinels is heard. */
const refusing = () => {
  const clock = new VirtualTime()
  const redis = { status: 'ready', options: {} } as Internals
  const ledger = new Ledger(redis)
  const gate = new Gate({
    redis,
    ledger,
    send: () => {},
    facts: { commands: { kindOf: () => 'write' } },
    isCollecting: () => false,
    keepsWaiting: () => false,
    failover: FAILOVER.resolve({ isolation: 'fence' }),
    clock,
    reject: (command, why) => command.reject(ledger.mayHaveRun(command) ? notSentAgain(command.name, why) : why),
    tally: { count: () => {} },
  })
  gate.update({ ...CALM, quorum: 'lost' })
  return { gate, clock, ledger }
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
    const { gate, clock, ledger } = refusing()
    const [held, late] = [new Write(1, 'set'), new Write(2, 'set')]
    for (const write of [held, late]) ledger.record(write, { mayHaveRun: true })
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
