import { expect, it } from 'vitest'
import { stillWaiting } from '../../../src/delivery/history.js'
import type { Item } from '../../../src/ioredis/command.js'
import { Queues } from '../../../src/ioredis/queues.js'
import { command, FakeQueue, lineOf, outcomeOf } from '../delivery/fake.js'

const queueOf = (...lines: string[]): FakeQueue => {
  const queue = new FakeQueue()
  for (const line of lines) queue.push({ command: command(line) })
  return queue
}

it('tells when an item has left its queue, once, however many watch', () => {
  const queue = queueOf('a', 'b', 'c')
  const queues = new Queues({ commandQueue: queue } as never)
  const [first, second, third] = queue.items as [Item, Item, Item]
  const gone: string[] = []
  queues.whenGone(second, () => gone.push('second'))
  queues.whenGone(third, () => gone.push('third'))
  queues.whenGone(first, () => gone.push('first'))
  expect(lineOf((queue.shift() as Item).command)).toBe('a')
  expect(gone).toEqual(['first'])
  queue.shift()
  expect(gone).toEqual(['first', 'second'])
  queue.items.unshift(second)
  queue.shift()
  expect(gone).toEqual(['first', 'second'])
  queue.shift()
  expect(gone).toEqual(['first', 'second', 'third'])
  expect(queue.shift()).toBeUndefined()
})

it('tells it of one that is taken back, too', () => {
  const queue = queueOf('a', 'b', 'c')
  const queues = new Queues({ commandQueue: queue } as never)
  const gone: string[] = []
  for (const item of queue.items) queues.whenGone(item, () => gone.push(lineOf(item.command)))
  expect(queues.takeUnsent(2).map(({ command: taken }) => lineOf(taken))).toEqual(['b', 'c'])
  expect(gone).toEqual(['c', 'b'])
  queue.shift()
  expect(gone).toEqual(['c', 'b', 'a'])
})

it('forgets single commands that were given up, and with one command of a pipeline the whole of it', async () => {
  const stream = {}
  const other = {}
  const items: Item[] = [
    { command: command('set a 1') },
    { command: command('set b 1'), stream },
    { command: command('set c 1'), stream },
    { command: command('get d') },
    { command: command('get e'), stream: other },
  ]
  items[0]?.command.reject(new Error('late'))
  items[2]?.command.reject(new Error('late'))
  expect(stillWaiting(items).map((item) => lineOf(item.command))).toEqual(['get d', 'get e'])
  expect(String(await outcomeOf((items[1] as Item).command))).toContain('Command timed out')
  expect(stillWaiting([])).toEqual([])
})
