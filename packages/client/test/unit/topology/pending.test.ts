import { describe, expect, it } from 'vitest'
import { ABANDONED_MS, ORPHANED_MS } from '../../../src/topology/pending.js'
import { claim, failingOver, node, settled, type World } from './world.js'

/** Seconds pass in which the followers name the old master, and `each` happens. */
const seconds = (world: World, count: number, each: (world: World) => void = () => {}): World => {
  for (let i = 0; i < count; i++) {
    each(world.wait(1000))
    world.answer('s2', claim(1, 1)).answer('s3', claim(1, 1))
  }
  return world
}

const says = (role: 'master' | 'slave') => (world: World) =>
  world.hear({ type: 'candidate-role', candidate: node(2), role })

const pursues = (world: World) =>
  world.hear({ type: 'answered', sentinel: 's1', answer: claim(1, 1), candidate: node(2) })

describe.each(['early', 'confirmed'] as const)("promote: '%s', a leader that waits for its candidate", (promote) => {
  const stalled = (count: number) => seconds(failingOver({ promote }), count, pursues)

  it('keeps writes waiting, and is overdue after twice fenceTimeoutMs', () => {
    expect(stalled(3).state.fence).toMatchObject({ stage: 'unsettled' })
    expect(stalled(4).state.fence).toMatchObject({ stage: 'overdue' })
    expect(says('slave')(stalled(200)).tellings('released')).toEqual([])
  })

  it('releases them with its abort, or with the new master', () => {
    const aborted = stalled(9).hear({ type: 'failover-ended', master: node(1), sentinel: 's1' })
    expect(aborted.tellings('released')).toMatchObject([{ reason: 'aborted' }])
    expect(stalled(9).proven('s1', claim(2, 2)).tellings('released')).toMatchObject([{ reason: 'switched' }])
  })
})

describe('a leader that reports the old master as the result of its failover', () => {
  const disputed = () =>
    failingOver({ promote: 'confirmed' })
      .wait(900)
      .hear({ type: 'announced', sentinel: 's1', to: node(1) })
      .answer('s1', claim(1, 2))

  it('does not send writes back before the others have heard of the promotion', () => {
    const world = disputed().wait(100)
    expect(world.tellings('released')).toEqual([])
    world.answer('s2', claim(2, 2)).answer('s3', claim(2, 2))
    expect([world.master, world.tellings('released')]).toMatchObject([node(2), [{ reason: 'switched' }]])
  })

  it('is believed if nobody contradicts it', () => {
    const world = seconds(disputed(), 2)
    expect([world.master, world.state.fence.type]).toEqual([node(1), 'open'])
  })
})

describe.each([
  ['recorded', () => failingOver().proven('s1', claim(2, 2))],
  ['only seen', () => failingOver().hear({ type: 'candidate-promoted', candidate: node(2) })],
  ['recorded in a failover that was not heard', () => settled().proven('s1', claim(2, 2))],
  ['not announced', () => settled().hear({ type: 'replica-promoted', replica: node(2) })],
])('a promotion that is %s when its leader is lost', (_, promoted) => {
  const orphaned = () => seconds(promoted(), 1).hear({ type: 'lost', sentinel: 's1' })
  const waited = () => seconds(orphaned(), 30, says('master'))

  it('keeps the fence closed without a break while the candidate is a master', () => {
    const world = orphaned()
    world.told.length = 0
    expect(seconds(world, 30, says('master')).state.fence.type).toBe('closed')
    expect(world.tellings('released')).toEqual([])
  })

  it('stands when the leader returns with it', () => {
    const world = waited().answer('s1', claim(2, 2)).answer('s2', claim(2, 2)).answer('s3', claim(2, 2))
    expect([world.master, world.state.fence.type]).toEqual([node(2), 'open'])
  })

  it('is void when the leader returns without it, or the candidate is demoted', () => {
    for (const world of [waited().answer('s1', claim(1, 1)), says('slave')(waited())]) {
      expect([world.master, world.state.fence.type]).toEqual([node(1), 'open'])
    }
  })

  it.each([
    ['is gone too', ABANDONED_MS, () => {}],
    ['is never demoted', ORPHANED_MS, says('master')],
  ])('is given up after the stated time where the candidate %s', (_what, ms, each) => {
    const world = seconds(orphaned(), ms / 1000 - 1, each)
    expect(world.state.fence.type).toBe('closed')
    expect(seconds(world, 1, each).state.fence.type).toBe('open')
    expect(world.master).toEqual(node(1))
  })
})

it('an answer that was given before the choice does not make the promotion void', () => {
  const world = failingOver().answer('s1', claim(1, 1))
  expect(seconds(world, 3).state.fence.type).toBe('closed')
})

describe('a leader that still pursues its candidate after a rollback', () => {
  const promoted = { type: 'candidate-promoted', candidate: node(2) } as const
  const seen = { type: 'candidate-seen', candidate: node(2), master: node(1), sentinel: 's1' } as const
  const returned = () => {
    const rolledBack = seconds(failingOver().hear(promoted).hear({ type: 'lost', sentinel: 's1' }), 4)
    return pursues(rolledBack)
      .hear({ ...seen, by: 'answer' })
      .hear(promoted)
  }

  it('gets no second early switch', () => {
    const world = returned()
    expect([world.master, world.state.fence.type]).toEqual([node(1), 'closed'])
  })

  it('is followed once it confirms the promotion', () => {
    const world = returned().answer('s1', claim(2, 2))
    expect([world.master, world.state.fence.type]).toEqual([node(2), 'open'])
  })

  it('gets an early switch in its next failover', () => {
    const aborted = returned().hear({ type: 'failover-ended', master: node(1), sentinel: 's1' })
    expect(aborted.hear(seen).hear(promoted).master).toEqual(node(2))
  })
})

describe('a leader that is reset while it replaces a master that was down', () => {
  const reset = () =>
    settled()
      .hear({ type: 'master-down', master: node(1) })
      .hear({ type: 'candidate-seen', candidate: node(2), master: node(1), sentinel: 's1' })
      .wait(600)
      .hear({ type: 'forgotten', sentinel: 's1' })
      .answer('s1', claim(1, 1))

  it('leaves the other sentinels the time to complete the promotion', () => {
    const world = seconds(reset(), 1).answer('s2', claim(2, 2)).answer('s3', claim(2, 2))
    expect(world.tellings('released')).toMatchObject([{ reason: 'switched' }])
  })

  it('gives the writes back to the old master if they do not', () => {
    const world = seconds(reset(), 2)
    expect([world.master, world.state.fence.type]).toEqual([node(1), 'open'])
  })
})

describe.each([
  { promote: 'early', announcer: 's1' },
  { promote: 'confirmed', announcer: 's1' },
  { promote: 'confirmed', announcer: 's2' },
] as const)(
  "promote: '$promote', a leader that is reset after $announcer has announced its promotion",
  ({ promote, announcer }) => {
    const reset = () =>
      failingOver({ promote })
        .hear({ type: 'candidate-promoted', candidate: node(2) })
        .hear({ type: 'announced', sentinel: announcer, to: node(2) })
        .hear({ type: 'forgotten', sentinel: 's1' })

    it('keeps writes from the old master until the other sentinels reply', () => {
      const world = reset()
      expect([world.master, world.state.fence.type]).toEqual([node(promote === 'early' ? 2 : 1), 'closed'])
      world.answer('s2', claim(2, 2)).answer('s3', claim(2, 2))
      expect([world.master, world.state.fence.type]).toEqual([node(2), 'open'])
    })

    it('gives the writes back to the old master if the others never adopt the promotion', () => {
      const world = seconds(reset().answer('s1', claim(1, 1)), 2)
      expect([world.master, world.state.fence.type]).toEqual([node(1), 'open'])
    })
  },
)

describe.each(['early', 'confirmed'] as const)("promote: '%s', writes wait after a reset of the leader", (promote) => {
  const promoted = { type: 'candidate-promoted', candidate: node(2) } as const
  const reset = { type: 'forgotten', sentinel: 's1' } as const

  it.each([claim(1, 2), claim(1, 0), 'unknown-name'] as const)(
    'that had named the new master, and replies %j',
    (reply) => {
      const world = failingOver({ promote }).hear(promoted).answer('s1', claim(2, 2)).hear(promoted)
      world.hear(reset).answer('s1', reply)
      expect([world.master, world.state.fence.type]).toEqual([node(1), 'closed'])
      world.answer('s2', claim(2, 2)).answer('s3', claim(2, 2))
      expect([world.master, world.state.fence.type]).toEqual([node(2), 'open'])
    },
  )

  it("whose choice is read after another sentinel's announcement", () => {
    const world = settled({ promote })
      .hear({ type: 'announced', sentinel: 's2', to: node(2) })
      .hear({ type: 'candidate-seen', candidate: node(2), master: node(1), sentinel: 's1' })
    expect(world.hear(reset).state.fence.type).toBe('closed')
  })
})

// The master has epoch 1 here, so epoch 1 stands for a cluster that has never failed over.
describe.each([0, 1])('a leader that is told to monitor its candidate, and names it in epoch %i', (epoch) => {
  const outvoted = (count: number, each: (world: World) => void) =>
    seconds(failingOver().proven('s1', claim(2, 2)).answer('s1', claim(2, epoch)), count, each)

  it('keeps writes waiting only while the candidate is a master', () => {
    const world = outvoted(20, says('master'))
    expect(world.state.fence.type).toBe('closed')
    expect([says('slave')(world).master, world.state.fence.type]).toEqual([node(1), 'open'])
  })

  it.each([
    ['is gone', ABANDONED_MS, () => {}],
    ['is never demoted', ORPHANED_MS, says('master')],
  ])('is ignored after the stated time if the candidate %s', (_what, ms, each) => {
    expect(outvoted(ms / 1000 - 1, each).state.fence.type).toBe('closed')
    const world = outvoted(ms / 1000, each)
    expect([world.master, world.state.fence.type]).toEqual([node(1), 'open'])
  })

  it('is followed if the other sentinels join it', () => {
    const world = outvoted(5, says('master')).answer('s2', claim(2, 3)).answer('s3', claim(2, 3))
    expect([world.master, world.state.fence.type]).toEqual([node(2), 'open'])
  })
})

describe('a leader that names its candidate without a new epoch', () => {
  const reconfigured = () => failingOver().proven('s1', claim(2, 2)).wait(20).answer('s1', claim(2, 0))

  it('does not hold writes for a demoted candidate while another sentinel is down', () => {
    const world = failingOver().hear({ type: 'lost', sentinel: 's3' }).wait(1000).answer('s1', claim(2, 0))
    expect(world.pass(4000).state.fence.type).toBe('closed')
    expect([says('slave')(world).master, world.state.fence.type]).toEqual([node(1), 'open'])
  })

  it('does not prolong the wait when another sentinel reconnects', () => {
    const world = seconds(reconfigured(), 45, says('master'))
    world.hear({ type: 'lost', sentinel: 's3' }).answer('s3', claim(1, 1))
    expect(seconds(world, ORPHANED_MS / 1000 - 45, says('master')).state.fence.type).toBe('open')
  })

  it('may just have told the other sentinels of the promotion', () => {
    const world = reconfigured().wait(20).hear({ type: 'forgotten', sentinel: 's1' })
    expect([world.master, world.state.fence.type]).toEqual([node(1), 'closed'])
  })

  it('is still waited for if that reply is older than its failover', () => {
    const world = settled().answer('s2', claim(2, 2)).answer('s3', claim(2, 2)).wait(100)
    world.hear({ type: 'candidate-seen', candidate: node(1), master: node(2), sentinel: 's1' }).wait(2000)
    world.answer('s2', claim(2, 2)).hear({ type: 'candidate-role', candidate: node(1), role: 'slave' })
    expect([world.master, world.state.fence.type]).toEqual([node(2), 'closed'])
  })
})
