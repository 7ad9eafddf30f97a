/** How the master is replaced: by `switchover()` or by `SENTINEL FAILOVER`. */
export type SwitchKind = 'switchover' | 'failover'

/** The faults that programs run through in the mode `faults`. The file faults.ts describes each. */
export const FAULT_KINDS = [
  'kill',
  'cut',
  'freeze',
  'delay',
  'partition',
  'refusal',
  'stall',
  'flush',
  'minority',
  'split',
] as const

/** The mode `relay` has a fault of its own. */
export type FaultKind = (typeof FAULT_KINDS)[number] | 'relay'

/** What a program runs through. */
export type Kind = SwitchKind | FaultKind

export const isFault = (kind: Kind): kind is FaultKind => kind !== 'switchover' && kind !== 'failover'

/**
 * The stages of a switch, in order. `stopping` is the write pause of a switchover, or the choice of the candidate in a
 * failover. `released` is the demotion of the old master, or the sentinels' announcement. A fault passes through the
 * same stages.
 */
export const MOMENTS = ['start', 'requested', 'stopping', 'promoted', 'released', 'healthy'] as const

export type Moment = (typeof MOMENTS)[number]

/** The progress of one switch, which programs wait on. */
export class Progress {
  readonly #gates = MOMENTS.map(() => Promise.withResolvers<void>())
  #reached = 0

  get hasBegun(): boolean {
    return this.#reached > 0
  }

  get isOver(): boolean {
    return MOMENTS[this.#reached] === 'healthy'
  }

  /** Marks a moment, and all earlier ones, as reached. */
  reach(moment: Moment): void {
    this.#reached = Math.max(this.#reached, MOMENTS.indexOf(moment))
    for (const gate of this.#gates.slice(0, this.#reached + 1)) gate.resolve()
  }

  async until(moment: Moment): Promise<void> {
    await this.#gates[MOMENTS.indexOf(moment)]?.promise
  }
}

/** A connection of the client under test that had been ready, and has closed although the program did not end it. */
export interface Drop {
  readonly connection: string
  /** The port of the server that it led to. */
  readonly port: number
  /** When it closed, relative to the switch or fault. */
  readonly when: 'before' | 'during' | 'after'
}
