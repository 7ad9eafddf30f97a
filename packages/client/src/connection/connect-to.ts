import type { Socket } from 'node:net'
import { type Address, sameAddress } from '../base/address.js'
import { afterReading } from '../base/clock.js'
import type { SwitchmasterError } from '../base/errors.js'
import { sleep } from '../base/sleep.js'
import { markLoaded } from '../ioredis/input.js'
import { isReset } from '../sentinels/errors.js'
import { healthOf } from '../sentinels/replica-health.js'
import { rememberServer } from '../server/description.js'
import { ClosedError } from '../server/exchange.js'
import { askForClient, type Interview, interviewOn } from '../server/role.js'
import { type Endpoint, SideConnection } from '../server/side-connection.js'
import { type Access, permissionsOn } from './access.js'
import { dataError, diagnose, notTheRole, quarantined, refusedError } from './errors.js'
import { DEFAULT_NAME } from './label.js'
import type { ClientSettings } from './settings.js'

/** Aborts an attempt whose target is no longer the right one; never seen by the user. */
export const MOVED: unique symbol = Symbol('moved')

/** A master that turns out to be a replica is asked again at this interval, for this long, before that is an error. */
const DEMOTED_RETRY_MS = 200
const DEMOTED_PATIENCE_MS = 3000

/** The errors which say that the master is a replica now. */
const demotions = new WeakSet<object>()

const wasClosed = (error: unknown): boolean =>
  error instanceof Error && (error.cause instanceof ClosedError || isReset(error.cause))

type NodeAccess = Pick<Access, 'settings' | 'watch'>

/** How a client with these settings reaches a data node. */
export const nodeEndpoint = (address: Address, { dial, secrets, family }: ClientSettings): Endpoint => ({
  address,
  dial: (signal) => dial(address, { tls: secrets().tls, family, signal }),
  login: secrets,
})

/** Opens a connection for questions to a data node, whatever its role. */
export const openInterview = (node: Address, access: NodeAccess, signal: AbortSignal): Promise<Interview> =>
  SideConnection.open(nodeEndpoint(node, access.settings), signal, (connection) =>
    interviewOn(connection, access.watch.facts.sightings, permissionsOn(node, access)),
  )

/** How long a node may be silent during the handshake of a new connection. */
export const handshakeTimeoutOf = ({ settings, watch }: NodeAccess): number =>
  settings.handshakeTimeoutMs ?? watch.withLatency(settings.roleTimeoutMs)

const requiredRole = (target: Address, { settings: { role }, watch }: NodeAccess) => {
  if (role !== 'slave-master') return role
  return sameAddress(target, watch.master) ? 'master' : 'slave'
}

/** Rejects if the node does not report the required role. Otherwise it prepares the connection for the client. */
const verify = async (connection: SideConnection, access: NodeAccess, signal: AbortSignal): Promise<void> => {
  const { address: target, socket } = connection
  const { settings, watch } = access
  const { provided } = settings
  const role = requiredRole(target, access)
  watch.facts.permissions.expire(settings.username?.(), watch.master, settings.clock.now())
  const permissions = permissionsOn(target, access)
  const followsMaster = settings.role === 'master' && !settings.probesReplicas
  const answer = await askForClient(connection, signal, permissions, followsMaster ? DEFAULT_NAME : undefined)
  if (answer.type === 'refused') {
    if (role === 'master') provided?.refused()
    else provided?.refusedByReplica()
    throw refusedError(target, answer.reason, settings.advice)
  }
  watch.facts.reached(target)
  watch.facts.sightings.add(answer)
  if (answer.role !== role) {
    if (role === 'master') watch.denied(target)
    const error = notTheRole.other(target, role, answer.role)
    if (role === 'master' && answer.role === 'slave' && watch.replicas.length > 0) demotions.add(error)
    throw error
  }
  if (role === 'master' && !watch.facts.admits(target, answer)) throw quarantined(target)
  if (answer.replication?.hasNeverSynced && !settings.probesReplicas) throw notTheRole.neverSynced(target)
  rememberServer(socket, answer)
  if (answer.hasLoaded) markLoaded(socket)
  await watch.facts.learnCommands(answer, async () => {
    if (!permissions.allows('command')) return new Error('this user may not call COMMAND')
    const [table] = (await connection.send([['COMMAND']], signal)).replies
    permissions.note('command', table)
    return table
  })
  const { commands } = watch.facts.scripts
  if (commands.length > 0 && permissions.allows('script|load'))
    permissions.note('script|load', (await connection.send(commands, signal)).replies[0])
}

/**
 * Connects to a node and verifies its role on that same connection. Each step has a time limit. Rejects with a typed
 * error, or with the reason that `cancel` was given.
 */
export const connectTo = async (target: Address, access: NodeAccess, cancel: AbortController): Promise<Socket> => {
  const { clock, probesReplicas, role } = access.settings
  if (access.watch.willDisconnect(target)) await access.watch.disconnected(target, cancel.signal)
  for (let waitedMs = 0; ; waitedMs += DEMOTED_RETRY_MS) {
    try {
      return await attempt(target, access, cancel)
    } catch (error) {
      // A demotion closes new connections, perhaps before the sentinels' news has arrived. A second attempt shows the role.
      if (role === 'master' && !probesReplicas && waitedMs === 0 && wasClosed(error)) continue
      if (probesReplicas || waitedMs >= DEMOTED_PATIENCE_MS || !demotions.has(error as object)) throw error
    }
    // In a planned failover the master is demoted before every client knows its successor. That news aborts with MOVED.
    await sleep(clock, DEMOTED_RETRY_MS, cancel.signal)
  }
}

const attempt = async (target: Address, access: NodeAccess, cancel: AbortController): Promise<Socket> => {
  const { settings } = access
  // A limit starts over if something has arrived, because the command table can take long on a slow link.
  const limit = (ms: number, what: string, socket?: Socket): (() => void) => {
    const received = socket?.bytesRead
    return afterReading(settings.clock, ms, () => {
      if (socket?.bytesRead === received) cancel.abort(new Error(`${what} timed out after ${ms} ms`))
      else stop = limit(ms, what, socket)
    })
  }
  let stop = limit(settings.connectTimeoutMs, 'connecting')
  try {
    await settings.provided?.known(cancel.signal)
    return await SideConnection.open(nodeEndpoint(target, settings), cancel.signal, async (connection, signal) => {
      stop()
      stop = limit(handshakeTimeoutOf(access), 'waiting for the reply to ROLE', connection.socket)
      await verify(connection, access, signal)
      stop()
      // After a partition the old master may be reachable before the sentinels are, which may have replaced it.
      if (access.watch.isDeaf) await access.watch.settled(signal)
      // The sentinel's reply that ended the wait may have named another master.
      signal.throwIfAborted()
      return connection.socket
    })
  } catch (error) {
    throw error === MOVED ? error : explain(error, target, access)
  } finally {
    stop()
  }
}

/** A replica client also tries doubtful replicas. If one is unreachable and none is up, the error is that it has none. */
const explain = (cause: unknown, target: Address, { settings, watch }: NodeAccess): SwitchmasterError => {
  const error = dataError(target, cause, diagnose(target, watch, settings, cause), settings.advice)
  if (error.code !== 'MASTER_UNREACHABLE' || settings.role !== 'slave' || settings.probesReplicas) return error
  return watch.replicas.some((replica) => healthOf(replica) === 'up')
    ? error
    : notTheRole.noReplica(settings.masterName)
}
