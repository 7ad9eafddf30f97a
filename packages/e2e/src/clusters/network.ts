import { checkChoice, warnOfUnknownOptions } from '../base/option-checks.js'
import type { ClusterNode } from './cluster.js'

/** A simulated host for clients, which network faults can target. */
export interface ClientPlace {
  readonly kind: 'client'
  readonly name: string
  /**
   * The environment for clients at this place. Each place has a separate sentinel address.
   */
  readonly env: Readonly<Record<string, string>>
  /** The environment for a Node.js child process whose connections all originate from this place. */
  readonly childEnv: Readonly<Record<string, string>>
  /**
   * Runs `action` so that every connection it opens, including asynchronously, originates from this place. That
   * includes the connections that Switchmaster's clients share, which are shared only within a place. Create and use the
   * client inside it. A connection to a host name that resolves to the cluster fails, because it cannot be placed.
   */
  run<T>(action: () => T): T
}

/** One end of a connection: a server or a client place. */
export type Endpoint = ClusterNode | ClientPlace

export type Endpoints = Endpoint | readonly Endpoint[]

/** Options for a network partition. */
export interface IsolateOptions {
  /** The other side of the partition. Default: all other endpoints, including clients without a place. */
  readonly from?: Endpoints
  /** The traffic to block: inbound (`'in'`), outbound (`'out'`) or both. Default: `'both'`. */
  readonly direction?: 'both' | 'in' | 'out'
  /**
   * `'drop'` silently withholds traffic. As with TCP, sent data arrives after {@link NetworkFaults.heal} unless the
   * sender resets the connection first. New connections appear open but carry no data, and are discarded if closed
   * before the partition heals. `'reset'` resets existing and new connections, like a rejecting firewall; `direction`
   * then refers to the side that opened the connection. Default: `'drop'`.
   */
  readonly how?: 'drop' | 'reset'
}

/** Reports a misspelt option or value, which would otherwise inject a different fault. */
export const checkIsolateOptions = (options: Omit<IsolateOptions, 'from'> & { readonly from?: unknown }): void => {
  warnOfUnknownOptions('isolate()', options, { from: true, direction: true, how: true })
  checkChoice('direction', options.direction, ['both', 'in', 'out'])
  checkChoice('how', options.how, ['drop', 'reset'])
}

/** The network faults that can be injected between endpoints. */
export interface NetworkFaults {
  /** Returns the place with this name, creating it on first use. */
  place(name: string): Promise<ClientPlace>
  /** Partitions endpoints from the network. Resolves with a function that heals only this partition. */
  isolate(who: Endpoints, options?: IsolateOptions): Promise<() => void>
  /** Adds one-way latency of `ms` plus or minus `jitterMs`, preserving order. The latest call for a pair applies. */
  delay(from: Endpoints, to: Endpoints, ms: number, jitterMs?: number): Promise<void>
  /** Resets all existing connections between two endpoints. New connections are allowed. */
  reset(one: Endpoints, other: Endpoints): Promise<void>
  /** Removes all partitions and delays. */
  heal(): Promise<void>
  /** The number of connection attempts from the first endpoint to the second, including failed ones. */
  dialled(from: Endpoint, to: Endpoint): number
}
