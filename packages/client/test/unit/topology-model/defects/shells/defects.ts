/** A fault that a shell could have: what acts around the pure decisions, keeps the time, and talks to the network. */
export interface Defect {
  readonly name: string
  /** The invariants that are broken by it, any of which is a find. */
  readonly breaks: readonly string[]
  /** A file in the client's `src`, a piece of it, and what stands there instead. */
  readonly file: string
  readonly replace: string
  readonly by: string
}

export const DEFECTS: readonly Defect[] = [
  {
    name: 'a link does not pass on whom a sentinel is going to promote',
    breaks: ['a planned failover fences the old master'],
    file: 'sentinels/link.ts',
    replace: 'if (event) this.#tell(event)',
    by: "if (event && event.type !== 'selected') this.#tell(event)",
  },
  {
    name: 'a link that has fallen silent is kept',
    breaks: ['a client is isolated before others can promote'],
    file: 'sentinels/link.ts',
    replace: 'if (this.#owns(client) && this.#isSilent(silent))',
    by: 'if (false)',
  },
  {
    name: 'a link that was lost is not opened again',
    breaks: ['clients find the master'],
    file: 'sentinels/link.ts',
    replace: 'clock.after(delay, () => {\n      this.#state = this.#connect()',
    by: 'clock.after(delay, () => {',
  },
  {
    name: 'a master is not told that a sentinel was lost',
    breaks: ['a client is isolated before others can promote'],
    file: 'topology/watcher.ts',
    replace: 'watch.lost(entry.key)',
    by: '',
  },
  {
    name: 'nobody looks again when the time has come',
    breaks: ['a fence ends'],
    file: 'topology/master-watch.ts',
    replace: 'if (lookAgainAt !== undefined)',
    by: 'if (false)',
  },
  {
    name: 'a candidate that says it is master is believed, whatever its history',
    breaks: [
      'only a promotion is believed, not any master',
      'one sentinel alone is not believed',
      // A former master proves what one sentinel alone says of it.
      'a confirmed switch is not undone',
    ],
    file: 'promotion/probe.ts',
    replace: "if (before.runId === undefined) return 'stranger'",
    by: "return 'promoted'",
  },
  {
    name: 'a node that does not answer is waited for without a limit',
    breaks: ['clients find the master'],
    file: 'connection/connect-to.ts',
    replace: 'afterReading(settings.clock, ms,',
    by: 'afterReading(settings.clock, 3_600_000,',
  },
  {
    name: 'a pool lends whatever connection it has',
    breaks: ['a pool lends connections to the master'],
    file: 'pool/factory.ts',
    replace: 'if (client.isFit || this.#closing.aborted) return true',
    by: 'return true',
  },
]
