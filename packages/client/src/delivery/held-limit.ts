import type { Failover } from '../options/types.js'

export interface Size {
  readonly commands: number
  readonly bytes: number
}

/**
 * The one limit on the commands that wait in a client: in the gate, in ioredis' offline queue, and behind a stalled write. It
 * applies when a command is issued, so one that was accepted is not rejected for its size later.
 */
export class HeldLimit {
  readonly #failover: Pick<Failover, 'maxHeldCommands' | 'maxHeldBytes'>
  readonly #queues: () => ReadonlyArray<Size | undefined>

  constructor(failover: Failover, queues: () => ReadonlyArray<Size | undefined>) {
    this.#failover = failover
    this.#queues = queues
  }

  get total(): Size {
    const total = { commands: 0, bytes: 0 }
    for (const queue of this.#queues()) {
      total.commands += queue?.commands ?? 0
      total.bytes += queue?.bytes ?? 0
    }
    return total
  }

  /** Whether the queues are within the limit, also with this much more. */
  allows(commands = 0, bytes = 0): boolean {
    const { total } = this
    const { maxHeldCommands, maxHeldBytes } = this.#failover
    return total.commands + commands <= maxHeldCommands && total.bytes + bytes <= maxHeldBytes
  }
}
