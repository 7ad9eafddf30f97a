import { type Address, formatAddress } from '../base/address.js'
import { SwitchmasterError } from '../base/errors.js'
import { reasonOf } from '../base/excerpt.js'
import { AT_MAXCLIENTS, describeTilt, isFull, isTlsError } from '../sentinels/errors.js'
import type { Role } from '../server/role.js'
import type { MasterWatch } from '../topology/master-watch.js'

const CHECK_ADDRESS = 'retrying; if this persists, check that the address is reachable from here'

/** Says what happens next for a node that cannot be used. Only one that this process has never reached may be cut off from it. */
export const diagnose = (address: Address, watch: MasterWatch): string => {
  if (watch.tilted.length > 0) return `retrying; ${describeTilt(watch.tilted)}`
  const isDown = watch.facts.hasReached(address) || watch.isMasterSuspected || watch.isFailingOver
  return isDown ? 'retrying until it returns or the sentinels replace it' : CHECK_ADDRESS
}

/** Why a data node could not be used. */
export const dataError = (address: Address, cause: unknown, advice: string = CHECK_ADDRESS): SwitchmasterError => {
  if (cause instanceof SwitchmasterError) return cause
  const text = reasonOf(cause)
  const at = formatAddress(address)
  if (isTlsError(cause)) {
    const message = `the TLS connection to ${at} failed (${text}): check tls, or REDIS_TLS_CA`
    return new SwitchmasterError('TLS_FAILED', message, { cause })
  }
  const message = `cannot use ${at}, the node that the sentinels report (${text}): ${isFull(cause) ? AT_MAXCLIENTS : advice}`
  return new SwitchmasterError('MASTER_UNREACHABLE', message, { cause })
}

export const refusedError = (address: Address, cause: Error): SwitchmasterError =>
  new SwitchmasterError(
    'MASTER_AUTH_FAILED',
    `authentication to ${formatAddress(address)} failed (${reasonOf(cause)}): set password (and username), or ` +
      'REDIS_PASSWORD',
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
