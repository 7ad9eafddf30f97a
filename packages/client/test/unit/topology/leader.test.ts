import { describe, expect, it } from 'vitest'
import { RECORDED_MS } from '../../../src/topology/believe.js'
import { claim, failingOver, node, type World } from './world.js'

describe('two sentinels that lead a failover each', () => {
  const both = () => failingOver().hear({ type: 'candidate-seen', candidate: node(2), master: node(1), sentinel: 's2' })

  it.each(['s1', 's2'])('are both waited for: what %s gives up the other one goes on with', (sentinel) => {
    for (const given of [
      { type: 'forgotten', sentinel },
      { type: 'failover-ended', master: node(1), sentinel },
    ] as const) {
      const world = both().hear(given)
      expect(world.state.fence.type).toBe('closed')
      expect(world.hear({ type: 'candidate-promoted', candidate: node(2) }).master).toEqual(node(2))
    }
  })

  it('are one less when one takes over what the other has done: its own candidate is not followed when that thaws', () => {
    const world = failingOver().hear({ type: 'candidate-promoted', candidate: node(2) })
    world.hear({ type: 'candidate-seen', candidate: node(3), master: node(1), sentinel: 's2' })
    expect(world.state.fence.type).toBe('closed')
    world.answer('s1', claim(2, 2)).hear({ type: 'announced', sentinel: 's2', to: node(2) })
    expect(world.state.fence.type).toBe('open')
    expect(world.wait(4000).hear({ type: 'candidate-promoted', candidate: node(3) }).master).toEqual(node(2))
  })

  it('have come to nothing when both have given up', () => {
    const world = both().hear({ type: 'forgotten', sentinel: 's2' }).hear({ type: 'forgotten', sentinel: 's1' })
    expect(world.tellings('released')).toMatchObject([{ reason: 'aborted' }])
  })

  it('can both confirm the switch: it stands while one of them is left', () => {
    const switched = () => both().hear({ type: 'candidate-promoted', candidate: node(2) })
    expect(switched().hear({ type: 'forgotten', sentinel: 's1' }).master).toEqual(node(2))
    const world = switched().hear({ type: 'lost', sentinel: 's2' })
    expect(world.state.fence.type).toBe('open')
    expect(world.hear({ type: 'lost', sentinel: 's1' }).state.fence.type).toBe('closed')
  })
})

describe('the sentinel that leads the failover', () => {
  const early = () =>
    failingOver()
      .wait(60)
      .hear({ type: 'candidate-promoted', candidate: node(2) })

  it('holds writes back when it is lost before anybody has confirmed, until somebody does', () => {
    const world = early().wait(100).hear({ type: 'lost', sentinel: 's1' })
    expect(world.master).toEqual(node(2))
    expect(world.state.fence).toMatchObject({ type: 'closed', since: 160, until: 2160 })
    world.wait(500).answer('s2', claim(2, 2))
    expect(world.state.fence.type).toBe('open')
    expect(world.master).toEqual(node(2))
  })

  it('or until the switch is undone and the candidate is a replica again', () => {
    const world = early().wait(100).hear({ type: 'lost', sentinel: 's1' })
    world.wait(2000).hear({ type: 'time-passed' })
    expect(world.master).toEqual(node(1))
    expect(world.state.fence.type).toBe('closed')
    expect(world.hear({ type: 'candidate-role', candidate: node(2), role: 'slave' }).state.fence.type).toBe('open')
  })

  it('is waited for where it has recorded the promotion: when it is back, that holds', () => {
    const world = early()
      .wait(800)
      .hear({ type: 'announced', sentinel: 's1', to: node(2) })
    world.hear({ type: 'lost', sentinel: 's1' })
    expect(world.state.fence).toMatchObject({ type: 'closed', since: 860, until: 2860 })
    expect(world.pass(2000).state.fence.type).toBe('closed')
    expect(world.master).toEqual(node(2))
    expect(world.wait(3000).answer('s1', claim(2, 2)).state.belief?.type).toBe('confirmed')
    expect(world.state.fence.type).toBe('open')
    expect(world.tellings('rolled-back')).toEqual([])
  })

  it('is not waited for any longer than the others leave the promoted node alone', () => {
    const world = early()
      .hear({ type: 'announced', sentinel: 's1', to: node(2) })
      .hear({ type: 'lost', sentinel: 's1' })
    expect(world.wait(RECORDED_MS).hear({ type: 'time-passed' }).master).toEqual(node(1))
  })

  it('matters only until then, and only itself', () => {
    expect(early().hear({ type: 'lost', sentinel: 's2' }).state.fence.type).toBe('open')
    expect(early().answer('s2', claim(2, 2)).hear({ type: 'lost', sentinel: 's1' }).state.fence.type).toBe('open')
  })

  it('holds writes back when it is reset, because a switchover or a hook may still announce the promotion', () => {
    const world = early().wait(400).hear({ type: 'forgotten', sentinel: 's1' })
    expect(world.state.fence).toMatchObject({ type: 'closed', since: 460, until: 2460 })
    world.wait(1500).answer('s2', claim(2, 2)).answer('s3', claim(2, 2))
    expect([world.master, world.state.fence.type]).toEqual([node(2), 'open'])
    expect(world.tellings('rolled-back')).toEqual([])
  })

  it("holds them until the switch is undone, although another sentinel's failover is aborted meanwhile", () => {
    const world = early().hear({ type: 'forgotten', sentinel: 's1' }).wait(200)
    world.hear({ type: 'candidate-seen', candidate: node(3), master: node(1), sentinel: 's2' })
    world.hear({ type: 'forgotten', sentinel: 's2' })
    expect([world.master, world.state.fence.type]).toEqual([node(2), 'closed'])
    expect([world.pass(1800).master, world.state.fence.type]).toEqual([node(1), 'open'])
  })

  describe.each([undefined, 'promotion', 'answer'] as const)(
    'is reset, and another one selects the same node (%s)',
    (by) => {
      const undone = () =>
        early()
          .hear({ type: 'forgotten', sentinel: 's1' })
          .pass(1700)
          .hear({ type: 'candidate-seen', candidate: node(2), master: node(1), sentinel: 's2', ...(by && { by }) })
          .wait(300)
          .hear({ type: 'time-passed' })

      it('holds writes after the switch is undone, until that failover is complete', () => {
        const world = undone()
        expect([world.master, world.state.fence.type]).toEqual([node(1), 'closed'])
        world.wait(600).answer('s2', claim(2, 2)).answer('s3', claim(2, 2))
        expect([world.master, world.state.fence.type]).toEqual([node(2), 'open'])
      })

      it('sends them to the old master once that failover is aborted', () => {
        const world = undone().hear({ type: 'failover-ended', master: node(1), sentinel: 's2' })
        expect([world.master, world.state.fence.type]).toEqual([node(1), 'open'])
      })
    },
  )

  it("takes its promotion back at once after a reset with fence: 'off', which would not hold the writes", () => {
    const world = failingOver({ fence: 'off' }).hear({ type: 'candidate-promoted', candidate: node(2) })
    expect(world.master).toEqual(node(2))
    expect(world.hear({ type: 'forgotten', sentinel: 's1' }).master).toEqual(node(1))
  })

  it('takes its promotion back 2 s after a reset if no other sentinel has heard of it', () => {
    const afterReset = (world: World, sentinel = 's1') => world.hear({ type: 'forgotten', sentinel }).pass(2000)
    const world = afterReset(early().wait(400))
    expect([world.master, world.state.fence.type]).toEqual([node(1), 'open'])
    expect(world.tellings('rolled-back')).toHaveLength(1)
    expect(afterReset(early(), 's2').master).toEqual(node(2))
    const recorded = afterReset(early().hear({ type: 'announced', sentinel: 's1', to: node(2) }))
    expect(recorded.master).toEqual(node(1))
    expect(recorded.answer('s1', claim(1, 2)).master).toEqual(node(1))
    expect(afterReset(early().hear({ type: 'announced', sentinel: 's2', to: node(2) })).master).toEqual(node(2))
  })

  it('takes it back as well when it has recorded it, and is the only one that has', () => {
    const recorded = () =>
      early()
        .wait(800)
        .hear({ type: 'announced', sentinel: 's1', to: node(2) })
        .answer('s1', claim(2, 2))
        .wait(100)
        .hear({ type: 'forgotten', sentinel: 's1' })
    expect(recorded().master).toEqual(node(2))
    expect(recorded().answer('s1', claim(1, 2)).master).toEqual(node(1))
    expect(recorded().answer('s1', 'unknown-name').master).toEqual(node(1))
    expect(recorded().answer('s2', claim(2, 2)).answer('s1', claim(1, 2)).master).toEqual(node(2))
  })

  it('ends the failover when it is made to forget it, and writes go on to the master that stays', () => {
    expect(failingOver().hear({ type: 'forgotten', sentinel: 's2' }).state.fence.type).toBe('closed')
    const world = failingOver().hear({ type: 'forgotten', sentinel: 's1' })
    expect(world.tellings('released')).toMatchObject([{ reason: 'aborted' }])
    expect(world.hear({ type: 'candidate-promoted', candidate: node(2) }).master).toEqual(node(1))
  })

  it('is needed for an early switch: without it nobody would confirm it', () => {
    const world = failingOver().hear({ type: 'lost', sentinel: 's1' })
    expect(world.wait(60).hear({ type: 'candidate-promoted', candidate: node(2) }).master).toEqual(node(1))
    expect(world.answer('s2', claim(2, 2)).master).toEqual(node(2))
  })
})
