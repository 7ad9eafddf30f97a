import { type Address, formatAddress } from '../base/address.js'
import { sleep } from '../base/sleep.js'
import type { Access } from '../connection/access.js'
import type { ReplicationInfo } from '../server/replication.js'
import type { AdminConnection } from './admin.js'
import { type RefusalReason, SwitchoverRefusedError } from './errors.js'
import { askConfig, askReplication, inspectHidden, inspectReplicas } from './inspect.js'
import { chooseLeader } from './leader.js'
import { checkCommands, checkPriorityChanges } from './permissions.js'
import { planSwitchover, type SwitchoverPlan } from './plan.js'
import { type Config, checkHiddenReplicas, checkReadOnly } from './preflight.js'
import { checkReplicationLogin } from './replication-login.js'
import type { ReplicaReport } from './report.js'
import type { SwitchoverSentinels } from './sentinels.js'
import { unawareOf, wakeOf } from './wake.js'

/** What is known and decided before anything is changed. */
export interface Prepared extends Planned {
  /** The master's settings. */
  readonly config: Config
}

interface Planned extends SwitchoverPlan, Seen {
  readonly master: Address
}

interface Seen {
  /** The sentinel that is going to lead. */
  readonly leader: string
  readonly replicas: readonly ReplicaReport[]
  /** The replicas that the sentinels know and do not list. All of them have priority 0. */
  readonly hidden: readonly ReplicaReport[]
  /** After how long without an answer the sentinels take the master for down. */
  readonly downAfterMs: number
  /** After how long the leader aborts a failover. */
  readonly failoverTimeoutMs: number
}

export interface Preparation {
  readonly access: Access
  readonly sentinels: SwitchoverSentinels
  /** The replica that was asked for. */
  readonly to: Address | undefined
  readonly master: AdminConnection
  /** Until when the wake of an earlier failover is waited for, by the injected clock. */
  readonly patientUntil: number
}

/** Between two looks at all nodes, while the wake of an earlier failover is waited for. */
const LOOK_AGAIN_MS = 250

/** What a former master is for a moment once it has been demoted: its link is new, and it is filled. */
const PASSING: ReadonlySet<RefusalReason> = new Set(['down', 'not-linked', 'lags', 'no-replica'])

/** Throws {@link SwitchoverRefusedError}, with everything as it was, where something speaks against a switchover. */
export const prepare = async (preparation: Preparation, signal: AbortSignal): Promise<Prepared> => {
  const { access, sentinels, master } = preparation
  const { settings } = access
  await checkCommands(master)
  const config = await askConfig(master)
  checkReadOnly(master.address, config)
  const planned = await plan(preparation, signal)
  const addresses = planned.candidates.map(({ address }) => address)
  await Promise.all([
    sentinels.checkFailoverCommand(planned.leader),
    checkPriorityChanges(planned.changes, settings),
    checkReplicationLogin(master.address, config, addresses, settings),
  ])
  return { ...planned, config }
}

const plan = async (preparation: Preparation, signal: AbortSignal): Promise<Planned> => {
  const { access, sentinels, to, master, patientUntil } = preparation
  const { clock } = access.settings
  for (let waited = false; ; waited = true) {
    const { info, unaware, ...seen } = await look(preparation)
    const { replicas } = seen
    const [one] = unaware
    const wake = wakeOf(replicas, info) ?? (one && `the sentinel ${one} still lists a replica with the master role`)
    const isLate = clock.now() >= patientUntil
    if (wake === undefined) {
      try {
        const chosen = planSwitchover({ to, master: master.address, masterOffset: info.offset, replicas })
        return { master: master.address, ...seen, ...chosen }
      } catch (refusal) {
        if (!waited || isLate || !PASSING.has((refusal as SwitchoverRefusedError).reason)) throw refusal
      }
    } else if (isLate) {
      throw new SwitchoverRefusedError(
        'unsettled',
        `an earlier failover has not finished: ${wake}; the sentinels normally complete it in about ten seconds: ` +
          'retry then, or use a longer timeoutMs',
      )
    }
    await sentinels.hurried(unaware, () => sleep(clock, LOOK_AGAIN_MS, signal))
  }
}

const look = async ({
  access: { settings, watcher },
  sentinels,
  master,
}: Preparation): Promise<Seen & { readonly info: ReplicationInfo; readonly unaware: readonly string[] }> => {
  const reports = await sentinels.reports()
  const leader = chooseLeader(reports, master.address)
  const [replicas, info] = await Promise.all([inspectReplicas(leader.replicas, settings), askReplication(master)])
  if (info.role !== 'master') {
    throw new SwitchoverRefusedError(
      'master-down',
      `${formatAddress(master.address)} is no longer the master: retry the switchover`,
    )
  }
  const unaware = unawareOf(replicas, reports)
  const { sentinel, hiddenCount, downAfterMs, failoverTimeoutMs } = leader
  const hidden = hiddenCount > 0 ? await inspectHidden(master, replicas, watcher.links.translate, settings) : []
  checkHiddenReplicas(hiddenCount, hidden)
  return { leader: sentinel, replicas, hidden, downAfterMs, failoverTimeoutMs, info, unaware }
}
