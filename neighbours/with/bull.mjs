import { defectsOf } from '../shared/defects.mjs'

/** Jobs. One is there when its processor has returned. */
export const start = async ({ library: { default: Queue }, connect, options, prefix, lockDuration }) => {
  const ran = []
  const createClient = () => connect({ maxRetriesPerRequest: null, enableReadyCheck: false })
  const connection = options ? { redis: options } : { createClient }
  const queue = new Queue('jobs', { ...connection, prefix, settings: { lockDuration, stalledInterval: 1000 } })
  queue.on('error', () => {})
  queue.process(4, async ({ data }) => void ran.push(data.id))
  await queue.isReady()
  return { work: (id) => queue.add({ id }), found: () => ran, defects: () => defectsOf(queue, ran) }
}
