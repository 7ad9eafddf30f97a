import { describe, expect, it } from 'vitest'
import { claim, failingOver, node, SENTINELS, settled } from './world.js'

describe('an early switch', () => {
  it('happens when the candidate says that it is master, and is confirmed by a higher epoch', () => {
    const world = failingOver()
      .wait(60)
      .hear({ type: 'candidate-promoted', candidate: node(2) })
    expect(world.master).toEqual(node(2))
    expect(world.tellings('switched')).toMatchObject([{ to: claim(2, 1), standing: 'provisional' }])
    world.wait(900).answer('s1', claim(2, 2))
    expect(world.tellings('confirmed')).toEqual([{ type: 'confirmed', claim: claim(2, 2), after: 900 }])
    expect(world.tellings('switched')).toHaveLength(1)
  })

  it('is not shaken by sentinels that do not know of it yet', () => {
    const world = failingOver().hear({ type: 'candidate-promoted', candidate: node(2) })
    for (const sentinel of SENTINELS) world.wait(100).answer(sentinel, claim(1, 1))
    world.hear({ type: 'master-down', master: node(1) })
    expect(world.master).toEqual(node(2))
    expect(world.state.phase.type).toBe('steady')
  })

  it('is not confirmed by a sentinel that has named the candidate before it was master, and may take that back', () => {
    const world = failingOver().answer('s3', claim(2, 9)).wait(60)
    world.hear({ type: 'candidate-promoted', candidate: node(2) })
    expect(world.state.belief).toMatchObject({ type: 'provisional', claim: claim(2, 1) })
    expect(world.wait(500).answer('s3', claim(1, 1)).master).toEqual(node(2))
    expect(world.wait(300).answer('s1', claim(2, 2)).state.belief).toMatchObject({
      type: 'confirmed',
      claim: claim(2, 2),
    })
  })

  it('is undone when nobody confirms it in time', () => {
    const world = failingOver().hear({ type: 'candidate-promoted', candidate: node(2) })
    expect(world.lookAgainAt).toBe(3000)
    expect(world.wait(2999).hear({ type: 'time-passed' }).master).toEqual(node(2))
    expect(world.wait(1).hear({ type: 'time-passed' }).master).toEqual(node(1))
    expect(world.tellings('rolled-back')).toEqual([{ type: 'rolled-back', from: claim(2, 1), to: claim(1, 1) }])
  })

  it('is undone at once when the candidate has been made a replica again', () => {
    const world = failingOver().hear({ type: 'candidate-promoted', candidate: node(2) })
    expect(world.hear({ type: 'master-denied', address: node(2) }).master).toEqual(node(1))
  })

  it('gives way to another node that two sentinels name with a higher epoch', () => {
    const world = failingOver().hear({ type: 'candidate-promoted', candidate: node(2) })
    expect(world.answer('s2', claim(3, 2)).master).toEqual(node(2))
    expect(world.answer('s3', claim(3, 2)).master).toEqual(node(3))
    expect(world.tellings('rolled-back')).toHaveLength(1)
  })

  it('moves on to the candidate of a second attempt, and falls back to the master before both', () => {
    const world = failingOver().hear({ type: 'candidate-promoted', candidate: node(2) })
    world
      .hear({ type: 'candidate-seen', candidate: node(3), master: node(1), sentinel: 's1' })
      .hear({ type: 'candidate-promoted', candidate: node(3) })
    expect(world.master).toEqual(node(3))
    expect(world.wait(3000).hear({ type: 'time-passed' }).master).toEqual(node(1))
  })

  it('needs a candidate that was named by a sentinel', () => {
    expect(settled().hear({ type: 'candidate-promoted', candidate: node(2) }).master).toEqual(node(1))
    expect(failingOver().hear({ type: 'candidate-promoted', candidate: node(3) }).master).toEqual(node(1))
  })

  it("does not happen with promote: 'confirmed'", () => {
    const world = failingOver({ promote: 'confirmed' }).hear({ type: 'candidate-promoted', candidate: node(2) })
    expect(world.master).toEqual(node(1))
    expect(world.state.fence.type).toBe('closed')
    expect(world.proven('s1', claim(2, 2)).master).toEqual(node(2))
  })
})

it("a second sentinel's failover has a fence of its own, and the same one's does not", () => {
  const choice = { type: 'candidate-seen', candidate: node(3), master: node(1) } as const
  const first = () => failingOver().wait(1500)
  expect(first().hear({ ...choice, sentinel: 's1' }).state.fence).toMatchObject({ until: 2000 })
  expect(first().hear({ ...choice, sentinel: 's2' }).state.fence).toMatchObject({
    type: 'closed',
    since: 1500,
    until: 3500,
  })
})

describe('the fence', () => {
  it('closes with the candidate and opens with the switch', () => {
    const world = failingOver()
    expect(world.state.fence).toMatchObject({ type: 'closed', since: 0, until: 2000 })
    world.wait(60).hear({ type: 'candidate-promoted', candidate: node(2) })
    expect(world.tellings('released')).toEqual([{ type: 'released', reason: 'switched', since: 0 }])
  })

  it('opens when the failover is given up', () => {
    const world = failingOver().hear({ type: 'failover-ended', master: node(1), sentinel: 's1' })
    expect(world.tellings('released')).toMatchObject([{ reason: 'aborted' }])
    expect(world.master).toEqual(node(1))
  })

  it.each([2, 3])('opens when the failover takes too long, and closes again with the next choice: node %i', (n) => {
    const world = failingOver().pass(2000)
    expect(world.tellings('released')).toMatchObject([{ reason: 'timeout' }])
    expect(world.state.fence.type).toBe('open')
    world.hear({ type: 'candidate-seen', candidate: node(n), master: node(1), sentinel: 's1' })
    expect(world.state.fence.type).toBe('closed')
    expect(world.tellings('candidate-selected')).toHaveLength(2)
  })

  it('stays closed for once as long again where no sentinel was heard by then: the master may have been replaced', () => {
    const world = failingOver().pass(600).wait(1400).hear({ type: 'time-passed' })
    expect(world.state.fence).toMatchObject({ type: 'closed', since: 0, until: 4000 })
    world.wait(2000).hear({ type: 'time-passed' })
    expect(world.tellings('released')).toMatchObject([{ reason: 'timeout', since: 0 }])
  })

  it('opens on time where the sentinels are heard, and before it with their news where they were not', () => {
    const heard = failingOver().wait(1600).answer('s1', claim(1, 1)).wait(400).hear({ type: 'time-passed' })
    expect(heard.state.fence.type).toBe('open')
    const unheard = failingOver().wait(2000).hear({ type: 'time-passed' }).wait(5).proven('s1', claim(2, 2))
    expect(unheard.tellings('released')).toMatchObject([{ reason: 'switched' }])
    expect(unheard.master).toEqual(node(2))
  })

  const event = { type: 'announced', sentinel: 's1', to: node(2) } as const
  const answer = { type: 'answered', sentinel: 's1', answer: claim(2, 2) } as const

  it.each([
    ['an event', [event]],
    ['an answer', [answer]],
    ['both', [event, answer]],
  ])('stays closed where one sentinel alone has told of a new master by then, in %s', (_, words) => {
    const overdue = () =>
      words
        .reduce((world, word) => world.hear(word), failingOver().pass(1950))
        .wait(50)
        .hear({ type: 'time-passed' })
    expect(overdue().state.fence).toMatchObject({ type: 'closed', until: 4000 })
    const seconded = overdue().hear(answer).answer('s2', claim(2, 2))
    expect(seconded.tellings('released')).toMatchObject([{ reason: 'switched' }])
    expect(overdue().pass(2000).tellings('released')).toMatchObject([{ reason: 'timeout' }])
  })

  const promotionBegins = {
    type: 'candidate-seen',
    candidate: node(2),
    master: node(1),
    sentinel: 's1',
    by: 'promotion',
  } as const

  it.each([2000, 40_000])('closes again when the promotion begins at last: a leader stood still for %i ms', (ms) => {
    const world = failingOver().pass(2000)
    world
      .wait(ms - 2000)
      .hear({ type: 'time-passed' })
      .hear(promotionBegins)
    expect(world.state.fence).toMatchObject({ type: 'closed', since: ms, until: ms + 2000 })
    expect(world.hear({ type: 'candidate-promoted', candidate: node(2) }).master).toEqual(node(2))
  })

  it('is not prolonged, and no second failover seen, when the promotion begins in time', () => {
    const world = failingOver().wait(60)
    const { state } = world
    expect(world.hear(promotionBegins).state).toEqual(state)
    world.hear({ type: 'candidate-promoted', candidate: node(2) }).hear(promotionBegins)
    expect(world.state.fence.type).toBe('open')
    expect(world.tellings('candidate-selected')).toHaveLength(1)
  })

  it('stays closed when the master comes back in the middle: the failover goes on all the same', () => {
    const world = settled().hear({ type: 'master-down', master: node(1) })
    world
      .hear({ type: 'candidate-seen', candidate: node(2), master: node(1), sentinel: 's1' })
      .hear({ type: 'master-back', master: node(1) })
    expect(world.state.fence.type).toBe('closed')
    expect(world.tellings('aborted')).toHaveLength(0)
  })
})

describe('a failover', () => {
  it('ends by itself where its leader has died without a word', () => {
    const world = failingOver().pass(2000)
    expect(world.lookAgainAt).toBe(30_000)
    expect(world.wait(28_000).hear({ type: 'time-passed' }).state.phase).toEqual({ type: 'steady' })
    expect(world.tellings('aborted')).toHaveLength(1)
    expect(world.lookAgainAt).toBeUndefined()
  })

  it('is joined in the middle: an answer of its leader names the candidate', () => {
    const told = { type: 'candidate-seen', candidate: node(2), master: node(1), sentinel: 's1', by: 'answer' } as const
    const world = settled().hear(told)
    expect(world.state.fence.type).toBe('closed')
    // Each answer says so until it is over: that is one failover, and writes wait for it once.
    world.pass(2000).wait(20_000).hear(told).wait(20_000).hear(told)
    expect(world.state.fence.type).toBe('open')
    expect(world.tellings('candidate-selected')).toHaveLength(1)
    expect(world.hear({ type: 'candidate-promoted', candidate: node(2) }).master).toEqual(node(2))
  })

  it('with a candidate is given up by its leader alone, not by who was not elected', () => {
    const world = failingOver().hear({ type: 'failover-ended', master: node(1), sentinel: 's2' })
    expect(world.state.fence.type).toBe('closed')
    expect(world.hear({ type: 'failover-ended', master: node(1), sentinel: 's1' }).state.fence.type).toBe('open')
  })

  it('is over before it began when the master comes back', () => {
    const world = settled()
      .hear({ type: 'master-down', master: node(1) })
      .hear({ type: 'master-back', master: node(1) })
    expect(world.tellings('aborted')).toHaveLength(1)
  })

  it('has a reason, and the graver one counts', () => {
    const world = settled().hear({ type: 'failover-started', master: node(1) })
    expect(world.state.phase).toMatchObject({ reason: 'requested' })
    expect(world.hear({ type: 'master-down', master: node(1) }).state.phase).toMatchObject({ reason: 'master-down' })
  })

  it('of the master before counts where a sentinel that has not heard of the switch leads it', () => {
    const switched = () => settled().proven('s1', claim(2, 2)).answer('s2', claim(2, 2))
    const late = { type: 'candidate-seen', master: node(1), sentinel: 's3' } as const
    const world = switched().hear({ ...late, candidate: node(3) })
    expect(world.state.fence.type).toBe('closed')
    expect(world.hear({ type: 'candidate-promoted', candidate: node(3) }).master).toEqual(node(3))
    expect(switched().hear({ ...late, candidate: node(2) }).state.fence.type).toBe('open')
  })

  it('of another master than the one that is believed is old news', () => {
    const world = settled()
      .proven('s1', claim(2, 2))
      .hear({ type: 'master-down', master: node(1) })
    expect(world.state.phase).toEqual({ type: 'steady' })
    expect(world.tellings('failover-detected')).toHaveLength(0)
  })
})
