import { describe, expect, it } from 'vitest'
import type { Claim } from '../../../src/sentinels/answer.js'
import { claim, node, SENTINELS, World } from './world.js'

describe('the first discovery', () => {
  it('waits for the last sentinel although a majority agrees, because it may be leading a failover', () => {
    const world = new World().answer('s1', claim(1, 4)).answer('s3', claim(1, 4))
    expect(world.master).toBeUndefined()
    expect(world.answer('s2', claim(1, 4)).master).toEqual(node(1))
    expect(world.tellings('discovered')).toHaveLength(1)
  })

  it('follows the majority when the last sentinel stays silent for the whole budget', () => {
    const world = new World(400).answer('s1', claim(1, 4)).answer('s3', claim(1, 4))
    expect(world.lookAgainAt).toBe(400)
    expect(world.pass(400).master).toEqual(node(1))
  })

  it('gives the majority time to learn of a promotion that the leader has just recorded', () => {
    const world = new World().answer('s1', claim(2, 5)).answer('s2', claim(1, 4)).answer('s3', claim(1, 4))
    expect(world.master).toBeUndefined()
    expect(world.wait(100).answer('s2', claim(2, 5)).master).toEqual(node(2))
  })

  it('does not wait for a sentinel that lags behind the majority', () => {
    const world = new World().answer('s1', claim(1, 4)).answer('s2', claim(2, 5)).answer('s3', claim(2, 5))
    expect(world.master).toEqual(node(2))
  })

  it('takes the highest epoch once everybody has answered', () => {
    const world = new World().answer('s1', claim(1, 4)).answer('s2', claim(2, 5))
    expect(world.master).toBeUndefined()
    expect(world.answer('s3', claim(3, 3)).master).toEqual(node(2))
  })

  it('waits for a silent sentinel until the budget is used up, and says when that is', () => {
    const world = new World(400).answer('s1', claim(1, 4)).answer('s2', claim(2, 5))
    expect(world.lookAgainAt).toBe(400)
    expect(world.wait(399).hear({ type: 'time-passed' }).master).toBeUndefined()
    expect(world.wait(1).hear({ type: 'time-passed' }).master).toEqual(node(2))
    expect(world.lookAgainAt).toBeUndefined()
  })

  it('does not wait for sentinels that cannot be reached', () => {
    const world = new World().hear({ type: 'lost', sentinel: 's1' }).hear({ type: 'lost', sentinel: 's2' })
    expect(world.answer('s3', claim(1, 1)).master).toEqual(node(1))
  })

  it('finds nothing where nobody knows the name', () => {
    const world = new World()
    for (const sentinel of ['s1', 's2', 's3']) world.answer(sentinel, 'unknown-name')
    expect(world.wait(1000).hear({ type: 'time-passed' }).master).toBeUndefined()
  })

  it('waits for sentinels that are only learnt from the first answer', () => {
    const world = new World(400, ['service'])
    world.hear({ type: 'members', sentinels: ['service', 's2', 's3'] }).answer('service', claim(1, 1))
    expect(world.master).toBeUndefined()
    expect(world.answer('s2', claim(2, 2)).answer('s3', claim(2, 2)).master).toEqual(node(2))
  })
})

describe('a candidate that is announced during the first discovery', () => {
  const announced = () =>
    new World(5000).hear({ type: 'candidate-seen', candidate: node(2), master: node(1), sentinel: 's1' })
  const allAnswer = (world: World, answer: Claim) => {
    for (const sentinel of SENTINELS) world.answer(sentinel, answer)
    return world
  }

  it.each([0, 3000])('pauses writes to the master that is found %i ms later', (ms) => {
    const world = allAnswer(announced().wait(ms), claim(1, 1))
    expect(world.master).toEqual(node(1))
    expect(world.state.fence.type).toBe('closed')
    expect(world.tellings('released')).toEqual([])
    expect(world.hear({ type: 'candidate-promoted', candidate: node(2) }).master).toEqual(node(2))
  })

  it('pauses nothing if it is the master by then', () => {
    expect(allAnswer(announced(), claim(2, 2)).state.fence.type).toBe('open')
  })

  it('pauses nothing if the failover was aborted', () => {
    const world = announced().hear({ type: 'failover-ended', master: node(1), sentinel: 's1' })
    expect(allAnswer(world, claim(1, 1)).state.fence.type).toBe('open')
  })
})
