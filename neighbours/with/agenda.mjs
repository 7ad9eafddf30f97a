import { Agenda } from 'agenda'

/** Jobs that are to run at once. */
export const start = async ({ library: { RedisBackend }, connect, options, prefix }) => {
  const ran = []
  const connection = options ? { redisOptions: options } : { redis: connect({ maxRetriesPerRequest: null }) }
  const backend = new RedisBackend({ ...connection, keyPrefix: `${prefix}:`, channelName: prefix })
  const agenda = new Agenda({ backend, processEvery: 200, removeOnComplete: true })
  for (const emitter of [agenda, backend.notificationChannel]) emitter.on('error', () => {})
  agenda.define('job', async ({ attrs }) => void ran.push(attrs.data.id))
  await agenda.start()
  return { work: (id) => agenda.now('job', { id }), found: () => ran }
}
