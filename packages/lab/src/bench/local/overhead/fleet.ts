import { setTimeout as sleep } from 'node:timers/promises'
import { Redis as IORedis } from 'ioredis'
import { meanOf } from '../../statistics.js'
import { interleave } from '../measuring/interleave.js'
import type { ResultTable } from '../measuring/result-table.js'
import { readUsage, type Usage, usageBetween } from '../measuring/server-usage.js'
import { type Address, sentinelOptions, startCluster } from '../setup/cluster.js'
import { startClientProcess } from '../setup/start-client.js'
import type { ServicesApi } from './fleet-process.js'
import { CONTESTANTS, type Contestant, type FleetCase, type FleetSample, fleetTable } from './fleet-table.js'

const PROCESS = new URL('./fleet-process.js', import.meta.url)
const SERVICES = 40
const PROCESSES = 2
const QUIET = { perSecond: 1, durationMs: 2_000 } as const
const BUSY = { perSecond: 30, durationMs: 1_000 } as const
/** After a change of the rate, the clients have this long to adapt. */
const LEAD_IN_MS = 300
const WARM_UP_MS = 2_000

interface Fleet {
  setRate(perSecond: number): Promise<unknown>
  measure(durationMs: number): Promise<FleetSample>
}

/** Returns a function that measures a server for a while. */
const openMeter = ({ host, port }: Address, stack: AsyncDisposableStack): ((ms: number) => Promise<Usage>) => {
  const server = stack.adopt(new IORedis({ host, port, enableReadyCheck: false }), (redis) => redis.disconnect())
  return async (ms) => {
    const before = await readUsage(server)
    await sleep(ms)
    return usageBetween(before, await readUsage(server), SERVICES)
  }
}

/** Each fleet has its own cluster, so that it can stay connected while another one is measured. */
const startFleet = async (contestant: Contestant, stack: AsyncDisposableStack): Promise<Fleet> => {
  const cluster = stack.use(await startCluster())
  const target = sentinelOptions(cluster)
  const children = Array.from({ length: PROCESSES }, () => stack.use(startClientProcess<ServicesApi>(PROCESS)))
  await Promise.all(children.map((child) => child.call('connect', contestant, target, SERVICES / PROCESSES)))
  const measureMaster = openMeter(cluster.master, stack)
  const measureSentinel = openMeter(target.sentinels[0] as Address, stack)
  return {
    setRate: (perSecond) => Promise.all(children.map((child) => child.call('setRate', perSecond))),
    async measure(durationMs) {
      const [master, sentinel, rates] = await Promise.all([
        measureMaster(durationMs),
        measureSentinel(durationMs),
        Promise.all(children.map((child) => child.call('measureRate', durationMs))),
      ])
      return { writes: meanOf(rates), master, sentinel }
    },
  }
}

/** The quiet fleets hardly compete for the processors, so they are measured at the same time. */
const measureQuiet = async (fleets: Readonly<Record<Contestant, Fleet>>, rounds: number): Promise<FleetCase> => {
  const entries = CONTESTANTS.map(async (name) => {
    await fleets[name].setRate(QUIET.perSecond)
    await sleep(WARM_UP_MS)
    const samples: FleetSample[] = []
    while (samples.length < rounds) samples.push(await fleets[name].measure(QUIET.durationMs))
    return [name, samples]
  })
  return { perSecond: QUIET.perSecond, samples: Object.fromEntries(await Promise.all(entries)) }
}

/** The busy fleets take turns. They keep writing slowly in between, so that no turn starts with idle clients. */
const measureBusy = async (fleets: Readonly<Record<Contestant, Fleet>>, rounds: number): Promise<FleetCase> => ({
  perSecond: BUSY.perSecond,
  samples: await interleave(fleets, rounds, async (fleet: Fleet) => {
    await fleet.setRate(BUSY.perSecond)
    await sleep(LEAD_IN_MS)
    const sample = await fleet.measure(BUSY.durationMs)
    await fleet.setRate(QUIET.perSecond)
    return sample
  }),
})

/** Measures what many small services cost the master and a sentinel. */
export const measureFleet = async (rounds: number): Promise<ResultTable> => {
  await using stack = new AsyncDisposableStack()
  const fleets = {} as Record<Contestant, Fleet>
  for (const name of CONTESTANTS) fleets[name] = await startFleet(name, stack)
  const cases = [await measureQuiet(fleets, rounds), await measureBusy(fleets, rounds)]
  return fleetTable(`fleet: ${SERVICES} services, per service and second, ${rounds} rounds`, cases)
}
