import { AsyncLocalStorage } from 'node:async_hooks'
import { expect, it } from 'vitest'
import { CALM, FENCED, Place } from './place.js'

/** Two requests, each with a write that has to wait. */
const held = () => {
  const place = new Place()
  const request = new AsyncLocalStorage<string>()
  const leftIn: unknown[] = []
  place.leaves = () => leftIn.push(request.getStore())
  place.gate.update(FENCED)
  for (const name of ['one', 'two']) request.run(name, () => place.issue(`set ${name} 1`))
  return { place, leftIn }
}

it('what was held leaves in the context of who issued it, so that it is in the right trace', () => {
  const { place, leftIn } = held()
  place.gate.update(CALM)
  expect(leftIn).toEqual(['one', 'two'])
})

it('so it does by way of the queue that ioredis sends when it has another connection', () => {
  const { place, leftIn } = held()
  place.ready(CALM)
  expect(leftIn).toEqual(['one', 'two'])
  expect(place.gate.isReplaying).toBe(false)
})
