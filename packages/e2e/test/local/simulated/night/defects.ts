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
    name: "a default client's script hides a refused write",
    class: 'single',
    flags: ['--default-options'],
    found: /lost but not reported: eval/,
    changes: [{ file: 'delivery/delivery.js', replace: 'this.#retries.guard.check(command);', by: ';' }],
  },
  {
    name: "a durable client's script hides a refused write",
    class: 'single',
    flags: ['--default-options', '--durable', 'true'],
    found: /durable write lost: eval/,
    changes: [
      { file: 'once/sender.js', replace: 'mayHideRefusal(command) {', by: 'mayHideRefusal(command) { return false;' },
      { file: 'once/sender.js', replace: 'isReadOnly = prefersReadOnly ||', by: 'isReadOnly =' },
    ],
  },
]
