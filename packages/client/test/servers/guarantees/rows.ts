import { setTimeout as sleep } from 'node:timers/promises'
import type { Redis } from '@switchmaster/client'
import { expect, vi } from 'vitest'
import {
  type ClientPlace,
  isPromotion,
  type LocalCluster,
  type LocalNode,
  published,
} from '../../../../e2e/src/index.js'

export const DOWN_AFTER_MS = 2500
export const FAILOVER_TIMEOUT_MS = 10_000
const LAG_MS = 400
/** A busy machine delays replication and the clients' timers. */
const SLACK_MS = 700

export interface Target {
  readonly cluster: LocalCluster
  readonly master: LocalNode
  /** With slow data, this is the node that loads or resyncs. */
  readonly replica: LocalNode
  /** The host of both clients. */
  readonly place: ClientPlace
  readonly redis: Redis
  /** Resolves when both clients have had new writes acknowledged. */
  readonly resumed: () => Promise<unknown>
  /** Fails if either client has a write acknowledged in the next two seconds. */
  readonly expectOutage: () => Promise<void>
}

export interface Trial {
  readonly config?: Readonly<Record<string, string>>
  /** Runs first. With slow data, the activity begins between this and the fault. */
  readonly prepare?: (target: Target) => Promise<unknown>
  readonly inject: (target: Target) => Promise<unknown>
  /** The longest period whose acknowledged writes may be lost. Without one, none may. */
  readonly lossMs?: { readonly default: number; readonly durable?: number }
}

const CRASH = { default: SLACK_MS }

const promoted = ({ cluster }: Target) => cluster.events.waitFor(isPromotion, { timeoutMs: 90_000 })

const lag = async ({ cluster, master }: Target, replicas: readonly LocalNode[]) => {
  for (const replica of replicas) await cluster.delay(master, replica, LAG_MS)
  await sleep(2 * LAG_MS)
}

const lagAll = (target: Target) => lag(target, target.cluster.replicas)
const lagOne = (target: Target) => lag(target, [target.replica])

const switchover = ({ place, redis }: Target) => place.run(() => redis.switchover())
const failover = (target: Target) => target.cluster.failover().then(() => promoted(target))

const loseMachine = async ({ cluster, master, resumed }: Target) => {
  const restore = await cluster.loseMachine(master)
  await resumed()
  await restore()
  await cluster.waitHealthy({ timeoutMs: 90_000 })
}

/** The two remaining sentinels each vote for themselves. */
const splitVote = async (target: Target) => {
  const { cluster, master } = target
  const voters = cluster.sentinels.filter((sentinel) => !cluster.serversOnMachine(master).includes(sentinel))
  const askVoters = (subcommand: string, ...args: (string | number)[]) =>
    Promise.all(voters.map((voter) => cluster.command(voter, 'SENTINEL', subcommand, cluster.masterName, ...args)))
  // This quorum delays the election until both are ready. With this timeout, Sentinel's own retry is too late for the trial.
  await askVoters('SET', 'quorum', 3, 'failover-timeout', 180_000)
  await cluster.loseMachine(master)
  await vi.waitFor(async () => {
    for (const peers of await askVoters('SENTINELS')) expect(String(peers)).toContain('master_down')
  }, 30_000)
  await cluster.isolate(voters.slice(0, 1), { from: voters.slice(1) })
  await askVoters('SET', 'quorum', 2)
  for (const { name } of voters)
    await cluster.events.waitFor(
      (event) => event.kind === 'sentinel' && event.sentinel === name && event.channel === '+try-failover',
    )
  await cluster.heal()
  await cluster.events.waitFor(published('-failover-abort-not-elected'))
  await promoted(target)
  await askVoters('SET', 'failover-timeout', FAILOVER_TIMEOUT_MS)
}

const powerLoss = async ({ cluster, master }: Target) => {
  const others = [...cluster.replicas, ...cluster.sentinels]
  await Promise.all([master, ...others].map((node) => cluster.killWithScripts(node)))
  await cluster.heal()
  // The master starts last, and late enough for the sentinels to replace it.
  await Promise.all([
    ...others.map((node) => cluster.start(node)),
    sleep(4 * DOWN_AFTER_MS).then(() => cluster.start(master)),
  ])
  // The network's proxies accept and reset connections to a stopped node, which is no reason for the master to wait.
  expect(await master.log()).not.toContain('refused by')
}

/** The trials for each row of the first table in docs/guarantees.md. Writes must resume without any further repair. */
export const ROWS: Readonly<Record<string, readonly Trial[]>> = {
  Switchover: [{ inject: switchover }, { prepare: lagAll, inject: switchover }],
  'Planned failover': [{ inject: failover }],
  'Planned failover while all replicas lag': [
    { prepare: lagAll, inject: failover, lossMs: { default: LAG_MS + SLACK_MS } },
  ],
  'A replica or a sentinel fails': [
    {
      inject: async ({ cluster, master, replica, resumed }) => {
        await cluster.killWithScripts(replica)
        await cluster.killWithScripts(cluster.sentinels[0] as LocalNode)
        await sleep(2 * DOWN_AFTER_MS)
        await resumed()
        expect(await cluster.findMaster()).toBe(master)
      },
    },
  ],
  "The master's process crashes": [{ inject: ({ cluster, master }) => cluster.kill(master), lossMs: CRASH }],
  "The master's machine or container dies, or it freezes": [
    { inject: loseMachine, lossMs: CRASH },
    { inject: ({ cluster, master }) => cluster.killWithScripts(master), lossMs: CRASH },
    { inject: ({ cluster, master }) => cluster.pause(master), lossMs: CRASH },
  ],
  'The master dies and is restarted at once': (['kill', 'killWithScripts'] as const).map((kill) => ({
    // Without an append-only file, a master that kept its role would lose every write.
    config: { appendonly: 'no' },
    prepare: async ({ cluster, master }) => {
      await cluster.command(master, 'BGSAVE')
      const persistence = () => cluster.command(master, 'INFO', 'persistence')
      await vi.waitFor(async () => expect(await persistence()).toContain('rdb_bgsave_in_progress:0'), 30_000)
      await sleep(2 * SLACK_MS)
    },
    inject: async ({ cluster, master }) => {
      await cluster[kill](master)
      await cluster.start(master)
    },
    lossMs: CRASH,
  })),
  "The master's machine dies, and the sentinels' vote is split": [{ inject: splitVote, lossMs: CRASH }],
  'The master and the client are cut off from the replicas and most sentinels': [
    {
      inject: async (target) => {
        await target.cluster.isolate([target.master, target.place])
        await promoted(target)
        await target.expectOutage()
        await target.cluster.heal()
      },
      lossMs: { default: 300 + SLACK_MS },
    },
  ],
  'The master is cut off, but the client reaches both sides': [
    {
      inject: async (target) => {
        const { cluster, master } = target
        await cluster.isolate(master, { from: [...cluster.replicas, ...cluster.sentinels] })
        await promoted(target)
      },
      // A sentinel begins to count at its next PING, up to a second after the cut.
      lossMs: { default: DOWN_AFTER_MS + 1000 + SLACK_MS },
    },
  ],
  'The master and a replica fail, or are cut off, together': [
    {
      inject: async (target) => {
        const { cluster, master, replica } = target
        await Promise.all([master, replica].map((node) => cluster.killWithScripts(node)))
        await promoted(target)
        await target.expectOutage()
        await cluster.start(replica)
      },
      lossMs: { default: SLACK_MS, durable: SLACK_MS },
    },
    {
      inject: async (target) => {
        await target.cluster.isolate([target.master, target.replica, target.place])
        await promoted(target)
        await target.expectOutage()
        await target.cluster.heal()
      },
      lossMs: { default: 300 + SLACK_MS, durable: 300 + SLACK_MS },
    },
  ],
  // Killed processes leave the page cache intact, so this trial covers the order of the restarts, but not the disk.
  'All servers lose power': [{ prepare: lagOne, inject: powerLoss }],
}
