import { setImmediate as nextTurn } from 'node:timers/promises'
import { describe, expect, it } from 'vitest'
import { Reading } from '../../../src/base/reading.js'
import { openPair } from '../connection/joined-pair.js'

const LONG_MS = 40

const compute = (ms: number): void => {
  const from = performance.now()
  while (performance.now() - from < ms);
}

describe('what has arrived while the program was busy', () => {
  it.each([
    ['a timer', (go: () => void) => setTimeout(go, 1)],
    ['a callback of setImmediate', (go: () => void) => setImmediate(go)],
  ])('is read first, where %s goes on', async (_, later) => {
    await using pair = await openPair()
    const reading = new Reading()
    const order: string[] = []
    pair.peer.on('data', () => order.push('news'))
    pair.peer.resume()
    await new Promise<void>((resolve) => {
      later(() => {
        pair.socket.write('of another master')
        compute(LONG_MS)
        reading.whenRecent(() => resolve())
        order.push('asked')
      })
    })
    expect(order).toEqual(['asked', 'news'])
  })

  it('is read first, where the answer on another socket goes on', async () => {
    await using pair = await openPair()
    await using other = await openPair()
    const reading = new Reading()
    const order: string[] = []
    pair.peer.on('data', () => order.push('news'))
    pair.peer.resume()
    await new Promise<void>((resolve) => {
      other.peer.once('data', () => {
        pair.socket.write('of another master')
        compute(LONG_MS)
        reading.whenRecent(() => resolve())
      })
      other.peer.resume()
      other.socket.write('an answer')
    })
    expect(order).toEqual(['news'])
  })
})

it('a program that is not busy is not kept waiting', async () => {
  let now = 0
  const reading = new Reading(() => now)
  await new Promise<void>((resolve) => reading.whenRecent(resolve))
  expect(reading.isRecent).toBe(true)
  now += 25
  expect(reading.isRecent).toBe(true)
  now += 1
  expect(reading.isRecent).toBe(false)
})

it('a program that is idle between its questions pings nobody', async () => {
  let now = 0
  let pings = 0
  const reading = new Reading(() => now)
  reading.addSource(() => [nextTurn(pings++)])
  for (; now < 5000; now += 1000) await new Promise<void>((resolve) => reading.whenRecent(resolve))
  expect(pings).toBe(0)
})

it('a program whose every turn takes long is kept waiting for a few of them', async () => {
  let now = 0
  const reading = new Reading(() => now)
  let isOver = false
  const work = (): void => {
    now += 100
    if (!isOver) setImmediate(work)
  }
  work()
  const wasRecent = await new Promise((resolve) => reading.whenRecent(() => resolve(reading.isRecent)))
  isOver = true
  expect(wasRecent).toBe(true)
})

describe('a program that is busy in every turn', () => {
  /** Asks in each of `turns` slow turns. Resolves with how long before each release the socket was last read. */
  const staleness = async (turns: number, more: () => Promise<unknown>[] = () => []): Promise<number[]> => {
    await using pair = await openPair()
    let now = 0
    let readAt = 0
    const pings: Array<() => void> = []
    const reading = new Reading(() => now)
    pair.peer.on('data', () => {
      readAt = now
      for (const replied of pings.splice(0)) replied()
    })
    pair.peer.resume()
    reading.addSource(() => {
      pair.socket.write('PONG')
      return [new Promise<void>((resolve) => pings.push(resolve)), ...more()]
    })
    const ages: number[] = []
    await new Promise<void>((resolve) => {
      const work = (left: number): void => {
        if (left === 0) resolve()
        else setImmediate(work, left - 1)
        now += 100
        reading.whenRecent(() => ages.push(now - readAt))
      }
      setImmediate(work, turns)
    })
    return [...ages]
  }

  it('goes on, and only directly after the news has been read', async () => {
    const ages = await staleness(40)
    expect(ages.length).toBeGreaterThan(30)
    expect(new Set(ages)).toEqual(new Set([0]))
  })

  it.each([
    ['is no longer busy', 0, 2],
    ['no longer asks', 100, 12],
  ])('stops pinging when it %s', async (_, turnMs, mostPings) => {
    let now = 0
    let pings = 0
    const reading = new Reading(() => now)
    reading.addSource(() => [nextTurn(pings++)])
    const work = async (turns: number, ms: number, each = () => {}): Promise<number> => {
      pings = 0
      for (let turn = 0; turn < turns; turn++) {
        now += ms
        each()
        await nextTurn()
      }
      return pings
    }
    expect(await work(10, 100, () => reading.whenRecent(() => {}))).toBeGreaterThan(0)
    expect(await work(50, turnMs)).toBeLessThanOrEqual(mostPings)
  })

  it('is not stopped by a source that never answers', async () => {
    const ages = await staleness(40, () => [new Promise(() => {})])
    expect(ages.length).toBeGreaterThan(25)
    expect(new Set(ages)).toEqual(new Set([0]))
  })
})

it('lets the loop turn in a busy program whose pings fail at once', async () => {
  let [now, pings] = [0, 0]
  const reading = new Reading(() => now)
  reading.addSource(() => (++pings < 1000 ? [Promise.reject(new Error('closed'))] : []))
  for (let turn = 0; turn < 5; turn++) {
    reading.whenRecent(() => {})
    now += 100
    await new Promise((resolve) => globalThis.setImmediate(resolve))
  }
  expect(pings).toBeGreaterThan(0)
  expect(pings).toBeLessThan(50)
})
