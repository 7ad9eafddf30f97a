import { within } from '../base/within.js'
import { PROBE_KEY } from '../connection/liveness.js'
import { internalCommand, record } from '../delivery/history.js'
import type { DeliveryOptions } from '../delivery/options.js'
import { type Refusal, refusalOf } from '../delivery/refusal.js'
import { EMPTY_SCRIPT, probeFor, refusalInProbe } from '../delivery/refusal-probe.js'
import type { Sendable } from '../ioredis/command.js'
import { askOnce } from '../server/role.js'

/** A sentinel closes all client connections of a node that it reconfigures, which can hit the one that asks. */
export const ATTEMPTS = 3

/**
 * When a master that has had too few replicas for `waitedMs` is tried again. Under the failover hook, a new master gets its
 * replicas within tens of milliseconds.
 */
export const replicaRetryMs = (waitedMs: number): number => (waitedMs < 200 ? 10 : 50)

/** Whether a write that has waited for replicas `since` may go on waiting. */
export const mayWaitForReplicas = (
  { connector, clock, failover }: Pick<DeliveryOptions, 'connector' | 'clock' | 'failover'>,
  since: number,
): boolean => connector.watch.replication.resync.allowsWaiting(connector, clock.now() - since, failover.fenceTimeoutMs)

/**
 * Resolves with the error with which the connected node refuses writes, if it does and can be asked. It uses another
 * connection, because the client's own may be inside a MULTI.
 */
export const askForRefusal = async ({
  redis,
  connector,
}: Pick<DeliveryOptions, 'redis' | 'connector'>): Promise<string | undefined> => {
  const { target, watch, permissions } = connector
  for (let attempt = 0; attempt < ATTEMPTS && target && connector.target === target; attempt++) {
    const probe = probeFor(permissions, redis.socket)
    if (!probe) break
    const inspection = await watch.inspector.ask(connector.endpoint(target), [probe], 0, permissions)
    const reply = inspection?.replies[0]
    if (reply === undefined || permissions.note(probe[0], reply)) continue
    return refusalInProbe(reply)?.message
  }
  return undefined
}

interface NodeCheckParts extends Pick<DeliveryOptions, 'connector' | 'clock'> {
  /** Writes to the current connection, past the gate. */
  readonly write: (command: Sendable) => void
}

/** Resolves with whether the node still refuses writes, and with `false` if it cannot be asked. It never rejects. */
export type NodeCheck = (refusal: Refusal) => Promise<boolean>

/** Makes a check of the node that is connected now. It has no effect on the node's data. */
export const nodeCheck = ({ connector, clock, write }: NodeCheckParts, isConnected: () => boolean): NodeCheck => {
  const { target } = connector

  const isNotServingAsMaster = async (attempts = ATTEMPTS): Promise<boolean> => {
    if (target === undefined) return false
    return within(
      { clock, ms: connector.watch.withLatency(connector.access.settings.roleTimeoutMs) },
      async (signal) => {
        // The client's own connection may be paused, blocked or inside a MULTI.
        const answer = await askOnce(connector, target, signal)
        return answer.type === 'role' && (answer.role === 'slave' || answer.hasLoaded === false)
      },
    ).catch(() => attempts > 1 && isNotServingAsMaster(attempts - 1))
  }

  /** Resolves with the error of a command that changes nothing. */
  const errorOf = async (name: string, args: readonly unknown[]): Promise<Error | undefined> => {
    if (!isConnected()) return undefined
    const probe = record(internalCommand(name, args), { closesGate: true })
    write(probe)
    return probe.promise.then(
      () => undefined,
      (error: Error) => error,
    )
  }

  const lacksReplicas = async (): Promise<boolean> => {
    let error = await errorOf('eval', [EMPTY_SCRIPT, 0])
    // Redis 6.2 knows no script flags. Writing an empty range is refused like any write, and creates no key.
    if (error?.message.startsWith('ERR Error compiling script')) error = await errorOf('setrange', [PROBE_KEY, 0, ''])
    return error !== undefined && refusalOf(error) !== undefined
  }

  return (refusal) => (refusal === 'moved' ? isNotServingAsMaster() : lacksReplicas())
}
