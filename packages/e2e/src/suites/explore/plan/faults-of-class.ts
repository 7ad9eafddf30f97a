import type { Random } from '../../../base/random.js'
import type { End, Fault, SentinelName, Target } from '../../../faults/fault.js'
import type { ClusterSettings, ScheduleClass } from '../../../recording/format.js'

/** The classes that draw their faults independently of each other. */
export type FaultyClass = Exclude<ScheduleClass, 'healthy' | 'lossy' | 'isolated' | 'scripts' | 'single'>

/** Draws the details of one kind of fault. */
type Draw = (random: Random, cluster: ClusterSettings) => Fault

/** Each as often as it is listed. */
type Urn = readonly Draw[]

const sentinel = (random: Random, { sentinels }: ClusterSettings): SentinelName =>
  `sentinel-${random.between(0, sentinels - 1)}`

const replica = (random: Random, { replicas }: ClusterSettings): `replica-${number}` =>
  `replica-${random.between(0, replicas - 1)}`

const briefly = (random: Random): number => random.pick([100, 500, 1500, 4000])

const signal = (random: Random): 'SIGKILL' | 'SIGTERM' => random.pick(['SIGKILL', 'SIGKILL', 'SIGTERM'])

const kill =
  (target: (random: Random, cluster: ClusterSettings) => Target): Draw =>
  (random, cluster) => ({
    kind: 'kill',
    target: target(random, cluster),
    signal: signal(random),
    backAfterMs: briefly(random),
  })

const freeze =
  (target: (random: Random, cluster: ClusterSettings) => Target): Draw =>
  (random, cluster) => ({ kind: 'freeze', target: target(random, cluster), forMs: briefly(random) })

const failover: Draw = (random, cluster) => ({ kind: 'failover', by: sentinel(random, cluster) })
const switchover: Draw = (random) => ({ kind: 'switchover', by: random.pick(['client', 'operator']) })

const freezeClient: Draw = (random) => ({ kind: 'freeze', target: 'client', forMs: random.between(50, 2000) })
const block: Draw = (random) => ({ kind: 'block', forMs: random.between(50, 2000) })

const cut =
  (one: (random: Random, cluster: ClusterSettings) => End, other: (random: Random) => End | 'everybody'): Draw =>
  (random, cluster) => ({
    kind: 'cut',
    one: one(random, cluster),
    other: other(random),
    how: random.pick(['drop', 'drop', 'reset']),
    forMs: briefly(random),
  })

const toClient = (): End => 'client'
const anybody = (random: Random, cluster: ClusterSettings): Target =>
  random.pick<Target>(['master', replica(random, cluster), sentinel(random, cluster)])

const delay: Draw = (random, cluster) => ({
  kind: 'delay',
  one: anybody(random, cluster),
  other: 'client',
  ms: random.pick([5, 20, 75, 200]),
  forMs: briefly(random),
})

const reset: Draw = (random, cluster) => ({ kind: 'reset', one: 'client', other: anybody(random, cluster) })
const resetSentinel: Draw = (random, cluster) => ({ kind: 'reset-sentinel', sentinel: sentinel(random, cluster) })
const forgetMaster: Draw = (random, cluster) => ({
  kind: 'forget-master',
  sentinel: sentinel(random, cluster),
  forMs: random.between(5, 500),
})
const raise: Draw = (random, cluster) => ({ kind: 'raise', target: replica(random, cluster) })
const rotatePassword: Draw = () => ({ kind: 'rotate-password' })

const lie: Draw = (random) => ({
  kind: 'lie',
  what: random.pick(['another-master', 'high-epoch', 'flood']),
  forMs: random.pick([1000, 3000, 6000]),
})

const ofSentinels: Urn = [
  kill(sentinel),
  freeze(sentinel),
  kill(() => 'leader'),
  freeze(() => 'leader'),
  cut(sentinel, toClient),
  resetSentinel,
  forgetMaster,
]
const ofClient: Urn = [freezeClient, block, block]
const ofReplicas: Urn = [kill(replica), freeze(replica), kill(() => 'candidate'), freeze(() => 'candidate'), raise]
const ofMasters: Urn = [kill(() => 'master'), kill(() => 'master'), freeze(() => 'master'), kill(() => 'former')]
const ofLinks: Urn = [
  cut(anybody, toClient),
  cut(anybody, toClient),
  cut(anybody, () => 'everybody'),
  cut(toClient, () => 'everybody'),
  delay,
  delay,
  reset,
]

/** What a schedule is about: what makes the master change, or ought not to. */
export const MOVES: Readonly<Record<FaultyClass, Urn>> = {
  planned: [failover, failover, switchover],
  replicas: [failover, switchover, switchover],
  crash: [...ofMasters, failover],
  network: [
    failover,
    switchover,
    kill(() => 'master'),
    cut(
      () => 'master',
      () => 'everybody',
    ),
  ],
  hostile: [failover, switchover, kill(() => 'master')],
}

/** What comes on top of that. */
export const TROUBLES: Readonly<Record<FaultyClass, Urn>> = {
  planned: [...ofSentinels, ...ofClient, ...ofClient, rotatePassword],
  replicas: [...ofReplicas, ...ofReplicas, ...ofSentinels, ...ofClient],
  crash: [...ofMasters, ...ofReplicas, ...ofSentinels, ...ofClient],
  network: [...ofLinks, ...ofLinks, ...ofClient, kill(sentinel)],
  hostile: [lie, lie, lie, lie, raise, forgetMaster, resetSentinel],
}

export const drawFault = (random: Random, urn: Urn, cluster: ClusterSettings): Fault =>
  random.pick(urn)(random, cluster)
