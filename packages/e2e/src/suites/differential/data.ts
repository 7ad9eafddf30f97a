import type { Redis } from 'ioredis'
import { DATABASES } from './actions/client.js'
import { fixedKey } from './actions/connection.js'
import type { Program } from './program.js'

/** Empties a server, and writes the keys that the programs expect to find. */
export const prepareData = async (redis: Redis, programs: readonly Program[], version: number): Promise<void> => {
  await redis.flushall()
  await redis.script('FLUSH')
  if (version >= 7) await redis.function('FLUSH')
  for (const db of DATABASES) {
    await redis.select(db)
    await redis.mset(
      programs.flatMap(({ options, namespace }) => [options.keyPrefix + fixedKey(namespace), `db ${db}`]),
    )
  }
}

const readStream = async (redis: Redis, key: string): Promise<unknown> => {
  const groups = (await redis.xinfo('GROUPS', key)) as unknown[][]
  const field = (group: unknown[], name: string): unknown => group[group.indexOf(name) + 1]
  const positions = groups.map((group) => ['name', 'pending', 'last-delivered-id'].map((name) => field(group, name)))
  return [await redis.xrangeBuffer(key, '-', '+'), positions]
}

const readValue = async (redis: Redis, key: string): Promise<unknown> => {
  const type = await redis.type(key)
  if (type === 'list') return redis.lrangeBuffer(key, 0, -1)
  if (type === 'hash') return redis.hgetall(key)
  if (type === 'set') return (await redis.smembers(key)).sort()
  if (type === 'zset') return redis.callBuffer('zrange', key, 0, -1, 'WITHSCORES')
  if (type === 'stream') return readStream(redis, key)
  const value = (await redis.getBuffer(key))?.toString('latin1')
  // The header of a HyperLogLog caches the last count, which is not data.
  return value?.startsWith('HYLL') ? value.slice(16) : value
}

/** Every key of every database, as `db<number> <key>`, with its value and whether it expires. */
export const readData = async (redis: Redis): Promise<readonly (readonly [string, unknown])[]> => {
  const entries: (readonly [string, unknown])[] = []
  for (const [, db = ''] of (await redis.info('keyspace')).matchAll(/^db(\d+):/gm)) {
    await redis.select(db)
    const read = async (key: string): Promise<readonly [string, unknown]> => {
      const [value, ttl] = await Promise.all([readValue(redis, key), redis.ttl(key)])
      return [`db${db} ${key}`, ttl < 0 ? value : { expiring: value }]
    }
    entries.push(...(await Promise.all((await redis.keys('*')).sort().map(read))))
  }
  return entries
}
