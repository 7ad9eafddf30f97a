import { type Address, formatAddress } from '../base/address.js'
import { reasonOf } from '../base/excerpt.js'
import { sleep } from '../base/sleep.js'
import type { Access } from '../connection/access.js'
import { nodeEndpoint } from '../connection/connect-to.js'
import { asRecord } from '../sentinels/answer.js'
import { abilitiesOf } from '../server/description.js'
import { type Commands, exchange } from '../server/exchange.js'
import { parseInfo } from '../server/info.js'
import { authCommand, SideConnection } from '../server/side-connection.js'
import type { AdminConnection, NodeAt } from './admin.js'
import { commandRefused, inProgress, isUnavailable, type RefusalReason, SwitchoverRefusedError } from './errors.js'
import { askReplication, inspectHidden, inspectReplicas, type ReplicaReport } from './inspect.js'
import { chooseLeader, type SentinelReport } from './leader.js'
import { planSwitchover, type SwitchoverPlan } from './plan.js'
import { type Config, checkHiddenReplicas, checkReadOnly, lacksMasterauth, replicationLogin } from './preflight.js'
import type { OnWait } from './progress.js'
import type { SwitchoverSentinels } from './sentinels.js'
import { isSettling, unawareOf, wakeOf } from './wake.js'

/** What is known and decided before anything is changed. */
export interface Prepared extends SwitchoverPlan {
  readonly master: Address
  /** The sentinel that is going to lead. */
  readonly leader: SentinelReport
  readonly replicas: readonly ReplicaReport[]
  /** The replicas that the sentinels know and do not list. All of them have priority 0. */
  readonly hidden: readonly ReplicaReport[]
}

interface Preparation {
  readonly access: Access
  readonly sentinels: SwitchoverSentinels
  /** The replica that was asked for. */
  readonly to: Address | undefined
  readonly nodeAt: NodeAt
  /** The time, on the injected clock, until which an earlier failover may take to finish. */
  readonly waitUntil: number
  readonly onWait: OnWait
}

/** How long a switchover waits for the connections to the remaining sentinels. */
const ALL_SENTINELS_MS = 400

/** The interval for inspecting all nodes while an earlier failover finishes. */
const INSPECT_EVERY_MS = 250

const LOGIN_TIMEOUT_MS = 1000

/** The settings of the master that a switchover depends on. */
const MASTER_SETTINGS = ['replica-read-only', 'masteruser', 'masterauth']

const LOCK_NAME = 'switchmaster-switchover'

/** These refusals apply briefly after a failover, while the servers reconnect and resync. */
const TRANSIENT = new Set<RefusalReason>(['down', 'not-linked', 'lags', 'no-replica', 'no-leader', 'hidden-replica'])

/** Connects to the master, once it and the sentinels have been discovered. */
const connectToMaster = async ({ access, nodeAt }: Preparation, signal: AbortSignal): Promise<AdminConnection> => {
  const { watch, settings } = access
  if (watch.master === undefined) await watch.settled(signal, settings.connectTimeoutMs)
  if (watch.master === undefined) throw watch.problem(settings.advice)
  // A connection to a sentinel may be coming back, and the leader must be chosen among all of them.
  const deadline = settings.clock.now() + watch.withLatency(ALL_SENTINELS_MS)
  while (settings.clock.now() < deadline) {
    const { reachable, known } = watch.topology.quorum
    if (reachable === known) break
    await sleep(settings.clock, 10, signal)
  }
  const { master } = watch
  try {
    await nodeAt(master).tell([['INFO', 'server']])
    return nodeAt(master)
  } catch (cause) {
    const reason = reasonOf(cause instanceof Error ? (cause.cause ?? cause) : cause)
    throw new SwitchoverRefusedError(
      'master-down',
      `the master ${formatAddress(master)} cannot be reached (${reason}): wait for the sentinels to fail over ` +
        'automatically',
      { cause },
    )
  }
}

/** Locks the master and plans the switchover, or throws {@link SwitchoverRefusedError} without having changed anything. */
export const prepare = async (preparation: Preparation, signal: AbortSignal): Promise<Prepared> => {
  const { access, sentinels, nodeAt, onWait } = preparation
  onWait('the sentinels and the master to reply')
  const master = await connectToMaster(preparation, signal)
  await checkLoaded(master)
  await lockMaster(master)
  await checkCommands(master)
  const config = await askConfig(master)
  checkReadOnly(master.address, config)
  const planned = await plan(preparation, master, signal)
  await Promise.all([
    sentinels.checkFailoverCommand(planned.leader.sentinel),
    ...planned.changes.map(({ replica }) => probe(nodeAt(replica.address), [PRIORITY_PROBE])),
    ...planned.candidates.map(({ address }) => checkMasterauth(master.address, config, address, access)),
  ])
  return planned
}

/**
 * Only one process at a time may pause a master, because CLIENT UNPAUSE ends every pause. The lock is the name of a
 * connection, so it disappears with its holder and leaves nothing in the data.
 */
const lockMaster = async (connection: AdminConnection): Promise<void> => {
  connection.mayConnect = false
  // No MULTI, in which a master at maxmemory refuses every command. Each caller sets its name before it lists the
  // others, so two that come at once cannot both find themselves alone.
  const [named, list] = await connection.tell([
    ['CLIENT', 'SETNAME', LOCK_NAME],
    ['CLIENT', 'LIST', 'TYPE', 'normal'],
  ])
  if (named instanceof Error) throw commandRefused('CLIENT SETNAME', named)
  if (list instanceof Error) throw commandRefused('CLIENT LIST', list)
  const holders = String(list)
    .split('\n')
    .filter((line) => line.includes(` name=${LOCK_NAME} `))
  if (holders.length < 2) return
  await connection.tell([['CLIENT', 'SETNAME', '']])
  throw inProgress('another switchover')
}

/**
 * The commands that the master gets later, each with an invalid argument. A server checks the name and the ACL before the
 * arguments, so the error shows whether the command is available, on every version and without any effect.
 */
const PROBES: Commands = [
  ['CLIENT', 'PAUSE', 'probe', 'WRITE'],
  ['CLIENT', 'UNPAUSE', 'probe'],
  ['CLIENT', 'KILL', 'TYPE', 'probe'],
  ['REPLICAOF', 'probe', 'probe'],
]
const PRIORITY_PROBE = ['CONFIG', 'SET', 'replica-priority', 'probe']

const nameOf = ([name, subcommand]: readonly string[]): string =>
  subcommand === 'probe' ? String(name) : `${name} ${subcommand}`

const probe = async (connection: AdminConnection, commands: Commands): Promise<void> => {
  const replies = await connection.tell(commands)
  for (const [index, command] of commands.entries()) {
    const reply = replies[index]
    if (isUnavailable(reply)) throw commandRefused(nameOf(command), reply)
  }
}

const checkLoaded = async (master: AdminConnection): Promise<void> => {
  const [info] = await master.tell([['INFO', 'persistence']])
  if (parseInfo(info).loading !== '1') return
  throw new SwitchoverRefusedError(
    'master-down',
    `the master ${formatAddress(master.address)} is loading its data: wait until switchmaster status --ready succeeds`,
  )
}

/** Refuses a master that lacks, has renamed or forbids a command: finding out half-way would leave two masters. */
const checkCommands = async (master: AdminConnection): Promise<void> => {
  const [server, user] = await master.tell([
    ['INFO', 'server'],
    ['ACL', 'WHOAMI'],
  ])
  const { redis_version: version } = parseInfo(server)
  if (!abilitiesOf(version).pausesWrites) {
    throw new SwitchoverRefusedError(
      'unsupported',
      `the master runs Redis ${version?.split('.', 2).join('.')}, which has no CLIENT PAUSE WRITE: upgrade to Redis 6.2 or later`,
    )
  }
  await probe(master, PROBES)
  if (user instanceof Error) return
  // Since Redis 7.0 the number of arguments is checked before the ACL, and UNPAUSE takes none that could be invalid.
  const [verdict] = await master.tell([['ACL', 'DRYRUN', String(user), 'CLIENT', 'UNPAUSE']])
  if (typeof verdict === 'string' && verdict !== 'OK') {
    throw commandRefused('CLIENT UNPAUSE', new Error(`NOPERM ${verdict}`))
  }
}

/** The master's settings, as far as this user may read them. */
const askConfig = async (master: AdminConnection): Promise<Config> => {
  // Redis 6.2 takes one pattern for each CONFIG GET.
  const replies = await master.tell(MASTER_SETTINGS.map((name) => ['CONFIG', 'GET', name]))
  return Object.assign({}, ...replies.map(asRecord))
}

/** Inspects the nodes until an earlier failover has finished, and then chooses the candidates. */
const plan = async (preparation: Preparation, master: AdminConnection, signal: AbortSignal): Promise<Prepared> => {
  const { access, sentinels, to, nodeAt, waitUntil, onWait } = preparation
  const { settings, watcher } = access
  for (let hadWake = false; ;) {
    const answers = await sentinels.reports()
    const settling = answers.reports.filter((report) => isSettling(report, master.address))
    const isLate = (): boolean => settings.clock.now() >= waitUntil
    let unaware: readonly string[] = []
    let wake: string | undefined
    try {
      const leader = chooseLeader(answers, master.address)
      const [replicas, info] = await Promise.all([inspectReplicas(leader.replicas, nodeAt), askReplication(master)])
      if (info.role !== 'master') {
        const message = `${formatAddress(master.address)} is no longer the master: retry the switchover`
        throw new SwitchoverRefusedError('master-down', message)
      }
      const hidden = leader.hiddenCount > 0 ? await inspectHidden(master, replicas, watcher.translate, nodeAt) : []
      checkHiddenReplicas(leader.hiddenCount, hidden)
      unaware = unawareOf(replicas, answers.reports)
      const [one] = unaware
      wake = wakeOf(replicas, info) ?? (one && `the sentinel ${one} still lists a replica with the master role`)
      if (wake === undefined) {
        const chosen = planSwitchover({ to, master: master.address, masterOffset: info.offset, replicas })
        return { master: master.address, leader, replicas, hidden, ...chosen }
      }
    } catch (refusal) {
      const isTransient = (hadWake || settling.length > 0) && TRANSIENT.has((refusal as SwitchoverRefusedError).reason)
      if (isLate() || !(isTransient || settling.some(({ isFailingOver }) => isFailingOver))) throw refusal
    }
    if (wake && isLate()) {
      throw new SwitchoverRefusedError(
        'unsettled',
        `an earlier failover has not finished: ${wake}; the sentinels normally complete it in about ten seconds: ` +
          'retry then, or use a longer timeout',
      )
    }
    hadWake ||= wake !== undefined
    onWait(`an earlier failover to finish: ${wake ?? 'its replicas are not ready yet'}`)
    await sentinels.hurried(unaware, () => sleep(settings.clock, INSPECT_EVERY_MS, signal))
  }
}

/**
 * Refuses a master that could not replicate from `candidate` after its demotion, by authenticating as it would. The
 * check passes if the configuration is unknown or the candidate does not reply.
 */
const checkMasterauth = async (
  master: Address,
  config: Config,
  candidate: Address,
  { settings, watch }: Access,
): Promise<void> => {
  if (config.masterauth === undefined) return
  const auth = authCommand(replicationLogin(config) ?? {})
  const limit = { clock: settings.clock, ms: watch.withLatency(LOGIN_TIMEOUT_MS) }
  const [reply] = await SideConnection.open(nodeEndpoint(candidate, settings), limit, ({ socket }, signal) =>
    exchange(socket, [auth ?? ['PING']], signal).finally(() => socket.destroy()),
  ).catch(() => [])
  if (!(reply instanceof Error)) return
  if (!auth && !lacksMasterauth(config, reply.message.startsWith('NOAUTH'))) return
  const refusal = auth ? `its masterauth is rejected (${reply.message})` : 'it has no masterauth'
  throw new SwitchoverRefusedError(
    'masterauth',
    `${formatAddress(master)} could not replicate from ${formatAddress(candidate)} after the switchover, because ${refusal}: set masterauth (and masteruser) on every node, the master included`,
  )
}
