import { defectsOf } from '../shared/defects.mjs'

/** Jobs and flows. A job is there when its processor has returned. */
export const start = async ({
  library: { FlowProducer, Queue, QueueEvents, Worker },
  connect,
  options,
  prefix,
  lockDuration,
}) => {
  const ran = []
  const told = new Set()
  const patient = () => options ?? connect({ maxRetriesPerRequest: null })
  const queue = new Queue('jobs', { connection: options ?? connect(), prefix })
  const flows = new FlowProducer({ connection: options ?? connect(), prefix })
  const events = new QueueEvents('jobs', { connection: patient(), prefix })
  events.on('completed', ({ jobId }) => told.add(jobId))
  // Stalled jobs are noticed within seconds instead of half a minute.
  const settings = { prefix, concurrency: 4, lockDuration, stalledInterval: 1000 }
  const worker = new Worker('jobs', async ({ data }) => void ran.push(data.id), { ...settings, connection: patient() })
  for (const emitter of [queue, flows, events, worker]) emitter.on('error', () => {})
  await Promise.all([worker.waitUntilReady(), events.waitUntilReady()])
  const job = (id) => ({ name: 'job', queueName: 'jobs', data: { id } })
  return {
    work: (id) =>
      id % 4 === 0 ? flows.add({ ...job(id), children: [job(`child of ${id}`)] }) : queue.add('job', { id }),
    found: () => ran,
    defects: async () => ({
      ...(await defectsOf(queue, ran)),
      'finished without an event': Math.max(0, (await queue.getCompletedCount()) - told.size),
    }),
  }
}
