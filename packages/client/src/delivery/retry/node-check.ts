import { within } from '../../base/within.js'
import { PROBE_KEY } from '../../connection/liveness.js'
import type { Sendable } from '../../ioredis/command.js'
import { askOnce } from '../../server/role.js'
import { internalCommand, record } from '../history.js'
import type { DeliveryOptions } from '../options.js'
import { type Refusal, refusalOf } from './refusal.js'

/** A script that declares that it may write, and does nothing. Redis 7 and later refuse it whenever they refuse writes. */
const EMPTY_SCRIPT = '#!lua flags=allow-oom\nreturn 0'

/** A sentinel closes all client connections of a node that it reconfigures, which can hit the one that asks. */
export const ATTEMPTS = 3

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
