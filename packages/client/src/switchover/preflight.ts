import { type Address, formatAddress } from '../base/address.js'
import type { Login } from '../server/side-connection.js'
import { SwitchoverRefusedError } from './errors.js'
import type { ReplicaReport } from './inspect.js'

// The rules that `switchover()`, `--dry-run` and `doctor` share. All of them are pure.

/** Fields of CONFIG GET. A setting is missing where the user may not read it. */
export type Config = Readonly<Record<string, string | undefined>>

/** The credentials with which the node, as a replica, authenticates to its master. */
export const replicationLogin = ({ masteruser, masterauth }: Config): Login | undefined =>
  masterauth ? { username: masteruser || undefined, password: masterauth } : undefined

/** Whether the node is known to have no password for a master that requires one. */
export const lacksMasterauth = ({ masterauth }: Config, peerRequiresAuth: boolean): boolean =>
  peerRequiresAuth && masterauth === ''

/** Refuses a master that would execute the paused writes after its demotion. */
export const checkReadOnly = (master: Address, config: Config): void => {
  if (config['replica-read-only'] !== 'no') return
  throw new SwitchoverRefusedError(
    'writable-replica',
    `${formatAddress(master)} has replica-read-only no, so after its demotion it would acknowledge writes that the new master never gets: set replica-read-only yes on it`,
  )
}

/**
 * Refuses where the sentinels could promote a replica that they do not list (`replica-announced no`). `count` is how many
 * the leader knows and does not list; `hidden` are those that were found through the master.
 */
export const checkHiddenReplicas = (count: number, hidden: readonly ReplicaReport[]): void => {
  const promotable = hidden.filter(({ priority }) => priority !== 0).map(({ address }) => formatAddress(address))
  if (promotable.length === 0 && hidden.length >= count) return
  throw new SwitchoverRefusedError(
    'hidden-replica',
    promotable.length > 0
      ? `${promotable.join(', ')} has replica-announced no, but the sentinels may still promote it: set ` +
          'replica-priority 0 or replica-announced yes on it'
      : `the sentinels know ${count - hidden.length} replica(s) with replica-announced no that cannot be inspected, and may promote one: reconnect it, or run SENTINEL RESET on each sentinel if it is gone`,
  )
}

/** The part of `timeoutMs` that must be left when writes are paused. A promotion takes 150 to 300 ms. */
export const reserveOf = (timeoutMs: number): number => Math.min(1500, timeoutMs / 5)

export const tooLittleTime = (timeoutMs: number): SwitchoverRefusedError =>
  new SwitchoverRefusedError(
    'too-little-time',
    `the preparation left less than ${Math.round(reserveOf(timeoutMs))} ms of the timeout (${timeoutMs} ms), so ` +
      'no failover was started: retry with a longer timeout',
  )
