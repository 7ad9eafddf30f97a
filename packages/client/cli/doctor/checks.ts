import type { Check } from './check.js'
import { boundToLoopback, loopbackAnnounced, mixedAddresses } from './checks/addresses.js'
import { failoverUnderWay, nameUnknown, sentinelsDisagree } from './checks/agreement.js'
import { wrongAddressAnnounced } from './checks/announced.js'
import { backlogSmall } from './checks/backlog.js'
import { clocksApart, tilt } from './checks/clocks.js'
import { downAfterLong, downAfterShort, forkSlow } from './checks/down-after.js'
import {
  durableAtRisk,
  durableEvicted,
  durableLacksReplicas,
  durableNeedsAll,
  markerDenied,
  protectionReduced,
} from './checks/durable.js'
import { electionDenied, peerAuthFails } from './checks/election.js'
import { chainedReplica, replicaUnlinked, secondMaster, strayReplica, wrongRole } from './checks/following.js'
import { failoverTimeoutShort, replicaBufferSmall } from './checks/full-copy.js'
import { masterDown, replicaGone, sentinelAuthFails, sentinelCannotReach, sentinelGone } from './checks/gone.js'
import { hookCausesTies, hookMissing } from './checks/hook.js'
import { oneIdTwice, oneNodeTwice } from './checks/identity.js'
import { minReplicas } from './checks/isolation.js'
import { clientsNearLimit, evictionDiffers, memoryNearLimit } from './checks/limits.js'
import { majorityMissing, quorumTooHigh } from './checks/majority.js'
import { masterauthMissing, masterauthRejected } from './checks/masterauth.js'
import { failureStopsWrites, noSpareSentinel, outcomeUnknown, singleHost } from './checks/next-failure.js'
import { notificationsDiffer } from './checks/notifications.js'
import { diskFails, noPersistence, rewriteFails } from './checks/persistence.js'
import { noPromotableReplica, noReplica } from './checks/replicas.js'
import { roleNotStored, snapshotsOnly, supervisorMissing } from './checks/restart.js'
import { clientRights, hookRights, sentinelRights, switchoverRights } from './checks/rights.js'
import { elementStranded } from './checks/stranded.js'
import { commandsRenamed, limitsDiffer, persistenceDiffers, replicaWritable, usersDiffer } from './checks/successors.js'
import { unreachable } from './checks/unreachable.js'
import { versionsDiffer } from './checks/versions.js'
import { databaseRefused, userCannotWrite, writesRefused } from './checks/writes.js'

/** All that `doctor` looks for, in the order in which one would look. */
export const CHECKS: readonly Check[] = [
  ...unreachable,
  masterDown,
  wrongRole,
  secondMaster,
  sentinelAuthFails,
  writesRefused,
  diskFails,
  durableLacksReplicas,
  markerDenied,
  databaseRefused,
  userCannotWrite,
  failureStopsWrites,
  noSpareSentinel,
  outcomeUnknown,
  singleHost,
  failoverUnderWay,
  majorityMissing,
  electionDenied,
  peerAuthFails,
  quorumTooHigh,
  sentinelsDisagree,
  nameUnknown,
  sentinelGone,
  sentinelCannotReach,
  tilt,
  oneIdTwice,
  downAfterShort,
  downAfterLong,
  forkSlow,
  wrongAddressAnnounced,
  // What is announced has to be listened on first.
  boundToLoopback,
  loopbackAnnounced,
  mixedAddresses,
  oneNodeTwice,
  noReplica,
  replicaGone,
  noPromotableReplica,
  masterauthMissing,
  masterauthRejected,
  replicaUnlinked,
  chainedReplica,
  strayReplica,
  sentinelRights,
  hookRights,
  clientRights,
  switchoverRights,
  usersDiffer,
  commandsRenamed,
  minReplicas,
  replicaWritable,
  protectionReduced,
  durableNeedsAll,
  durableAtRisk,
  durableEvicted,
  elementStranded,
  noPersistence,
  snapshotsOnly,
  supervisorMissing,
  roleNotStored,
  persistenceDiffers,
  rewriteFails,
  memoryNearLimit,
  evictionDiffers,
  limitsDiffer,
  notificationsDiffer,
  clientsNearLimit,
  replicaBufferSmall,
  backlogSmall,
  failoverTimeoutShort,
  versionsDiffer,
  clocksApart,
]

/** Optional improvements, which never make `doctor` fail. */
export const SUGGESTIONS: readonly Check[] = [hookMissing, hookCausesTies]
