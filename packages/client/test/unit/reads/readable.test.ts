import { expect, it } from 'vitest'
import { isReadable } from '../../../src/reads/readable.js'

/** The servers of the tests have no modules. The modules flag all of these commands `readonly`. */
const table = { kindOf: () => 'read' as const }

it.each([
  ['FT.SEARCH index *', true],
  ['FT.AGGREGATE index * LOAD *', true],
  ['FT.AGGREGATE index * WithCursor COUNT 10', false],
  ['FT.PROFILE index AGGREGATE QUERY * WITHCURSOR', false],
  ['FT.CURSOR READ index 17', false],
  ['FT.CONFIG SET TIMEOUT 1', false],
  ['BF.EXISTS filter a', true],
  ['BF.SCANDUMP filter 0', false],
  ['CF.COMPACT filter', false],
  ['XINFO STREAM stream', true],
  ['XINFO STREAM stream FULL', false],
  ['XINFO CONSUMERS stream group', false],
])('%s may go to a replica: %s', (line, expected) => {
  const [name = '', ...args] = line.split(' ')
  expect(isReadable({ name, args }, table)).toBe(expected)
})
