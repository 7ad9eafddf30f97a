import type { EventEmitter } from 'node:events'
import { createRequire } from 'node:module'
import type { Options, Redis } from '@switchmaster/client'
import { expect, it } from 'vitest'
import { clientHere } from '../../../../../src/clients/client-here.js'
import { startLocal, startWriters } from '../../../../../src/index.js'
import { until } from '../../../../../src/until.js'
import { optionsFor } from '../../support.js'
import { BOTH_OPTIONS, describeOutcomes, killMaster, noOutcomes, outcomeOf, partition, TIMINGS } from './faults.js'

const KILLS = 50
const PARTITIONS = 10
const FAULTS = KILLS + PARTITIONS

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
const { Queue, Worker } = createRequire(new URL('../../../../../../../neighbours/', import.meta.url))('bullmq') as {
  Queue: new (name: string, options: object) => Queue
  Worker: new (
    name: string,
    run: (job: Job) => Promise<void>,
    options: object,
  ) => EventEmitter & { close(force: boolean): Promise<void> }
}

it(`BullMQ loses no confirmed job and adds none twice, through ${KILLS} kills and ${PARTITIONS} partitions`, {
  timeout: 900_000,
}, async ({ signal }) => {
  await using cluster = await startLocal({ ...TIMINGS, network: 'proxied' })
  const place = await cluster.place('application')
  await using stack = new AsyncDisposableStack()
  const outcomes = noOutcomes()
  const confirmed: string[] = []
  /** The job IDs under which the worker received each payload. A job that was added twice has two. */
  const received = new Map<string, string[]>()
  const run = async ({ id, data }: Job) => void received.set(data, [...(received.get(data) ?? []), id])
  const connect = (more?: Options): Redis =>
    stack.use(new (clientHere().Redis)(optionsFor(cluster, { ...BOTH_OPTIONS, ...more }))).on('error', () => {})

  const { queue, writers } = place.run(() => {
    const queue = new Queue('jobs', { connection: connect(), defaultJobOptions: { removeOnComplete: true } })
    // A job whose worker lost the reply to its fetch is stalled, and returns to the queue within seconds.
    const settings = { concurrency: 50, lockDuration: 5000, stalledInterval: 1000, maxStalledCount: FAULTS }
    const worker = new Worker('jobs', run, { ...settings, connection: connect({ maxRetriesPerRequest: null }) })
    for (const emitter of [queue, worker]) emitter.on('error', () => {})
    const write = async (payload: string) => {
      const outcome = await outcomeOf(queue.add('job', payload))
      outcomes[outcome]++
      if (outcome !== 'succeeded' && outcome !== 'executed') throw new Error(outcome)
      confirmed.push(payload)
      return undefined
    }
    const writers = startWriters({ write, count: 8 })
    stack.defer(async () => void (await Promise.all([writers.stop({ drainMs: 0 }), worker.close(true), queue.close()])))
    return { queue, writers }
  })

  for (let fault = 1; fault <= FAULTS; fault++) {
    await writers.acknowledge(100)
    const { master, replicas, sentinels } = cluster
    const turn = fault / (FAULTS / PARTITIONS)
    if (!Number.isInteger(turn)) await killMaster(cluster, () => writers.acknowledge(20), signal)
    // The application is cut off with the master in every other partition, and reaches both sides in the rest.
    else if (turn % 2 === 0) await partition(cluster, [master, place], {}, signal)
    else await partition(cluster, master, { from: [...replicas, ...sentinels] }, signal)
  }
  await writers.acknowledge(100)
  await writers.stop({ drainMs: 30_000 })
  const isEmpty = async () => (await place.run(() => queue.getJobCountByTypes('waiting', 'active'))) === 0 || undefined
  await until(isEmpty, { timeoutMs: 60_000, what: 'the worker to finish every job', signal })

  const lost = confirmed.filter((payload) => !received.has(payload))
  const addedTwice = [...received].filter(([, ids]) => new Set(ids).size > 1)
  const runTwice = [...received.values()].filter((ids) => new Set(ids).size < ids.length)
  console.log(
    `BullMQ, ${KILLS} kills and ${PARTITIONS} partitions: add() ${describeOutcomes(outcomes)}; ` +
      `${lost.length} jobs lost, ${addedTwice.length} added twice, ${runTwice.length} processed twice`,
  )
  expect({ lost, addedTwice, uncertain: outcomes.unknown }).toEqual({ lost: [], addedTwice: [], uncertain: 0 })
})
