import type { LocalCluster } from '@switchmaster/e2e'
import { until } from '@switchmaster/e2e/internal'
import { Redis as IORedis } from 'ioredis'
import { callInLoop } from '../measuring/closed-loop.js'
import type { Address } from '../setup/cluster.js'
import { type DelayRelay, startDelayRelay } from './delay-relay.js'

/** A trial that finds more has been disturbed by other work on the machine. */
const MAX_FORWARDING_MS = 0.25

/** Gives the master the relay's address, so that the clients, the replicas and the sentinels all reach it with the delay. */
const routeThrough = async (cluster: LocalCluster, { host, port }: Address): Promise<void> => {
  const { masterName, replicas, sentinels } = cluster
  const waitFor = (what: string, look: () => Promise<unknown>, pattern: RegExp): Promise<unknown> =>
    until(async () => pattern.test(String(await look())) || undefined, { what, timeoutMs: 15_000, everyMs: 50 })
  for (const sentinel of sentinels) await cluster.command(sentinel, 'SENTINEL', 'REMOVE', masterName)
  for (const replica of replicas) {
    await cluster.command(replica, 'REPLICAOF', host, port)
    await waitFor('the replica', () => cluster.command(replica, 'INFO', 'replication'), /master_link_status:up/)
  }
  const quorum = Math.floor(sentinels.length / 2) + 1
  const allLinked = new RegExp(`(link-status,ok.*){${replicas.length}}`)
  for (const sentinel of sentinels) {
    await cluster.command(sentinel, 'SENTINEL', 'MONITOR', masterName, host, port, quorum)
    await waitFor('the sentinel', () => cluster.command(sentinel, 'SENTINEL', 'REPLICAS', masterName), allLinked)
  }
}

/** The median round trip of a `PING` in the best of several tries, because other work on the machine only adds to it. */
const pingMs = async ({ host, port }: Address): Promise<number> => {
  const redis = new IORedis({ host, port })
  const medians: number[] = []
  for (let tries = 0; tries < 8; tries++) medians.push((await callInLoop(() => redis.ping(), 1, 100)).p50Ms)
  redis.disconnect()
  return Math.min(...medians)
}

/** What a relay adds to a round trip. */
const addedMs = async (relay: Address, master: Address): Promise<number> =>
  (await pingMs(relay)) - (await pingMs(master))

/** Forwarding takes time too, so a trial relay measures how much less the real one has to wait. */
const calibratedDelayMs = async (master: Address, delayMs: number): Promise<number> => {
  using trial = await startDelayRelay(master, delayMs)
  const forwardingMs = (await addedMs(trial, master)) / 2 - delayMs
  return delayMs - Math.min(Math.max(forwardingMs, 0), MAX_FORWARDING_MS)
}

/** Puts the master behind a relay that adds `delayMs` each way. `roundTripMs` is what it then really adds to a `PING`. */
export const delayMaster = async (
  cluster: LocalCluster,
  delayMs: number,
): Promise<DelayRelay & { readonly roundTripMs: number }> => {
  const { master } = cluster
  const relay = await startDelayRelay(master, await calibratedDelayMs(master, delayMs))
  await routeThrough(cluster, relay)
  return { ...relay, roundTripMs: await addedMs(relay, master) }
}
