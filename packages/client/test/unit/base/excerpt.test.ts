import { expect, it } from 'vitest'
import { excerpt } from '../../../src/base/excerpt.js'
import { dataError } from '../../../src/connection/errors.js'

it('what somebody else has said is quoted on one line, printable and short', () => {
  expect(excerpt('WRONGPASS try again')).toBe('WRONGPASS try again')
  expect(excerpt('a\r\nb\u001b[2J\u2028\u202e')).toBe('a\\u000d\\u000ab\\u001b[2J\\u2028\\u202e')
  expect(excerpt('x'.repeat(5_000_000))).toBe(`${'x'.repeat(200)}...`)
})

it('a message of ours quotes a server in this way', () => {
  const { message } = dataError({ host: 'h', port: 1 }, new Error(`\u001b[31m${'x'.repeat(1_000_000)}`))
  expect(message).toMatch(/^cannot use h:1, the node that the sentinels report \(\\u001b\[31mx+\.\.\.\): /)
  expect(message.length).toBeLessThan(400)
})
