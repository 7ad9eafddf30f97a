import { describe, expect, it } from 'vitest'
import { witnessOf } from '../../../src/topology/believe.js'
import { claim, node, POLICY, settled, World } from './world.js'

describe('a newer master that one sentinel alone names', () => {
  it('is not followed, whatever its epoch, and does not hide the next failover', () => {
    const world = settled().answer('s3', claim(3, 999))
    expect(world.master).toEqual(node(1))
    world.answer('s1', claim(2, 2)).answer('s2', claim(2, 2))
    expect(world.master).toEqual(node(2))
  })

  it('does not raise the epoch of the present one', () => {
    expect(settled().answer('s3', claim(1, 999)).epoch).toBe(1)
  })

  it('is not the one that a client begins with', () => {
    const world = new World().answer('s3', claim(3, 999)).answer('s1', claim(1, 1)).answer('s2', claim(1, 1))
    world.pass(400)
    expect(world.tellings('discovered')).toEqual([{ type: 'discovered', claim: claim(1, 1) }])
  })

  it('is followed where no other sentinel is heard', () => {
    const world = settled().hear({ type: 'lost', sentinel: 's1' }).hear({ type: 'lost', sentinel: 's2' })
    expect(world.answer('s3', claim(2, 2)).master).toEqual(node(2))
  })

  it('is followed as soon as it proves that it was promoted, and only in that epoch', () => {
    const world = settled().wait(100).answer('s3', claim(2, 2))
    expect(witnessOf(world.state, POLICY)).toEqual({ address: node(2), since: 100 })
    world.hear({ type: 'candidate-promoted', candidate: node(2) })
    expect(world.master).toEqual(node(2))
    expect(witnessOf(world.state, POLICY)).toBeUndefined()
    expect(world.answer('s1', claim(2, 999)).epoch).toBe(2)
  })

  it('hides no failover with its epoch, though the node is the right one', () => {
    const world = settled()
      .hear({ type: 'candidate-seen', candidate: node(2), master: node(1), sentinel: 's1' })
      .hear({ type: 'candidate-promoted', candidate: node(2) })
      .answer('s3', claim(2, 999))
    expect(world.answer('s1', claim(2, 2)).answer('s2', claim(2, 2)).epoch).toBe(2)
  })

  it('is not proved by a promotion that came to nothing, once another node was promoted', () => {
    const world = settled()
      .hear({ type: 'candidate-seen', candidate: node(2), master: node(1), sentinel: 's3' })
      .hear({ type: 'candidate-promoted', candidate: node(2) })
      .hear({ type: 'failover-ended', master: node(1), sentinel: 's3' })
      .answer('s1', claim(3, 2))
      .answer('s2', claim(3, 2))
    expect(world.answer('s3', claim(2, 999)).master).toEqual(node(3))
  })

  it('does not undo an early switch', () => {
    const world = settled()
      .hear({ type: 'candidate-seen', candidate: node(2), master: node(1), sentinel: 's1' })
      .hear({ type: 'candidate-promoted', candidate: node(2) })
    expect(world.answer('s3', claim(3, 999)).master).toEqual(node(2))
    expect(world.answer('s1', claim(2, 2)).state.belief?.type).toBe('confirmed')
  })
})
