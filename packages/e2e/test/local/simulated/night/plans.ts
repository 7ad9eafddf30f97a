import type { Fault } from '../../../../src/faults/fault.js'
import { DEFAULT_CLIENT } from '../../../../src/recording/client-options.js'
import type { Plan, Step } from '../../../../src/suites/explore/plan/plan.js'
import type { Defect } from '../../explore/planted/defects.js'
import type { PlannedDefect } from '../../explore/planted/plans.js'

type Change = Defect['changes'][number]

/** The client has no marker and no durable writes, either of which would hide most of these defects. */
const planOf = (steps: readonly Step[], lastsMs: number): Plan => ({
  seed: 1,
  class: 'single',
  finds: 'sentinels',
  client: DEFAULT_CLIENT,
  cluster: { replicas: 2, sentinels: 3, downAfterMs: 2500, failoverTimeoutMs: 10_000, persists: true },
  traffic: { workers: ['arrivals', 'set', 'incr'], calmRestMs: 100 },
  steps,
  lastsMs,
})

const at = (atMs: number, fault: Fault): Step => ({ atMs, fault })

const FAILOVER = at(500, { kind: 'failover', by: 'sentinel-0' })

const PLANNED = planOf([FAILOVER], 3000)

/** The former master still calls itself master, and the leader of the switchover freezes before it can name another node. */
const HASTY_SWITCHOVER: Plan = {
  ...planOf(
    [
      FAILOVER,
      at(3000, { kind: 'freeze', target: 'leader', forMs: 4000 }),
      at(3000, { kind: 'switchover', by: 'client' }),
    ],
    6000,
  ),
  class: 'replicas',
}

/** The first failover times out because its candidate is down. The second has a healthy cluster. */
const AFTER_ABORT: Plan = {
  ...planOf(
    [
      at(0, { kind: 'kill', target: 'candidate', signal: 'SIGKILL', backAfterMs: 12_000 }),
      FAILOVER,
      at(13_000, { kind: 'settle' }),
      at(14_000, FAILOVER.fault),
    ],
    17_000,
  ),
  class: 'replicas',
}

/** The connection breaks while the replies to executed writes are on their way. */
const LOST_REPLIES = planOf(
  [
    at(200, { kind: 'delay', one: 'master', other: 'client', ms: 150, forMs: 500 }),
    at(500, { kind: 'reset', one: 'client', other: 'master' }),
  ],
  2000,
)

/** The client loses two sentinels, but keeps its lease because the master still has its replicas. */
const MINORITY: Plan = {
  ...planOf(
    (['sentinel-1', 'sentinel-2'] as const).map((other) =>
      at(500, { kind: 'cut', one: 'client', other, how: 'reset', forMs: 4000 }),
    ),
    5000,
  ),
  client: { ...DEFAULT_CLIENT, failover: { ...DEFAULT_CLIENT.failover, isolation: 'fence' } },
}

const inHeldWrites = (change: string): Change => ({
  file: 'delivery/gate.js',
  replace: 'stillWaiting)(this.#items);',
  by: `stillWaiting)(this.#items)${change};`,
})

const inGateInput = (fields: string): Change => ({
  file: 'delivery/gate.js',
  replace: 'update(input) {',
  by: `update(input) { input = { ...input, ${fields} };`,
})

export const PLANNED_SIMULATED_DEFECTS: readonly PlannedDefect[] = [
  {
    name: 'a connector does not pass on a change of the topology',
    found: /^lost: /,
    changes: [{ file: 'connection/connector.js', replace: 'this.owner?.reconsider();', by: ';' }],
    plan: PLANNED,
  },
  {
    name: 'held writes leave in the wrong order',
    found: /is stored after \d+, which was issued later/,
    changes: [inHeldWrites('.reverse()')],
    plan: PLANNED,
  },
  {
    name: 'held writes leave twice',
    found: /was executed \d+ times/,
    changes: [inHeldWrites('.flatMap((item) => [item, item])')],
    plan: PLANNED,
  },
  {
    name: 'a held write is forgotten',
    found: /never settled/,
    changes: [inHeldWrites('.slice(1)')],
    plan: PLANNED,
  },
  {
    name: 'a master that is being left is still written to',
    found: /^(lost|false success): /,
    changes: [inGateInput("connection: input.connection === 'wrong' ? 'right' : input.connection")],
    plan: PLANNED,
  },
  {
    name: "a client with isolation 'fence' writes without a majority of the sentinels",
    found: /^written without a majority/,
    changes: [inGateInput("quorum: 'held'")],
    plan: MINORITY,
  },
  {
    name: 'nothing decides on the commands in flight when a connection is lost',
    found: /was executed 2 times/,
    changes: [
      {
        file: 'delivery/delivery.js',
        replace: "if (status === 'closing')\n",
        by: "if (status === 'closing') return; if (false)\n",
      },
    ],
    plan: LOST_REPLIES,
  },
  {
    name: 'a switchover believes any ROLE',
    found: /^lost: |^a switchover\(\) made /,
    changes: [
      { file: 'switchover/prepare.js', replace: 'if (wake === undefined)', by: 'if (true)' },
      {
        file: 'server/replication.js',
        replace: "node.role === 'master' && node.formerHistory === history && history !== ''",
        by: "node.role === 'master'",
      },
      { file: 'switchover/switchover.js', replace: 'pausedAt) && pause.isSealed', by: 'pausedAt) || pause.isSealed' },
    ],
    plan: HASTY_SWITCHOVER,
  },
  {
    name: 'the phase of an aborted failover never ends',
    found: /^lost: /,
    changes: [
      {
        file: 'topology/phase.js',
        replace: "told.push({ type: 'candidate-selected', candidate });",
        by: "if (choices.length === 0) told.push({ type: 'candidate-selected', candidate });",
      },
      { file: 'topology/phase.js', replace: "return { type: 'steady' };\n};", by: 'return phase;\n};' },
      { file: 'topology/phase.js', replace: 'now >= before.until', by: 'false' },
    ],
    plan: AFTER_ABORT,
  },
]
