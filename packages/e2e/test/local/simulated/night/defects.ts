import type { Defect } from '../../explore/planted/defects.js'

/** `flags` are those of `explore --simulate`. */
type SimulatedDefect = Defect & { readonly flags: readonly string[] }

export const UNBOUNDED_DOUBT: SimulatedDefect = {
  name: 'writes keep going to a silent master',
  class: 'single',
  flags: ['--default-options'],
  found: /have an unknown outcome/,
  changes: [{ file: 'connection/reply-deadline.js', replace: 'const OVERDUE_MS = 200', by: 'const OVERDUE_MS = 1e9' }],
}

export const SIMULATED_DEFECTS: readonly SimulatedDefect[] = [
  UNBOUNDED_DOUBT,
  {
    name: 'a replica of the replaced master confirms a durable write',
    class: 'single',
    flags: ['--default-options', '--durable', 'true'],
    found: /durable write lost/,
    changes: [{ file: 'replication/replica-counter.js', replace: '!watch.mayHaveFailedOver(countedAt)', by: 'true' }],
  },
  {
    name: 'the default goes on without a replica, and does not say so',
    class: 'single',
    flags: ['--durable', 'preferred'],
    found: /durable write lost/,
    changes: [{ file: 'durable/rounds.js', replace: 'this.#parts.protection.setWaiver(reason);', by: ';' }],
  },
  {
    name: 'a script of a client without a marker hides a refused write',
    class: 'single',
    flags: ['--default-options'],
    found: /lost but not reported: eval/,
    changes: [{ file: 'delivery/delivery.js', replace: 'this.#retries.guard?.check(command);', by: ';' }],
  },
  {
    name: "a durable client's script hides a refused write",
    class: 'single',
    flags: ['--default-options', '--durable', 'true'],
    found: /durable write lost: eval/,
    changes: [
      {
        file: 'durable/sender.js',
        replace: 'mayHideRefusal(command) {',
        by: 'mayHideRefusal(command) { return false;',
      },
      { file: 'durable/sender.js', replace: 'isReadOnly = prefersReadOnly ||', by: 'isReadOnly =' },
    ],
  },
  {
    name: 'a slow script is sent to one master after another',
    class: 'single',
    flags: ['--durable', 'true'],
    found: /the slow script \d+ stalled \d+ masters/,
    changes: [{ file: 'delivery/delivery.js', replace: 'this.#rejectStalling(undecided, departure);', by: ';' }],
  },
  {
    name: 'a process that starts in a partition trusts a single replica',
    class: 'isolated',
    flags: ['--durable', 'true'],
    found: /visitor-\d+: replaced master: \S+ answered (?!read)/,
    changes: [
      {
        file: 'topology/master-watch.js',
        replace: "=== 'serve' || this.#isMasterNew",
        by: "=== 'serve' || this.#votes.shortage || this.#isMasterNew",
      },
      { file: 'replication/known-replicas.js', replace: 'before?.isGone === true', by: '(before?.isGone ?? true)' },
    ],
  },
  {
    name: 'a durable client goes on reading from a replaced master',
    class: 'isolated',
    flags: ['--durable', 'true'],
    found: /replaced master: \S+ answered read/,
    changes: [
      {
        file: 'durable/read-check.js',
        replace: 'this.#clearedUntil = parts.durable',
        by: 'this.#clearedUntil = false',
      },
    ],
  },
  {
    name: 'a worker that stops drops the job that its pop has taken',
    class: 'single',
    flags: ['--durable', 'true'],
    found: /took job \d+, which was neither delivered nor reported/,
    changes: [
      { file: 'durable/exactly-once.js', replace: 'this.#parts.redis.answer(command, command.taken);', by: ';' },
    ],
  },
]
