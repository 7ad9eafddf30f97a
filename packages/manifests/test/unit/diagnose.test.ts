import { expect, it } from 'vitest'
import { excerptOf } from '../../src/cluster/diagnose.js'

it('the excerpt of a log starts at an earlier ERROR, and is otherwise its end', () => {
  const later = ['a', 'b', 'c', 'd', 'e', 'f']
  const error = '14:02:10 switchmaster redis-2: ERROR: redis.conf is unusable'
  expect(excerptOf(['before', error, ...later].join('\n'))).toEqual([error, 'a', 'b', 'c', 'd'])
  expect(excerptOf(`${later.join('\n')}\n`)).toEqual(later.slice(1))
  expect(excerptOf('')).toEqual([])
})
