import { type Address, formatAddress, sameAddress } from '../base/address.js'
import { SwitchmasterError } from '../base/errors.js'
import { reasonOf } from '../base/excerpt.js'
import { type Advice, GENERAL_ADVICE } from '../options/advice.js'
import {
  AT_MAXCLIENTS,
  describeTilt,
  isFull,
  isReset,
  isTlsError,
  MAY_REQUIRE_TLS,
  tlsAdvice,
} from '../sentinels/errors.js'
import { mayBeUp } from '../sentinels/replica-health.js'
import type { Role } from '../server/role.js'
import type { MasterWatch } from '../topology/master-watch.js'
import type { ClientSettings } from './settings.js'

const AWAIT_FAILOVER = 'retrying until it returns or the sentinels replace it'

/**
 * Says what happens next for a node that cannot be used. One that this process has never reached may be cut off from it,
 * but may as well have crashed before the sentinels have noticed.
 */
export const diagnose = (
  address: Address,
  watch: MasterWatch,
  { advice = GENERAL_ADVICE, usesTls }: Pick<ClientSettings, 'advice' | 'usesTls'>,
  cause?: unknown,
): string => {
  if (watch.tilted.length > 0) return `retrying; ${describeTilt(watch.tilted)}`
  const isDown =
    watch.facts.hasReached(address) ||
    watch.isMasterSuspected ||
    watch.isFailingOver ||
    watch.replicas.some((replica) => sameAddress(replica, address) && !mayBeUp(replica))
  if (isDown) return AWAIT_FAILOVER
  const cure = isReset(cause) ? `${MAY_REQUIRE_TLS}: ${advice('tls')}` : 'this process needs a route to it, or natMap'
  // A server without TLS does not reply to a handshake.
  const ofTls = usesTls && !isReset(cause) ? '; if it does not use TLS, set enableTLSForSentinelMode: false' : ''
  return `${AWAIT_FAILOVER}; if they still report it as up after down-after-milliseconds, ${cure}${ofTls}`
}

/** Why a data node could not be used. `next` says what happens now, if the node has not refused a setting. */
export const dataError = (
  address: Address,
  cause: unknown,
  next = 'check that it is running',
  advice: Advice = GENERAL_ADVICE,
): SwitchmasterError => {
  if (cause instanceof SwitchmasterError) return cause
  const text = reasonOf(cause)
  const at = formatAddress(address)
  if (isTlsError(cause)) {
    const message = `the TLS connection to ${at} failed (${text}): ${tlsAdvice(cause, advice('tls'))}`
    return new SwitchmasterError('TLS_FAILED', message, { cause })
  }
  const message = `cannot use ${at}, the node that the sentinels report (${text}): ${isFull(cause) ? AT_MAXCLIENTS : next}`
  return new SwitchmasterError('MASTER_UNREACHABLE', message, { cause })
}

export const refusedError = (address: Address, cause: Error, advice: Advice = GENERAL_ADVICE): SwitchmasterError =>
  new SwitchmasterError(
    'MASTER_AUTH_FAILED',
    `authentication to ${formatAddress(address)} failed (${reasonOf(cause)}): ${advice('password')}`,
    { cause },
  )

/** The node is not what the client is for. */
export const notTheRole = {
  other: (address: Address, wanted: Role, found: Role): SwitchmasterError =>
    new SwitchmasterError(
      wanted === 'master' ? 'NOT_A_MASTER' : 'NO_REPLICA_AVAILABLE',
      `expected ${formatAddress(address)} to be a ${wanted}, but it is a ${found}: querying the sentinels again`,
    ),
  neverSynced: (address: Address): SwitchmasterError =>
    new SwitchmasterError(
      'NO_REPLICA_AVAILABLE',
      `the replica ${formatAddress(address)} has not synchronized since it started and may be empty: trying ` +
        'another replica',
    ),
  noReplica: (masterName: string): SwitchmasterError =>
    new SwitchmasterError(
      'NO_REPLICA_AVAILABLE',
      `the sentinels report no available replica of '${masterName}': waiting for one (role: 'slave' never uses ` +
        'the master)',
    ),
}

/** See Quarantine. */
export const quarantined = (address: Address): SwitchmasterError =>
  new SwitchmasterError(
    'NOT_A_MASTER',
    `the server at ${formatAddress(address)} has the run ID of a replaced master: querying the sentinels again`,
  )

/** The client was closed while it was connecting. */
export const closedError = (): SwitchmasterError =>
  new SwitchmasterError('CLIENT_CLOSED', 'the client was closed while it was connecting')
