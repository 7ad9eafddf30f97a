import { describe, expect, it } from 'vitest'
import { claim, node, settled, type World } from './world.js'

/** One second in which the honest ones say what they always say, and s3 names node 3 with a new epoch. */
const lie = (world: World, epoch: number): World =>
  world.wait(1000).answer('s1', claim(1, 1)).answer('s2', claim(1, 1)).answer('s3', claim(3, epoch))

describe('a sentinel that is alone with a newer master', () => {
  it('is put aside after three seconds, though it names another epoch each time', () => {
    const world = settled()
    for (let epoch = 10; epoch < 13; epoch++) lie(world, epoch)
    expect(world.tellings('put-aside')).toEqual([])
    lie(world, 13)
    expect(world.tellings('put-aside')[0]).toEqual({ type: 'put-aside', sentinel: 's3', reason: 'contradicts' })
    expect(world.tellings('switched')).toEqual([])
  })

  it('is put aside at its first word when it comes back with it', () => {
    const world = settled()
    for (let epoch = 10; epoch < 14; epoch++) lie(world, epoch)
    world.hear({ type: 'lost', sentinel: 's3' })
    world.told.length = 0
    lie(world.wait(60_000), 20)
    expect(world.tellings('put-aside')).toHaveLength(1)
    expect(world.tellings('switched')).toEqual([])
  })

  it('is believed when the others come to agree', () => {
    const world = lie(settled(), 2).wait(100).answer('s1', claim(3, 2)).answer('s2', claim(3, 2))
    world.wait(10_000).answer('s3', claim(3, 2))
    expect(world.tellings('put-aside')).toEqual([])
    expect(world.master).toEqual(node(3))
  })

  it('has the others asked, where they have said nothing since', () => {
    const world = settled().answer('s3', claim(3, 9))
    expect(world.lookAgainAt).toBe(3000)
    world.wait(3000).hear({ type: 'time-passed' })
    expect(world.tellings('put-aside')).toEqual([])
    expect(world.tellings('ask')).toContainEqual({ type: 'ask', sentinel: 's1' })
  })

  it('does not have those asked over and over that answer, while one of the others is silent', () => {
    const world = settled().answer('s3', claim(3, 9)).wait(3000)
    world.answer('s2', claim(1, 1)).answer('s3', claim(3, 9))
    world.told.length = 0
    world.wait(1).answer('s2', claim(1, 1))
    expect(world.tellings('ask')).toEqual([{ type: 'ask', sentinel: 's1' }])
  })
})

describe('a sentinel whose failovers do not come', () => {
  const announce = (world: World): World =>
    world
      .hear({ type: 'candidate-seen', candidate: node(2), master: node(1), sentinel: 's3' })
      .wait(2000)
      .hear({ type: 'time-passed' })
      .hear({ type: 'failover-ended', master: node(1), sentinel: 's3' })

  it('is put aside after the second', () => {
    const world = announce(settled())
    expect(world.tellings('put-aside')).toEqual([])
    announce(world)
    expect(world.tellings('put-aside')).toEqual([{ type: 'put-aside', sentinel: 's3', reason: 'unfulfilled' }])
  })

  it('is kept where writes wait for so short a time that an honest one is late as well', () => {
    const world = settled({ fenceTimeoutMs: 100 })
    for (const by of [undefined, 'promotion'] as const) {
      world.hear({ type: 'candidate-seen', candidate: node(2), master: node(1), sentinel: 's3', ...(by && { by }) })
      world
        .wait(100)
        .hear({ type: 'time-passed' })
        .hear({ type: 'failover-ended', master: node(1), sentinel: 's3' })
    }
    expect(world.tellings('released')).toHaveLength(2)
    expect(world.tellings('put-aside')).toEqual([])
  })

  it('is forgiven for one when the next does come', () => {
    const world = announce(settled())
    world
      .hear({ type: 'candidate-seen', candidate: node(2), master: node(1), sentinel: 's3' })
      .answer('s3', claim(2, 2))
    for (const sentinel of ['s1', 's2']) world.answer(sentinel, claim(2, 2))
    world.hear({ type: 'candidate-seen', candidate: node(1), master: node(2), sentinel: 's3' })
    world.wait(2000).hear({ type: 'time-passed' })
    expect(world.tellings('put-aside')).toEqual([])
  })
  it('is not blamed again for what another one had announced and given up', () => {
    const seen = { type: 'candidate-seen', candidate: node(2), master: node(1) } as const
    const world = settled()
    world.hear({ ...seen, sentinel: 's3' }).pass(2000)
    world
      .hear({ ...seen, sentinel: 's1' })
      .hear({ type: 'forgotten', sentinel: 's1' })
      .pass(2000)
    expect(world.tellings('released')).toHaveLength(2)
    expect(world.tellings('put-aside')).toEqual([])
  })
})
