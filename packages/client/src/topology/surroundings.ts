import type { Clock } from '../base/clock.js'
import type { SwitchmasterError } from '../base/errors.js'
import type { Random } from '../base/random.js'
import type { Reading } from '../base/reading.js'
import type { Reply, Translate } from '../sentinels/answer.js'
import type { AsideReason } from '../sentinels/aside.js'
import type { createSentinelClient } from '../sentinels/client.js'
import type { Contact } from '../sentinels/link.js'
import type { Resolver } from '../sentinels/seeds.js'
import type { observe } from './observe.js'
import type { Published } from './published.js'
import type { TopologySentinel } from './snapshot.js'

/** All that reaches the watches over sentinels and masters, or is decided for them. The topology model has its own. */
export interface World {
  readonly clock: Clock
  readonly random: Random
  readonly reading: Pick<Reading, 'whenRecent' | 'addSource'>
  readonly resolve: Resolver
  /** Keeps the addresses of a server's name current, before a failover needs them. */
  readonly refreshName: (host: string, family: number) => void
  /** Lets queued look-ups start until the returned function is called. */
  readonly retainNames?: () => () => void
  readonly createClient: typeof createSentinelClient
  readonly observe: typeof observe
  readonly published?: Published
}

/** What a master's watch needs of the connections to the sentinels. */
export interface Sentinels {
  /** The seeds whose first look-up has not ended. */
  readonly unresolvedSeeds: readonly string[]
  /** The median over the sentinels, or 0 if none has replied. */
  readonly roundTripMs: number
  /** The round trip to the farthest sentinel. Any server may be at its site, and its answer is needed when a near one fails. */
  readonly longestRoundTripMs: number
  readonly translate: Translate
  contactWith(sentinel: string): Contact | undefined
  /** Asks one sentinel about a master, or all of them at once. */
  ask(masterName: string, sentinel?: string): void
  /** Sends commands to one sentinel, if it is connected, or to all that are. */
  request(commands: ReadonlyArray<readonly string[]>, only?: string): ReadonlyMap<string, Promise<Reply[]>>
  /** Tries to reach those that are not heard, now instead of after their back-off. */
  hurry(): void
  /** Listens to one no longer, for a while. */
  putAside(sentinel: string, reason: AsideReason): void
  sentinels(): readonly TopologySentinel[]
  errors(): readonly SwitchmasterError[]
}
