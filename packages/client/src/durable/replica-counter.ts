import type { Clock } from '../base/clock.js'
import type { TopologyConnector } from '../connection/connector.js'
import type { ReplicaCount } from '../options/once.js'
import { RequiredReplicas } from './required-replicas.js'

/** A write is durable if `reached` is at least `required`. */
export interface Count {
  readonly required: number
  readonly reached: number
  /** For an error message: why a replica does not count, or why more are required than were asked for. */
  readonly reason?: string | undefined
}

/** One attempt to confirm everything that a connection has written. */
export interface Round {
  readonly commands: readonly (readonly string[])[]
  /** Takes one reply for each command, and returns the server's error if the replicas could not be counted. */
  read(replies: readonly unknown[]): Count | Error
}

/** Counts the replicas that have the writes of one connection. */
export class ReplicaCounter {
  readonly #required: RequiredReplicas

  constructor(connector: TopologyConnector | undefined, clock: Clock) {
    this.#required = new RequiredReplicas(connector?.watch, clock)
  }

  round(count: ReplicaCount, timeoutMs: number): Round {
    const required = this.#required.for(count)
    return {
      commands: [['wait', String(required), String(timeoutMs)]],
      read: ([reply]) => (reply instanceof Error ? reply : { required, reached: Number(reply) }),
    }
  }
}
