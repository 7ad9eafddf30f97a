import type { Socket } from 'node:net'
import { type Address, sameAddress } from '../base/address.js'
import { afterReading } from '../base/clock.js'
import type { SwitchmasterError } from '../base/errors.js'
import { sleep } from '../base/sleep.js'
import { hasLoaded } from '../ioredis/ready-check.js'
import { healthOf } from '../sentinels/replica-health.js'
import { exchange } from '../server/exchange.js'
import { askRoleAndIdentity } from '../server/role.js'
import type { Access } from './access.js'
import { readDirectly } from './direct-reads.js'
import { dataError, notTheRole, quarantined, refusedError } from './errors.js'
import { rememberServer } from './server-identity.js'
import type { ClientSettings } from './settings.js'

/** Aborts an attempt whose target is no longer the right one; never seen by the user. */
export const MOVED: unique symbol = Symbol('moved')

/** A master that turns out to be a replica is asked again at this interval, for this long, before that is an error. */
const DEMOTED_RETRY_MS = 200
const DEMOTED_PATIENCE_MS = 3000

/** The errors which say that the master is a replica now. */
const demotions = new WeakSet<object>()

const askCommands = async (socket: Socket, signal: AbortSignal): Promise<unknown> => {
  const [reply] = await exchange(socket, [['COMMAND']], signal)
  return reply
}

/** A connection to a data node, without a word about its role. */
export const dialNode = (
  address: Address,
  { dial, secrets, family }: ClientSettings,
  signal: AbortSignal,
): Promise<Socket> => dial(address, { tls: secrets().tls, family, signal })

/** What a node has to be for a client. */
const wantedOf = (target: Address, { settings: { role }, watch }: Pick<Access, 'settings' | 'watch'>) => {
  if (role !== 'slave-master') return role
  return sameAddress(target, watch.master) ? 'master' : 'slave'
}

/** Rejects where the node is not what the client is for, or does not say. */
const verify = async (
  socket: Socket,
  target: Address,
  access: Pick<Access, 'settings' | 'watch'>,
  signal: AbortSignal,
): Promise<void> => {
  const { settings, watch } = access
  const { secrets, provided } = settings
  const role = wantedOf(target, access)
  const answer = await askRoleAndIdentity(socket, secrets(), signal)
  if (answer.type === 'refused') {
    if (role === 'master') provided?.refused()
    else provided?.refusedByReplica()
    throw refusedError(target, answer.reason)
  }
  if (answer.role !== role) {
    if (role === 'master') watch.denied(target)
    const error = notTheRole.other(target, role, answer.role)
    if (role === 'master' && answer.role === 'slave' && watch.replicas.length > 0) demotions.add(error)
    throw error
  }
  if (role === 'master' && !watch.facts.admits(target, answer)) throw quarantined(target)
  if (answer.replication?.hasNeverSynced && !settings.probesReplicas) throw notTheRole.neverSynced(target)
  rememberServer(socket, { address: target, runId: answer.runId, replication: answer.replication })
  if (answer.hasLoaded) hasLoaded(socket)
  await watch.facts.learnCommands(answer.software, () => askCommands(socket, signal))
  const { commands } = watch.facts.scripts
  if (commands.length > 0) await exchange(socket, commands, signal)
}

/**
 * A connection to a node that has said, on this very connection, that it is what the client is for. Each step has its
 * limit. Rejects with the typed error that says why there is none, or with the reason that `cancel` was given.
 */
export const connectTo = async (
  target: Address,
  access: Pick<Access, 'settings' | 'watch'>,
  cancel: AbortController,
): Promise<Socket> => {
  const { clock, probesReplicas } = access.settings
  for (let waitedMs = 0; ; waitedMs += DEMOTED_RETRY_MS) {
    try {
      return await attempt(target, access, cancel)
    } catch (error) {
      if (probesReplicas || waitedMs >= DEMOTED_PATIENCE_MS || !demotions.has(error as object)) throw error
    }
    // In a planned failover the master is demoted before every client knows its successor. That news aborts with MOVED.
    await sleep(clock, DEMOTED_RETRY_MS, cancel.signal)
  }
}

const attempt = async (
  target: Address,
  access: Pick<Access, 'settings' | 'watch'>,
  cancel: AbortController,
): Promise<Socket> => {
  const { settings } = access
  const limit = (ms: number, what: string) =>
    afterReading(settings.clock, ms, () =>
      cancel.abort(dataError(target, new Error(`${what} timed out after ${ms} ms`))),
    )
  let stop = limit(settings.connectTimeoutMs, 'connecting')
  let socket: Socket | undefined
  try {
    await settings.provided?.known(cancel.signal)
    socket = await dialNode(target, settings, cancel.signal)
    stop()
    stop = limit(settings.roleTimeoutMs, 'waiting for the reply to ROLE')
    await verify(socket, target, access, cancel.signal)
    stop()
    if (access.watch.isDeaf) await reunited(socket, access.watch, cancel.signal)
    // The same word that has ended the waiting may have made the connection useless.
    cancel.signal.throwIfAborted()
    readDirectly(socket)
    return socket
  } catch (error) {
    socket?.destroy()
    throw error === MOVED ? error : explain(error, target, access)
  } finally {
    stop()
  }
}

/** A client of replicas tries those that are doubtful, too. Where it cannot reach one and none is up, it has no replica. */
const explain = (
  cause: unknown,
  target: Address,
  { settings, watch }: Pick<Access, 'settings' | 'watch'>,
): SwitchmasterError => {
  const error = dataError(target, cause)
  if (error.code !== 'MASTER_UNREACHABLE' || settings.role !== 'slave' || settings.probesReplicas) return error
  return watch.replicas.some((replica) => healthOf(replica) === 'up')
    ? error
    : notTheRole.noReplica(settings.masterName)
}

/** A process that was cut off from everybody reaches the master before first: it is no master any more, perhaps. */
const reunited = async (socket: Socket, watch: Access['watch'], signal: AbortSignal): Promise<void> => {
  const ignore = () => {}
  // Whoever uses the socket next finds out that it is destroyed.
  socket.on('error', ignore)
  try {
    await watch.settled(signal)
  } finally {
    socket.off('error', ignore)
  }
}
