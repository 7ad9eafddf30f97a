import type { SwitchmasterWorkerContext, Worker } from '../context.js'
import type { Result } from '../ledger.js'

const SMALL = 10
const LARGE = 300
/** Each so many bursts one is large. */
const LARGE_EVERY = 20

/** RPUSH, many in one tick: eight and more are joined into one write. */
export const burst: Worker = {
  restMs: 50,
  count: 1,
  begin: ({ redis, ledger }) => {
    let round = 0
    return () => {
      const count = ++round % LARGE_EVERY === 0 ? LARGE : SMALL
      const push = () => ledger.write('burst', 'burst', (value) => redis.rpush('burst', value))
      return Promise.all(Array.from({ length: count }, push))
    }
  },
}

/** RPUSH, several in a pipeline. */
export const pipeline: Worker = {
  restMs: 40,
  count: 1,
  begin:
    ({ redis, ledger }) =>
    () =>
      ledger.writeTogether('pipeline', 'pipeline', 5, async (values) => {
        const commands = redis.pipeline()
        for (const value of values) commands.rpush('pipeline', value)
        return (await commands.exec()) as readonly Result[] | null
      }),
}

/** RPUSH, several in a transaction. */
export const multi: Worker = {
  restMs: 40,
  count: 1,
  begin:
    ({ redis, ledger }) =>
    () =>
      ledger.writeTogether('multi', 'multi', 4, async (values) => {
        const commands = redis.multi()
        for (const value of values) commands.rpush('multi', value)
        return (await commands.exec()) as readonly Result[] | null
      }),
}

/**
 * Two that compare and set: each transaction counts `watched` up and adds itself to `watchers`, so that the one is as
 * long as the other is high for as long as nobody's change was overwritten.
 */
export const watch: Worker<SwitchmasterWorkerContext> = {
  restMs: 20,
  count: 2,
  begin:
    ({ pool, ledger }) =>
    () =>
      ledger.writeTogether('watch', 'watchers', 1, ([value = '']) =>
        pool.use(async (redis) => {
          await redis.watch('watched')
          const seen = Number(await redis.get('watched'))
          const commands = redis.multi().rpush('watchers', value)
          return (await commands.set('watched', seen + 1).exec()) as readonly Result[] | null
        }),
      ),
}

/** RPUSH by a script. */
export const script: Worker = {
  restMs: 20,
  count: 1,
  begin:
    ({ redis, ledger }) =>
    () =>
      ledger.write('eval', 'eval', (value) =>
        redis.eval("return redis.call('RPUSH', KEYS[1], ARGV[1])", 1, 'eval', value),
      ),
}

/** RPUSH that counts only once replicas have it. */
export const durable: Worker<SwitchmasterWorkerContext> = {
  restMs: 20,
  count: 2,
  begin: ({ redis, ledger, durability }, worker) => {
    const held = redis.durable(durability)
    return () => ledger.write('durable', `durable:${worker}`, (value) => held.rpush(`durable:${worker}`, value))
  },
}

/** RPUSH for requests that keep arriving during an outage. */
export const arrivals: Worker = {
  restMs: 10,
  count: 1,
  isOpenLoop: true,
  begin:
    ({ redis, ledger }) =>
    () =>
      ledger.write('burst', 'arrivals', (value) => redis.rpush('arrivals', value)),
}

/** RPUSH by a script that ignores the error of its write, as Redlock's release does. */
export const protectedScript: Worker = {
  restMs: 20,
  count: 1,
  begin:
    ({ redis, ledger }) =>
    () =>
      ledger.write('eval', 'pcall', (value) =>
        redis.eval("redis.pcall('RPUSH', KEYS[1], ARGV[1]) return redis.call('LLEN', KEYS[1])", 1, 'pcall', value),
      ),
}
