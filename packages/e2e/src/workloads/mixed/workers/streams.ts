import type { Worker } from '../context.js'

const BLOCK_MS = 500

/** Entries of a stream, each with its value as its only field. */
export const xadd: Worker = {
  restMs: 20,
  count: 1,
  begin:
    ({ redis, ledger }) =>
    () =>
      ledger.write('xadd', 'stream', (value) => redis.xadd('stream', '*', 'value', value)),
}

type Entry = readonly [id: string, fields: readonly string[]]

/** A consumer group that reads them and acknowledges what it has read. */
export const xreadgroup: Worker = {
  restMs: 0,
  count: 1,
  begin: ({ open, ledger }) => {
    const redis = open()
    // There already, or to be made again by the next round: a failover may have lost it.
    const create = () => redis.xgroup('CREATE', 'stream', 'readers', '0', 'MKSTREAM').catch(() => {})
    const created = create()
    return async () => {
      await created
      const read = await ledger.ask('xreadgroup', 'stream', () =>
        redis.xreadgroup('GROUP', 'readers', 'one', 'COUNT', 20, 'BLOCK', BLOCK_MS, 'STREAMS', 'stream', '>'),
      )
      if (read.how !== 'acknowledged') return void (await create())
      const [[, entries] = ['', []]] = (read.answer ?? []) as readonly (readonly [string, readonly Entry[]])[]
      if (entries.length > 0) await redis.xack('stream', 'readers', ...entries.map(([id]) => id)).catch(() => {})
    }
  },
}

/** Numbered messages, and a subscriber that hears them. */
export const messages: Worker = {
  restMs: 20,
  count: 1,
  begin: ({ redis, open, hear, ledger, channel }) => {
    const subscriber = open()
    subscriber.on('message', (from: string, value: string) => hear({ channel: from, value }))
    subscriber.subscribe(channel).catch(() => {})
    return () => ledger.write('publish', channel, (value) => redis.publish(channel, value))
  },
}
