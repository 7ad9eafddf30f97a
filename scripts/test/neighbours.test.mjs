import { EventEmitter } from 'node:events'
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { REFUSED_SILENTLY } from '../../neighbours/shared/values.mjs'
import { start as startKeyv } from '../../neighbours/with/keyv.mjs'
import { start } from '../../neighbours/with/redlock.mjs'
import { judge } from '../../neighbours/worse.mjs'

const HEALTHY = { end: 'works', lost: 0, longestMs: 0, starvedMs: 0, rejected: {}, defects: {}, unmetConditions: [] }

const verdictOf = (ours, plain) =>
  judge({ fault: 'switchover()', promotionMs: 0, ours: { ...HEALTHY, ...ours }, plain: { ...HEALTHY, ...plain } })

/** Runs the lock program on a library that grants all locks at once, each with so much of its TTL left. */
async function figuresOf(remainingMs, release = () => {}) {
  const locks = remainingMs.map((ms) => ({ expiration: Date.now() + ms }))
  class Redlock extends EventEmitter {
    acquire = async () => locks.shift()
    release = async (lock) => {
      lock.expiration = 0
      release(this)
    }
  }
  const { work, defects, unmetConditions } = await start({ library: { Redlock }, connect() {} })
  const results = await Promise.allSettled(remainingMs.map((_, id) => work(id)))
  const rejected = Object.fromEntries(results.flatMap(({ reason }) => (reason ? [[reason.message, 1]] : [])))
  return { defects: defects(), rejected, unmetConditions }
}

beforeEach(() => vi.useFakeTimers({ toFake: ['Date'] }))
afterEach(() => vi.useRealTimers())

describe('a lock that is held by two', () => {
  it('is a condition not met if one of them had expired', async () => {
    expect(verdictOf(await figuresOf([500, -200]))).toEqual({
      unmetCondition: '1 held by two: a lock was 200 ms past its TTL of 1000 ms',
    })
  })

  it.each([[[500, 500]], [[-200, 500, 500]]])('fails with %j ms left', async (remainingMs) => {
    const plain = await figuresOf([500, -200])
    expect(verdictOf(await figuresOf(remainingMs), plain)).toEqual({ failure: '1 held by two' })
  })

  it.each([{ lost: 1 }, { longestMs: 1001 }, { rejected: { other: 1 } }])('does not excuse %j', async (more) => {
    expect(verdictOf({ ...(await figuresOf([500, -200])), ...more })).toHaveProperty('failure')
  })
})

describe('a release that fails in a switchover', () => {
  const refuse = () => {
    throw new Error('not released')
  }
  const retryAfter = (name) => (locks) => {
    const error = { name }
    locks.emit('error', error)
    vi.advanceTimersByTime(2000)
    throw Object.assign(new Error('not released'), { attempts: [{ votesAgainst: new Map([['client', error]]) }] })
  }

  it.each([
    ['is a condition not met after the TTL', -200, refuse, 'unmetCondition'],
    ['is one with retries too', -200, retryAfter('ResourceLockedError'), 'unmetCondition'],
    ['fails within the TTL', 500, refuse, 'failure'],
    ['fails if only its retries outlast the TTL', 500, retryAfter('ResourceLockedError'), 'failure'],
    ['fails if the client has rejected it', -200, retryAfter('UncertainWriteError'), 'failure'],
  ])('%s', async (_, remainingMs, release, verdict) => {
    expect(Object.keys(verdictOf(await figuresOf([remainingMs], release)))).toEqual([verdict])
  })
})

describe('repeated and refused work', () => {
  const FAULTS = ['switchover()', 'failover with the hook', 'planned failover', 'kill -9']

  it.each([
    [{ twice: 1 }, { durable: true }, FAULTS],
    [{ twice: 1 }, {}, FAULTS.slice(0, 3)],
    [{ twice: 1 }, { client: 'register' }, FAULTS.slice(0, 2)],
    [{ rejected: { READONLY: 1 } }, { durable: true }, FAULTS],
    [{ rejected: { READONLY: 1 } }, {}, FAULTS.slice(0, 2)],
    [{ rejected: { [REFUSED_SILENTLY]: 1 } }, {}, FAULTS],
    [{ rejected: { 'not arrived': 1 } }, { durable: true }, FAULTS.slice(0, 2)],
  ])('%j with %j fails in %j, even if ioredis does the same', (planted, row, expected) => {
    const ours = { ...HEALTHY, ...planted }
    expect(FAULTS.filter((fault) => judge({ ...row, fault, promotionMs: 0, ours, plain: ours }).failure)).toEqual(
      expected,
    )
  })

  it('a write for which Keyv resolves with false does not count as done', async () => {
    const { work } = await startKeyv({ library: { createKeyv: () => ({ set: async () => false }) }, options: {} })
    await expect(work(1)).rejects.toThrow(REFUSED_SILENTLY)
  })
})
