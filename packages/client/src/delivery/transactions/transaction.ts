import type { Sendable } from '../../ioredis/internals.js'

/** The WATCH commands that guard one transaction. A server keeps them for one connection only. */
export interface Watch {
  readonly first: Sendable
  /** The connection on which the keys have been watched without interruption. */
  connection?: object | undefined
}

/** The commands from MULTI to EXEC or DISCARD, however they were issued. */
export interface Transaction {
  readonly commands: Sendable[]
  readonly watch: Watch | undefined
  /** EXEC or DISCARD, once it has been issued. */
  end?: Sendable
  /** The database that was selected at MULTI. */
  select?: number | undefined
  /** One of its commands is missing, so that nothing of it may be executed. */
  isBroken?: true
}

/** A command's place in its transaction; MULTI has position 0. */
export interface Membership {
  readonly transaction: Transaction
  readonly position: number
}

/** These are properties of the command, because a WeakMap entry for each command would slow `multi()` down. */
interface Tagged extends Sendable {
  membership?: Membership | undefined
  watch?: Watch
}

export const membershipOf = (command: Sendable): Membership | undefined => (command as Tagged).membership

export const setMembership = (command: Tagged, membership: Membership | undefined): Sendable => {
  command.membership = membership
  return command
}

export const watchOf = (command: Sendable): Watch | undefined => (command as Tagged).watch

export const setWatch = (command: Tagged, watch: Watch): void => {
  command.watch = watch
}
