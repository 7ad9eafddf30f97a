import { expect, it, vi } from 'vitest'
import { TrailingRole } from '../../../src/writes/trailing-role.js'

it('stops within the first window of a burst, and resumes after a quiet one', () => {
  const planTrailer = vi.fn()
  const connector = { joinedWrites: { planTrailer, releaseUnjoined() {} }, watch: { facts: {} } }
  const trailing = new TrailingRole({ redis: { status: 'ready' }, connector })
  const addsRole = () => {
    planTrailer.mockClear()
    // A new connection has no ROLE planned.
    trailing.status('connect')
    trailing.forward({ name: 'incr', args: ['n'] }, undefined, () => {})
    return planTrailer.mock.calls.length > 0
  }
  trailing.count(0, 0)
  trailing.count(1000, 10)
  expect(addsRole()).toBe(true)
  trailing.count(1001, 11)
  expect(addsRole()).toBe(false)
  trailing.count(1002, 100)
  trailing.count(1003, 150)
  expect(addsRole()).toBe(false)
  trailing.count(1004, 200)
  expect(addsRole()).toBe(true)
})
