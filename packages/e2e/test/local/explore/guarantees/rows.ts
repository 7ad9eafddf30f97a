import type { End, Fault, Target } from '../../../../src/faults/fault.js'
import type { ClusterSettings, ScheduleClass } from '../../../../src/recording/format.js'
import type { Step } from '../../../../src/suites/explore/plan/plan.js'

export const DOWN_AFTER_MS = 2500
const LAG_MS = 400
/** A busy machine delays replication and the client's timers. */
const SLACK_MS = 700

/** A fault of this length lasts until the end of the plan. */
const FOREVER_MS = 240_000

/** The faults of one row, and what the row promises beyond the explorer's own checks. */
export interface Trial {
  /** The default is `single`, which permits no loss of a durable write. */
  readonly class?: ScheduleClass
  readonly cluster?: Partial<ClusterSettings>
  /** These faults begin a second before the steps. */
  readonly before?: readonly Fault[]
  readonly steps: readonly Step[]
  /** By this time after the first step, writes have resumed without any further repair. */
  readonly resumesMs: number
  /** The longest period whose acknowledged writes may be lost. Without one, none may. */
  readonly lossMs?: { readonly nonDurable: number; readonly durable?: number }
  /** No write is acknowledged in the two seconds before the first fault ends. */
  readonly hasOutage?: boolean
  /** A text that a server's log must have, and one that it must lack. */
  readonly logged?: readonly [server: string, text: string]
  readonly notLogged?: readonly [server: string, text: string]
}

const CRASH = { nonDurable: SLACK_MS }
const SWITCH = ['sentinel-2', '+switch-master'] as const

const now = (...faults: readonly Fault[]): Step[] => faults.map((fault) => ({ atMs: 0, fault }))

/** Ends the step when the new master has had two seconds in which it must not accept a write. */
const untilOutage = (step: Step): Step => ({ ...step, endsAt: { event: '+switch-master', afterMs: 2500 } })

const kill = (target: Target, withScripts: boolean, backAfterMs = FOREVER_MS): Fault => ({
  kind: 'kill',
  target,
  signal: 'SIGKILL',
  withScripts,
  backAfterMs,
})

const lag = (other: Target, forMs = FOREVER_MS): Fault => ({ kind: 'delay', one: 'master', other, ms: LAG_MS, forMs })

const ALL_LAG = [lag('replica-0'), lag('replica-1')]
const SWITCHOVER = now({ kind: 'switchover', by: 'client' })
const FAILOVER = now({ kind: 'failover', by: 'sentinel-0' })
const SERVERS = ['master', 'replica-0', 'replica-1', 'sentinel-0', 'sentinel-1', 'sentinel-2'] as const

/** Cuts the client and these servers off from the others. */
const partition = (...near: readonly Target[]): Step[] =>
  (['client', ...near] satisfies End[]).flatMap((one) =>
    SERVERS.filter((other) => !near.includes(other)).map((other) =>
      untilOutage({ atMs: 0, fault: { kind: 'cut', one, other, how: 'drop', forMs: FOREVER_MS } }),
    ),
  )

/** A quorum of three delays the election until the two remaining sentinels are cut apart. Each then votes for itself. */
const SPLIT_VOTE: readonly Step[] = [
  { atMs: 0, fault: { kind: 'set-sentinels', name: 'quorum', value: 3, forMs: 6000 } },
  { atMs: 200, fault: { kind: 'lose-machine', target: 'master', forMs: FOREVER_MS } },
  { atMs: 5800, fault: { kind: 'cut', one: 'sentinel-1', other: 'sentinel-2', how: 'drop', forMs: 1000 } },
]

/** The trials for each row of the first table in docs/guarantees.md. The first master is `redis-0`. */
export const ROWS: Readonly<Record<string, readonly Trial[]>> = {
  Switchover: [{}, { before: ALL_LAG }].map((lag) => ({ ...lag, steps: SWITCHOVER, resumesMs: 7000, logged: SWITCH })),
  'Planned failover': [{ steps: FAILOVER, resumesMs: 5000, logged: SWITCH }],
  'Planned failover while all replicas lag': [
    { before: ALL_LAG, steps: FAILOVER, resumesMs: 10_000, lossMs: { nonDurable: LAG_MS + SLACK_MS }, logged: SWITCH },
  ],
  'A replica or a sentinel fails': [
    { steps: now(kill('replica-0', true), kill('sentinel-0', true)), resumesMs: 7000, notLogged: SWITCH },
  ],
  "The master's process crashes": [{ steps: now(kill('master', false)), resumesMs: 10_000, lossMs: CRASH }],
  "The master's machine or container dies, or it freezes": [
    now({ kind: 'lose-machine', target: 'master', forMs: FOREVER_MS }),
    now(kill('master', true)),
    now({ kind: 'freeze', target: 'master', forMs: FOREVER_MS }),
  ].map((steps) => ({ steps, resumesMs: 15_000, lossMs: CRASH })),
  'The master dies and is restarted at once': [false, true].map((withScripts) => ({
    // Without an append-only file, a master that kept its role would lose every write since its snapshot.
    cluster: { persists: false },
    steps: now(kill('master', withScripts, 0)),
    resumesMs: 15_000,
    lossMs: CRASH,
  })),
  "The master's machine dies, and the sentinels' vote is split": [
    {
      // With this timeout, Sentinel's own retry is too late for the trial.
      cluster: { failoverTimeoutMs: 180_000 },
      steps: SPLIT_VOTE,
      resumesMs: 25_000,
      lossMs: CRASH,
      logged: ['sentinel-1', '-failover-abort-not-elected'],
    },
  ],
  'The master and the client are cut off from the replicas and most sentinels': [
    { steps: partition('master'), resumesMs: 20_000, lossMs: { nonDurable: 300 + SLACK_MS }, hasOutage: true },
  ],
  'The master is cut off, but the client reaches both sides': [
    {
      steps: now({ kind: 'cut', one: 'master', other: 'servers', how: 'drop', forMs: FOREVER_MS }),
      resumesMs: 15_000,
      // A sentinel begins to count at its next PING, up to a second after the cut.
      lossMs: { nonDurable: DOWN_AFTER_MS + 1000 + SLACK_MS },
      logged: SWITCH,
    },
  ],
  'The master and a replica fail, or are cut off, together': [
    {
      class: 'crash',
      steps: [...now(kill('master', true)), untilOutage({ atMs: 0, fault: kill('replica-0', true) })],
      resumesMs: 30_000,
      lossMs: { nonDurable: SLACK_MS, durable: SLACK_MS },
      hasOutage: true,
    },
    {
      class: 'network',
      steps: partition('master', 'replica-0'),
      resumesMs: 30_000,
      lossMs: { nonDurable: 300 + SLACK_MS, durable: 300 + SLACK_MS },
      hasOutage: true,
    },
  ],
  // Killed processes leave the page cache intact, so this trial covers the order of the restarts, but not the disk.
  'All servers lose power': [
    {
      before: [lag('replica-0', 1400)],
      // The master starts last, and late enough for the sentinels to replace it.
      steps: now(...SERVERS.map((server) => kill(server, true, server === 'master' ? 4 * DOWN_AFTER_MS : 500))),
      resumesMs: 30_000,
      // The network's proxies accept and reset connections to a stopped node, which is no reason for the master to wait.
      notLogged: ['redis-0', 'refused by'],
    },
  ],
}
