import type { EventEmitter } from 'node:events'
import { createRequire } from 'node:module'
import type { Options, Redis } from '@switchmaster/client'
import { expect, it } from 'vitest'
import { until } from '../../../../../e2e/src/base/wait.js'
import { clientHere } from '../../../../../e2e/src/clients/client-here.js'
import { startLocal, startWriters } from '../../../../../e2e/src/index.js'
import { optionsFor } from '../../support.js'
import { cutConnections, describeOutcomes, killMaster, noOutcomes, outcomeOf, partition, TIMINGS } from './faults.js'

type Fault = 'kill' | 'partition' | 'cut'

const repeat = (times: number, faults: readonly Fault[]): readonly Fault[] => Array(times).fill(faults).flat()

const SCHEDULES = [
  { name: '50 cut connections and 20 kills', faults: repeat(10, ['cut', 'cut', 'kill', 'cut', 'cut', 'cut', 'kill']) },
  { name: '50 kills and 10 partitions', faults: repeat(10, ['kill', 'kill', 'kill', 'kill', 'kill', 'partition']) },
]

interface Job {
  readonly id: string
  readonly data: string
}

interface Queue extends EventEmitter {
  add(name: string, data: string): Promise<Job>
  getJobCountByTypes(...types: string[]): Promise<number>
  close(): Promise<void>
}

// BullMQ is installed with the other integrations, outside the workspace.
const { Queue, Worker } = createRequire(new URL('../../../../../../neighbours/', import.meta.url))('bullmq') as {
  Queue: new (name: string, options: object) => Queue
  Worker: new (
    name: string,
    run: (job: Job) => Promise<void>,
    options: object,
  ) => EventEmitter & { close(force: boolean): Promise<void> }
}

it.for(SCHEDULES)(
  'BullMQ accepts every job and runs it once, through $name',
  {
    timeout: 900_000,
  },
  async ({ name, faults }, { signal }) => {
    await using cluster = await startLocal({ ...TIMINGS, network: 'proxied' })
    const place = await cluster.place('application')
    await using stack = new AsyncDisposableStack()
    const outcomes = noOutcomes()
    const confirmed: string[] = []
    const stalled: string[] = []
    let [adding, caught] = [0, 0]
    /** The job IDs under which the worker received each payload. A job that was added twice has two. */
    const received = new Map<string, string[]>()
    const run = async ({ id, data }: Job) => void received.set(data, [...(received.get(data) ?? []), id])
    const connect = (more?: Options): Redis =>
      stack.use(new (clientHere().Redis)(optionsFor(cluster, { durable: true, ...more }))).on('error', () => {})

    const { queue, writers } = place.run(() => {
      const queue = new Queue('jobs', { connection: connect(), defaultJobOptions: { removeOnComplete: true } })
      // A lock outlasts any failover, so a job stalls only if its worker has lost a reply.
      const settings = { concurrency: 50, lockDuration: 30_000, stalledInterval: 1000, maxStalledCount: faults.length }
      const worker = new Worker('jobs', run, { ...settings, connection: connect({ maxRetriesPerRequest: null }) })
      for (const emitter of [queue, worker]) emitter.on('error', () => {})
      worker.on('stalled', (id: string) => stalled.push(id))
      const write = async (payload: string) => {
        adding++
        const outcome = await outcomeOf(queue.add('job', payload))
        adding--
        outcomes[outcome]++
        if (outcome !== 'succeeded') throw new Error(outcome)
        confirmed.push(payload)
        return undefined
      }
      const writers = startWriters({ write, count: 8 })
      stack.defer(
        async () => void (await Promise.all([writers.stop({ drainMs: 0 }), worker.close(true), queue.close()])),
      )
      return { queue, writers }
    })

    let partitions = 0
    for (const fault of faults) {
      await writers.acknowledge(100)
      const { master, replicas, sentinels } = cluster
      if (fault === 'cut') caught += await cutConnections(cluster, place, () => adding, signal)
      else if (fault === 'kill') await killMaster(cluster, () => writers.acknowledge(20), signal)
      // The application is cut off with the master in every other partition, and reaches both sides in the rest.
      else if (++partitions % 2 === 0) await partition(cluster, [master, place], {}, signal)
      else await partition(cluster, master, { from: [...replicas, ...sentinels] }, signal)
    }
    await writers.acknowledge(100)
    await writers.stop({ drainMs: 30_000 })
    const isEmpty = async () =>
      (await place.run(() => queue.getJobCountByTypes('waiting', 'active'))) === 0 || undefined
    await until(isEmpty, { timeoutMs: 60_000, what: 'the worker to finish every job', signal })

    const lost = confirmed.filter((payload) => !received.has(payload))
    const addedTwice = [...received].filter(([, ids]) => new Set(ids).size > 1)
    const runTwice = [...received.values()].filter((ids) => new Set(ids).size < ids.length)
    console.log(
      `BullMQ, ${name}: add() ${describeOutcomes(outcomes)}, ${caught} in flight at a cut; ` +
        `${lost.length} jobs lost, ${stalled.length} stalled, ${addedTwice.length} added twice, ${runTwice.length} processed twice`,
    )
    expect(outcomes).toEqual({ ...noOutcomes(), succeeded: confirmed.length })
    expect({ lost, stalled, addedTwice, runTwice }).toEqual({ lost: [], stalled: [], addedTwice: [], runTwice: [] })
    expect(caught).toBeGreaterThanOrEqual(faults.filter((fault) => fault === 'cut').length)
  },
)
