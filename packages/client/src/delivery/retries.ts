import type { SwitchmasterError } from '../base/errors.js'
import { blocks } from '../commands/blocking.js'
import { specOf } from '../commands/spec.js'
import type { Item, Sendable } from '../ioredis/command.js'
import { membershipOf } from '../session/transactions.js'
import type { ReplyTiming } from './changeover.js'
import type { Gate } from './gate.js'
import type { DeliveryOptions } from './options.js'
import { causeOf, isRefusal, type Refusal } from './refusal.js'
import type { Tally } from './tally.js'

/** A reply that means, or may mean, that the node has refused the command. */
export interface Refused {
  readonly refusal: Refusal
  readonly cause: Error
  /** `suspected` until the node's state has confirmed a reply that a master could have given as well. */
  certainty: 'certain' | 'suspected'
  /**
   * It is a message that has reached no subscriber. The node may have been demoted only later, so this proves nothing
   * about the commands behind it.
   */
  readonly isMessage?: true
}

/** A command in flight. If a ROLE follows it on the wire, it gets the master's offset and number of replicas from that reply. */
export type SampledItem = Item & { offsetBehind?: number | undefined; replicasBehind?: number }

export interface RetriesParts extends DeliveryOptions {
  readonly tally: Tally
  readonly gate: Gate
  /** Writes to the current connection, past the gate. */
  readonly write: (command: Sendable) => void
  /** Rejects a command, and reports that to the application. */
  readonly reject: (command: Sendable, error: SwitchmasterError) => void
  /** Called when the gate has to look at its input again. */
  readonly changed: () => void
  /** Called for each refusal. Returns whether the application allows a retry. */
  readonly onRefusal: (command: Sendable, refused: Refused) => boolean
  /** Called before the node is asked on this connection whether it lacks replicas. */
  readonly onSuspicion: () => void
  /** Called when a late write cannot be proven to outlast the failover. */
  readonly onUnproven: () => void
  /** Puts commands ahead of everything that is held. */
  readonly requeue: (items: readonly Item[]) => void
}

/** Retries the commands that no marker covers, after a refusal or a late reply. `unmarked/` implements it. */
export interface Retries {
  /** The last refusal on this connection, if it was for lack of replicas. */
  readonly replicaRefusal?: string | undefined
  /** While replies are withheld, no command may be sent. */
  readonly isCollecting: boolean
  /** Whether later writes have to wait for refused ones. */
  readonly isUnfinished: boolean
  /** The commands of the current connection whose replies are withheld. */
  readonly tail?:
    | { remove(command: Sendable): void; find(matches: (item: Item) => boolean, limit: number): Item | undefined }
    | undefined
  /** Keeps commands from a master whose refusal a retry could not repair. */
  readonly guard?: {
    connected(): void
    check(command: Sendable): void
    isSuspect(command: Sendable, reply: unknown): boolean
  }
  /** Takes an error reply. Returns whether the reply is withheld. */
  errorReply(item: Item, error: Error): boolean
  /** Takes a successful reply of a command that is examined. Returns whether the reply is withheld. */
  valueReply(item: Item, value: unknown, timing: ReplyTiming): boolean
  /** Tells for each command without a reply whether the refusals so far prove that it was not executed. */
  provesUnexecuted(isReplaced: boolean): (command: Sendable) => boolean
  /** The connection is lost. Returns whether a tail takes over the commands that are to be sent `again`. */
  lost(again: readonly Item[]): boolean
  /** The client has ended, so the late writes wait for no proof. */
  ended(): void
}

/** A client with a marker has this until a refusal gets past its policy, as that of a read or of an unmarked write does. */
export const NO_RETRIES: Retries = {
  isCollecting: false,
  isUnfinished: false,
  errorReply: () => false,
  valueReply: () => false,
  provesUnexecuted: () => () => false,
  lost: () => false,
  ended: () => {},
}

/** Whether a reply is a refusal, or is that of an EXEC which contains one. */
export const showsRefusal = (reply: unknown): boolean =>
  Array.isArray(reply) ? reply.some(isRefusal) : reply instanceof Error && isRefusal(causeOf(reply))

/** A node that refuses writes refuses every other blocking command at once. */
export const isBlockingRead = (command: Sendable): boolean =>
  specOf(command).name === 'xread' && blocks(command) && !membershipOf(command)
