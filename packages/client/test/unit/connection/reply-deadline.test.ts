import { expect, it } from 'vitest'
import { ReplyDeadline } from '../../../src/connection/reply-deadline.js'

it.each([
  { after: 'fast exchanges', waits: [0, 0], stallMs: 0, limitMs: 200 },
  { after: 'exchanges on a slow link', waits: [300, 300, 1], stallMs: 0, limitMs: 500 },
  { after: 'one slow reply', waits: [900, 1], stallMs: 0, limitMs: 201 },
  { after: 'stalls of the process', waits: [0, 0], stallMs: 900, limitMs: 200 },
])('after $after, a reply is overdue $limitMs ms after the first write', ({ waits, stallMs, limitMs }) => {
  let [now, idleMs] = [0, 0]
  const deadline = new ReplyDeadline({ now: () => now, idleMs: () => idleMs })
  for (const ms of waits) {
    deadline.sent()
    now += ms + stallMs
    idleMs += ms
    deadline.received()
  }
  now += 60_000
  expect(deadline.isOverdue).toBe(false)
  deadline.sent()
  now += limitMs
  deadline.sent()
  expect(deadline.isOverdue).toBe(false)
  now++
  expect(deadline.isOverdue).toBe(true)
  deadline.received()
  expect(deadline.isOverdue).toBe(false)
})
