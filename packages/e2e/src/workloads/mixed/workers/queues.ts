import type { Worker } from '../context.js'
import type { Result } from '../ledger.js'

const BLOCK_SECONDS = 1

/** Elements for the consumers. BLPOP leaves no trace of an element, so the list `offered` proves that its push survived. */
export const producers: Worker = {
  restMs: 20,
  count: 1,
  begin:
    ({ redis, ledger }) =>
    async () => {
      await ledger.writeTogether('queue', 'taken', 1, async ([value = '']) => {
        const commands = redis.multi().lpush('taken', value).rpush('offered', value)
        return (await commands.exec()) as readonly Result[] | null
      })
      await ledger.write('queue', 'moved', (value) => redis.lpush('moved', value))
    },
}

/** BLPOP: what it answers is in no list any more. */
export const blpop: Worker = {
  restMs: 0,
  count: 1,
  begin: ({ open, ledger }) => {
    const redis = open()
    return () => ledger.ask('blpop', 'taken', () => redis.blpop('taken', BLOCK_SECONDS))
  },
}

/** BRPOPLPUSH: what it answers is in the other list. */
export const brpoplpush: Worker = {
  restMs: 0,
  count: 1,
  begin: ({ open, ledger }) => {
    const redis = open()
    return () => ledger.ask('brpoplpush', 'moved', () => redis.brpoplpush('moved', 'arrived', BLOCK_SECONDS))
  },
}
