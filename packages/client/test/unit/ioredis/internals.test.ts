import { Redis as IORedis } from 'ioredis'
import { describe, expect, it } from 'vitest'
import { Adapter } from '../../../src/ioredis/adapter.js'
import { commandsOf } from '../../../src/ioredis/pipeline.js'

/** What is used of ioredis beyond its public types must be there in the version that is installed. */
describe('the internals of the installed ioredis', () => {
  it('collect what multi() sends', () => {
    const ended = new IORedis({ lazyConnect: true })
    ended.disconnect()
    const pipeline = ended.multi().incr('a')
    const queue = commandsOf(pipeline)
    pipeline.exec().catch(() => {})
    expect(queue.map(({ name }) => name)).toEqual(['multi', 'incr', 'exec'])
  })

  it('call setStatus at each change of state, and flushQueue when commands are given up', () => {
    const seen: string[] = []
    const redis = new IORedis({ lazyConnect: true })
    new Adapter(redis).use([
      { status: (status) => seen.push(status), flush: ({ message }) => seen.push(`flush: ${message}`) },
    ])
    redis.disconnect()
    expect(seen).toEqual(['closing', 'close', 'end', 'flush: Connection is closed.'])
    expect(redis.status).toBe('end')
  })
})
