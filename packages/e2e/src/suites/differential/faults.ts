import { setTimeout as sleep } from 'node:timers/promises'
import { until } from '../../base/wait.js'
import type { ClusterNode } from '../../clusters/cluster.js'
import { published } from '../../clusters/events.js'
import type { LocalCluster } from '../../clusters/local/cluster.js'
import { SHIPPED_DOWN_AFTER_MS } from '../../clusters/local/server-scripts.js'
import type { ClientPlace, Endpoints } from '../../clusters/network.js'
import { waitUntilInSync } from '../../faults/recovery.js'
import type { FaultKind, Moment, Progress } from './moments.js'
import { PATIENCE_MS, type Relay, type Subject } from './side.js'

/** What a fault is injected into. All clients under test are at `place`. */
export interface RoundContext {
  readonly cluster: LocalCluster
  readonly place: ClientPlace
  readonly subjects: readonly Subject[]
  readonly progress: Progress
  readonly signal: AbortSignal
  readonly relay?: Relay | undefined
}

/** What a fault has caught, as the harness sees it. */
export interface Caught {
  /** Commands of the programs' main connections that had no reply when the fault struck. */
  inFlight: number
  /** Changes that the master made for commands that got no reply. */
  unanswered: number
  /** Connections whose requests reached the master after their replacement was ready. */
  late: number
  /** Commands that the master refused. */
  refused: number
}

type Inject = (context: RoundContext, caught: Caught) => Promise<void>

/** Unless the master is meant to fail, a long down-after keeps a busy machine from causing a failover of its own. */
export const CALM_DOWN_AFTER_MS = 20_000

const DURING: readonly Moment[] = ['requested', 'stopping', 'promoted', 'released']

/** How long a request is delayed: several times as long as a client takes to reconnect. */
const LATE_MS = 1000

/** The periods in which the master refuses writes. One outlasts `failover.fenceTimeoutMs`. */
const REFUSALS_MS = [30, 2300, 100, 30]

/** The network runs in this process, so on a busy event loop only turns of the loop, and not time, move the bytes. */
const turns = async (least: number, most = least): Promise<void> => {
  for (let left = least + Math.floor(Math.random() * (most - least + 1)); left > 0; left--) await sleep(3)
}

const sum = (numbers: readonly number[]): number => numbers.reduce((total, each) => total + each, 0)

const countIn = async ({ cluster }: RoundContext, node: ClusterNode, section: string, field: RegExp): Promise<number> =>
  Number(field.exec(String(await cluster.command(node, 'INFO', section)))?.[1] ?? 0)

/** Starts to count what a fault catches. From now on, no write may get its reply. The returned function ends the count. */
const startCount = async (context: RoundContext, caught: Caught): Promise<() => Promise<void>> => {
  const { cluster, subjects } = context
  const { master } = cluster
  const changes = (): Promise<number> => countIn(context, master, 'persistence', /rdb_changes_since_last_save:(\d+)/)
  const before = await changes()
  return async () => {
    caught.unanswered += Math.max(0, (await changes()) - before)
    caught.inFlight += sum(subjects.map(({ inFlight }) => inFlight))
  }
}

/** Withholds what the master sends to some endpoints. */
const withhold = ({ cluster }: RoundContext, from: Endpoints): Promise<() => void> =>
  cluster.isolate(cluster.master, { from, direction: 'out' })

/**
 * The last moments of a master. Its replies and its replication stream stop at different times, as when its host fails
 * with bytes in its buffers, so a write can be in any state: replicated or not, and answered or not. The returned
 * function lets the bytes flow again.
 */
const fade = async (context: RoundContext, caught: Caught): Promise<() => void> => {
  const { cluster, place, progress } = context
  const { replicas } = cluster
  const orders: readonly (readonly [first: Endpoints, second: Endpoints])[] = [
    [place, []],
    [place, replicas],
    [[place, ...replicas.slice(1)], []],
    [replicas, place],
  ]
  const [first, second] = orders[Math.floor(Math.random() * orders.length)] as (typeof orders)[number]
  const endFirst = await withhold(context, first)
  const count = await startCount(context, caught)
  progress.reach('requested')
  await turns(4, 10)
  const endSecond = await withhold(context, second)
  progress.reach('stopping')
  await turns(4, 10)
  await count()
  return () => {
    endFirst()
    endSecond()
  }
}

/** Sets `down-after` for each sentinel. */
const setDownAfter = ({ cluster }: RoundContext, msOf: (index: number) => number): Promise<unknown> =>
  Promise.all(
    cluster.sentinels.map((sentinel, index) =>
      cluster.command(sentinel, 'SENTINEL', 'SET', cluster.masterName, 'down-after-milliseconds', msOf(index)),
    ),
  )

/** A fault of the master, which `strike` begins. The function that it returns ends it after the sentinels' `event`. */
const outage =
  (
    strike: (context: RoundContext, master: ClusterNode, flow: () => void) => Promise<() => unknown>,
    event = '+switch-master',
  ): Inject =>
  async (context, caught) => {
    const { cluster, signal } = context
    const [{ master }, since] = [cluster, performance.now()]
    const end = await strike(context, master, await fade(context, caught))
    // Sentinels that notice a fault together split their votes.
    await setDownAfter(context, (index) => SHIPPED_DOWN_AFTER_MS + 400 * index)
    await cluster.events.waitFor(published(event), { since, timeoutMs: 60_000, signal })
    await end()
    await cluster.heal()
    await setDownAfter(context, () => CALM_DOWN_AFTER_MS)
  }

const kill = outage(async ({ cluster, place }, master, flow) => {
  await cluster.kill(master)
  await cluster.reset(master, [place, ...cluster.nodes])
  flow()
  return () => cluster.start(master)
})

const freezeUntil = (event?: string): Inject =>
  outage(async ({ cluster }, master) => {
    await cluster.pause(master)
    return () => cluster.resume(master)
  }, event)

/** Separates the master from the other servers. The clients are on one side, or reach both. */
const partition = (clients: 'majority' | 'minority' | 'both'): Inject =>
  outage(async ({ cluster, place }, master, flow) => {
    const others = [...cluster.replicas, ...cluster.sentinels]
    await cluster.isolate(clients === 'minority' ? [master, place] : master, clients === 'both' ? { from: others } : {})
    flow()
    return () => sleep(300)
  })

const reconnected = ({ subjects }: RoundContext): Promise<unknown> =>
  Promise.all(subjects.map((each) => each.reconnected()))

/** Cuts the clients' connections twice per moment. The second cut meets the recovery from the first. */
const cut: Inject = async (context, caught) => {
  const { cluster, place, progress } = context
  for (const moment of DURING.flatMap((each) => [each, each])) {
    await withhold(context, place)
    const count = await startCount(context, caught)
    progress.reach(moment)
    await turns(3, 8)
    await count()
    await cluster.reset(place, cluster.master)
    await cluster.heal()
    await turns(2)
    await reconnected(context)
    await turns(0, 4)
  }
}

/** The clients lose their connections while the network still holds their requests, and delivers them after the retry. */
const delay: Inject = async (context, caught) => {
  const { cluster, place, subjects, progress } = context
  for (const moment of DURING) {
    await cluster.delay(place, cluster.master, LATE_MS)
    const delivered = sleep(LATE_MS, false)
    progress.reach(moment)
    await turns(3, 8)
    await cluster.heal()
    const waiting = subjects.filter(({ inFlight }) => inFlight > 0)
    caught.inFlight += sum(waiting.map(({ inFlight }) => inFlight))
    for (const subject of subjects) subject.dropConnections()
    const overdue = sleep(LATE_MS)
    await turns(2)
    const isBack = waiting.map((subject) =>
      Promise.race([subject.reconnected([subject.redis]).then(() => true), delivered]),
    )
    caught.late += (await Promise.all(isBack)).filter(Boolean).length
    await overdue
    await reconnected(context)
  }
}

const refuse: Inject = async (context, caught) => {
  const { cluster, subjects, progress } = context
  const { master, nodes } = cluster
  const refusals = (): Promise<number> => countIn(context, master, 'errorstats', /errorstat_NOREPLICAS:count=(\d+)/)
  const require = (replicas: number): Promise<unknown> =>
    cluster.command(master, 'CONFIG', 'SET', 'min-replicas-to-write', replicas)
  const before = await refusals()
  for (const [index, moment] of DURING.entries()) {
    // The refusals begin in the middle of the commands of this moment, or before them.
    const refusing = require(nodes.length)
    if (Math.random() < 0.5) await refusing
    progress.reach(moment)
    await Promise.all([refusing, turns(4), sleep(REFUSALS_MS[index])])
    caught.inFlight += sum(subjects.map(({ inFlight }) => inFlight))
    await require(0)
    await turns(0, 20)
  }
  caught.refused += (await refusals()) - before
}

/** The relay has injected its faults since the program began. What a lost connection has sent can still arrive. */
const stopRelay: Inject = async ({ relay }, caught) => {
  Object.assign(caught, await relay?.stop())
  await sleep(LATE_MS)
}

interface Fault {
  /** Completes "seed 1 differs through ...". */
  readonly title: string
  readonly inject: Inject
  readonly replacesMaster?: boolean
  /** The fault gives a client no reason to close a connection. */
  readonly keepsConnections?: boolean
  /** The count without which a run through this fault proves nothing. */
  readonly proof: keyof Caught
}

/** Every fault, by its kind. */
export const FAULTS: Readonly<Record<FaultKind, Fault>> = {
  kill: { title: 'a kill of the master', inject: kill, replacesMaster: true, proof: 'unanswered' },
  freeze: { title: 'a freeze of the master', inject: freezeUntil(), replacesMaster: true, proof: 'unanswered' },
  stall: {
    title: 'a freeze that ends as the failover begins',
    inject: freezeUntil('+try-failover'),
    replacesMaster: true,
    proof: 'unanswered',
  },
  partition: {
    title: 'a partition of the master',
    inject: partition('majority'),
    replacesMaster: true,
    proof: 'unanswered',
  },
  minority: {
    title: 'a partition of the master and its clients',
    inject: partition('minority'),
    replacesMaster: true,
    proof: 'unanswered',
  },
  split: {
    title: 'a partition between the servers',
    inject: partition('both'),
    replacesMaster: true,
    proof: 'unanswered',
  },
  cut: { title: 'cuts that lose replies', inject: cut, proof: 'unanswered' },
  flush: { title: 'SCRIPT FLUSH and cuts that lose replies', inject: cut, proof: 'unanswered' },
  delay: { title: 'requests that arrive after their retry', inject: delay, proof: 'late' },
  refusal: { title: 'refused writes', inject: refuse, keepsConnections: true, proof: 'refused' },
  relay: { title: 'refusals and cuts between any two commands', inject: stopRelay, proof: 'refused' },
}

/** The totals of several faults. */
export const totalOf = (all: readonly Caught[]): Caught => ({
  inFlight: sum(all.map(({ inFlight }) => inFlight)),
  unanswered: sum(all.map(({ unanswered }) => unanswered)),
  late: sum(all.map(({ late }) => late)),
  refused: sum(all.map(({ refused }) => refused)),
})

/** Injects one fault, and waits until the cluster and the clients have recovered. */
export const inject = async (kind: FaultKind, context: RoundContext): Promise<Caught> => {
  const { cluster, subjects, progress, signal } = context
  const caught = totalOf([])
  // A client that is still connecting, or busy with its first commands, would meet the fault with nothing else.
  await reconnected(context)
  await until(() => subjects.every(({ inFlight }) => inFlight === 0) || undefined, {
    timeoutMs: PATIENCE_MS,
    everyMs: 2,
    what: 'the first replies',
    signal,
  }).catch(() => {})
  // A message can still be on its way when its PUBLISH has replied, and those from before the fault have to arrive.
  await turns(2)
  await FAULTS[kind].inject(context, caught)
  progress.reach('released')
  await waitUntilInSync({ cluster, over: signal })
  await reconnected(context)
  await Promise.all(subjects.map((subject) => subject.resubscribed()))
  return caught
}
