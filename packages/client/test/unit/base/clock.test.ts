import { expect, it, vi } from 'vitest'
import { afterSteps, type Clock } from '../../../src/base/clock.js'

/** A program whose turns take so long: a timer is called back at the end of the turn in which it was due. */
const turning = (turnMs: number) => {
  let now = 0
  const timers = new Set<{ at: number; task: () => void }>()
  const clock: Clock = {
    now: () => now,
    after(ms, task) {
      const timer = { at: now + ms, task }
      timers.add(timer)
      return () => timers.delete(timer)
    },
  }
  const runFor = (turns: number) => {
    for (let turn = 0; turn < turns; turn++) {
      now += turnMs
      for (const timer of [...timers]) if (timer.at <= now && timers.delete(timer)) timer.task()
    }
  }
  return { clock, runFor }
}

const turnsUntil = (turnMs: number, ms: number): number => {
  const { clock, runFor } = turning(turnMs)
  let isOver = false
  afterSteps(clock, ms, () => {
    isOver = true
  })
  let turns = 0
  for (; !isOver; turns++) runFor(1)
  return turns
}

it('a limit in steps is one in time, but for a program whose turns take longer than a step', () => {
  expect(turnsUntil(1, 2050)).toBe(2050)
  expect(turnsUntil(300, 2000)).toBe(20)
})

it('a limit in steps can be called off at any time', () => {
  const { clock, runFor } = turning(300)
  const cancel = afterSteps(clock, 2000, () => {
    throw new Error('too late')
  })
  runFor(10)
  cancel()
  runFor(20)
})

it('does not keep the fake timers that were installed while it was loaded', async () => {
  vi.resetModules()
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'setImmediate', 'queueMicrotask'] })
  const clock = await import('../../../src/base/clock.js').finally(() => vi.useRealTimers())
  const after = (task: () => void) => clock.systemClock.after(1, task)
  const schedulers = [clock.nextTick, clock.queueMicrotask, clock.setImmediate, after]
  const called = schedulers.map((schedule) => new Promise((resolve) => schedule(() => resolve('called'))))
  expect(await Promise.all(called)).toEqual(['called', 'called', 'called', 'called'])
})
