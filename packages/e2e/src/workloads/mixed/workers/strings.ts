import type { Worker } from '../context.js'

/** SET of a key that nothing else writes. */
export const set: Worker = {
  restMs: 10,
  count: 3,
  begin:
    ({ redis, ledger }) =>
    () =>
      ledger.writeApart('set', 'set', (key, value) => redis.set(key, value)),
}

/** INCR of a key that nothing else writes: its value is how often that was done. */
export const incr: Worker = {
  restMs: 10,
  count: 3,
  begin:
    ({ redis, ledger }) =>
    () =>
      ledger.writeApart('incr', 'count', (key) => redis.incr(key)),
}

/** SET of the same key, ever again, and a GET after each of them. */
export const ownWrites: Worker = {
  restMs: 10,
  count: 2,
  begin:
    ({ redis, ledger }, worker) =>
    async () => {
      const key = `own:${worker}`
      await ledger.write('overwrite', key, (value) => redis.set(key, value))
      await ledger.ask('read', key, () => redis.get(key))
    },
}

/** GET on a connection that never writes, so that no waiting write holds it back. */
export const reader: Worker = {
  restMs: 20,
  count: 1,
  begin: ({ open, ledger }) => {
    const redis = open()
    return () => ledger.ask('read', 'unwritten', () => redis.get('unwritten'))
  },
}

/** INCR and PUBLISH that nobody waits for. */
export const forgotten: Worker = {
  restMs: 50,
  count: 1,
  begin:
    ({ redis, ledger }) =>
    async () => {
      ledger.forget('count', (key) => void redis.incr(key))
      ledger.forget('unheard', (key, value) => void redis.publish(key, value))
    },
}
