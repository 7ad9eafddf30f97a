import { expect, it } from 'vitest'
import { Timeouts } from '../../../src/ioredis/timeouts.js'

const setUp = () => {
  const timers = []
  const expired = []
  const clock = {
    time: 0,
    now: () => clock.time,
    timer(ms, task) {
      const timer = { at: clock.time + ms, task, hasRef: true }
      timers.push(timer)
      return { ref: () => (timer.hasRef = true), unref: () => (timer.hasRef = false) }
    },
  }
  const pending = () => timers.filter(({ hasFired }) => !hasFired)
  const advanceTo = (time) => {
    for (; clock.time < time; clock.time++)
      for (const timer of pending().filter(({ at }) => at <= clock.time))
        Object.assign(timer, { hasFired: true }).task()
  }
  const timeouts = new Timeouts(clock)
  const start = (name, ms, reject = ({ message }) => expired.push(`${message} at ${clock.time}`)) =>
    timeouts.start({ reject }, ms, () => new Error(name))
  return { timeouts, timers, expired, pending, advanceTo, start }
}

it('ends each command at its own deadline, unless it is cancelled', () => {
  const { timeouts, expired, advanceTo, start } = setUp()
  const first = start('first', 100)
  advanceTo(10)
  start('second', 100)
  const middle = start('middle', 100)
  start('short', 20)
  advanceTo(15)
  start('third', 100)
  const last = start('last', 100)
  for (const timeout of [middle, last, first, first]) timeouts.cancel(timeout)
  start('fourth', 100)
  advanceTo(300)
  expect(expired).toEqual(['short at 30', 'second at 110', 'third at 115', 'fourth at 115'])
})

it('needs one timer for commands that follow each other, and for those that run together', () => {
  const { timeouts, timers, start } = setUp()
  for (let count = 0; count < 1000; count++) timeouts.cancel(start('sequential', 100))
  for (let count = 0; count < 1000; count++) start('concurrent', 100)
  expect(timers).toHaveLength(1)
})

it('keeps the process alive only while a command waits, and leaves no timer behind', () => {
  const { timeouts, pending, advanceTo, start } = setUp()
  const refs = () => pending().map(({ hasRef }) => hasRef)
  timeouts.cancel(start('first', 100))
  expect(refs()).toEqual([false])
  advanceTo(50)
  const second = start('second', 100)
  expect(refs()).toEqual([true])
  advanceTo(120)
  expect(refs()).toEqual([true])
  timeouts.cancel(second)
  expect(refs()).toEqual([false])
  advanceTo(200)
  expect(refs()).toEqual([])
})

it('goes on after a rejection that throws', () => {
  const { expired, advanceTo, start } = setUp()
  start('first', 10, (error) => {
    throw error
  })
  start('second', 10)
  expect(() => advanceTo(20)).toThrow('first')
  advanceTo(20)
  expect(expired).toEqual(['second at 11'])
})
