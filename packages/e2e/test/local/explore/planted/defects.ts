import type { ScheduleClass } from '../../../../src/recording/format.js'

/** A fault that a client could have, planted in a copy of the built one. */
export interface Defect {
  readonly name: string
  /** Whose schedules are to bring it to light, and by which words of the judge. */
  readonly class: ScheduleClass
  readonly found: RegExp
  /** Files in the client's `dist`, a piece of each, and what stands there instead. */
  readonly changes: readonly { readonly file: string; readonly replace: string; readonly by: string }[]
}

export const DEFECTS: readonly Defect[] = [
  {
    name: 'no fence',
    class: 'planned',
    found: /^lost: /,
    changes: [
      { file: 'delivery/failover.js', replace: "if (fence !== 'off' && input.fence !== 'open')", by: 'if (false)' },
    ],
  },
  {
    name: 'INCR sent twice',
    class: 'planned',
    found: /^incr \d+ was executed 2 times/,
    changes: [
      {
        file: 'delivery/gate.js',
        replace: 'item.context(() => this.#admit(item, undefined));',
        by: "for (const _ of item.command.name === 'incr' ? [1, 2] : [1]) item.context(() => this.#admit(item, undefined));",
      },
    ],
  },
  {
    name: 'two held writes swapped',
    class: 'planned',
    found: /is stored after \d+, which was issued later/,
    changes: [
      {
        file: 'delivery/gate.js',
        replace: 'stillWaiting)(this.#items);',
        by: `stillWaiting)(this.#items);
          const isPush = (item) => item?.command.name === 'rpush' && !item.stream;
          const at = items.findIndex((item, index) => isPush(item) && isPush(items[index + 1]));
          if (at >= 0) items.splice(at, 2, items[at + 1], items[at]);`,
      },
    ],
  },
  {
    name: 'a handover that drops messages and reports no gap',
    class: 'planned',
    found: /is missing outside every reported gap/,
    changes: [
      {
        file: 'pubsub/merger.js',
        replace: '= digestOf(message);',
        by: '= digestOf(message); if (this.#delivered === 3) return false;',
      },
    ],
  },
  {
    name: 'a listener left behind',
    class: 'planned',
    found: /^listener not removed by close\(\): topology: switched/,
    changes: [
      {
        file: 'client.js',
        replace: 'const { cache, reads } = insides;',
        by: "const { cache, reads } = insides; insides.topology.on('switched', () => {});",
      },
    ],
  },
]
