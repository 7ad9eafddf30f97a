import { expect, it } from 'vitest'
import { effectOf, showsData, withoutExpiry } from '../../../src/commands/effects.js'

const callOf = (line: string) => {
  const [name = '', ...args] = line.split(' ')
  return { name, args }
}

it.each([
  ['EXPIRE k 60', 'none'],
  ['expire k 59', 'overwrites'],
  ['expire k soon', 'overwrites'],
  ['pexpire k 3600', 'overwrites'],
  ['expireat k 4102444800', 'overwrites'],
  ['getex k', 'none'],
  ['getex k PX 60000', 'none'],
  ['getex k EX 1', 'overwrites'],
  ['hgetex h PXAT 1 FIELDS 1 f', 'overwrites'],
  ['incr n', 'adds'],
  ['set k v EX 1 NX', 'adds'],
  ['set k nx', 'overwrites'],
  ['zadd z NX 1 a', 'adds'],
  ['zadd z 1 nx', 'overwrites'],
  ['xadd s * f v', 'adds'],
  ['xadd s MAXLEN 5 * f v', 'overwrites'],
  ['sort l ALPHA', 'none'],
  ['sort l STORE to', 'overwrites'],
  ['del k', 'removes'],
  ['json.set k $ 1', 'removes'],
])('%s has the effect %s', (line, effect) => {
  expect(effectOf(callOf(line))).toBe(effect)
})

it('a moved element only counts as shown if it stays in its list', () => {
  const lines = ['lmove a a LEFT RIGHT', 'lmove a b LEFT RIGHT', 'getex k', 'getdel k', 'set k k']
  expect(lines.map((line) => showsData(callOf(line)))).toEqual([true, false, true, false, false])
})

it.each([
  ['getex k EX 1', 'get k'],
  ['hgetex fields EX 1 FIELDS 2 a fields', 'hmget fields a fields'],
  ['sort l ALPHA', 'sort l ALPHA'],
  ['sort l STORE to', undefined],
  ['getdel k', undefined],
])('%s is read again as %s', (line, expected) => {
  expect(withoutExpiry(callOf(line))).toEqual(expected && callOf(expected))
})
