import type { RedisCommander } from 'ioredis'
import { LONGEST_TIMER_MS } from '../../base/clock.js'
import { configError, SwitchmasterError } from '../../base/errors.js'
import { type ConnectionCommand, specOf } from '../../commands/spec.js'
import { commandView, type Method } from '../../ioredis/views.js'
import { type ReplicaCount, replicaCount } from '../../options/once.js'
import { show } from '../../options/show.js'
import { STANDALONE_HINT } from '../../options/standalone.js'
import { DurabilityError, notEnough } from '../durability-error.js'
import type { DurableWrites } from './durable-writes.js'

/** Options of {@link Redis.durable}. */
export interface DurableOptions {
  /** How many replicas must acknowledge a write. If all do, it survives the promotion of any of them. */
  readonly replicas: ReplicaCount
  /**
   * How long to wait for the replicas after the master has executed the write, in milliseconds. On a client with the option
   * `durable`, where a write can also wait to be sent, it counts from the call.
   */
  readonly timeoutMs: number
}

type ExcludedName = ConnectionCommand | 'pipeline'

/** The ioredis commands, each of which resolves once enough replicas have acknowledged it. */
export type Durable = Omit<RedisCommander, ExcludedName | `${ExcludedName}Buffer`>

/** Throws `CONFIG_INVALID` where that makes no sense. */
const readDemand = (
  options: DurableOptions,
  { parent: { redis, topology }, isStandalone }: DurableWrites,
): DurableOptions => {
  if (typeof options !== 'object' || options === null) {
    throw configError(
      `Expected the argument of durable() to be { replicas, timeoutMs }, such as { replicas: 1, timeoutMs: 1000 }, got ${show(options)}.`,
    )
  }
  const { replicas, timeoutMs } = options
  const { role } = redis.options
  if (!replicaCount.allows(replicas)) {
    throw configError(`Expected replicas of durable() to be ${replicaCount.expected}, got ${show(replicas)}.`)
  }
  if (typeof replicas === 'string' && topology.masterName === '' && !isStandalone) {
    throw configError(
      `durable({ replicas: '${replicas}' }) requires sentinels, which list the replicas: pass a number. Or, ${STANDALONE_HINT}.`,
    )
  }
  if (!(Number.isSafeInteger(timeoutMs) && timeoutMs >= 1 && timeoutMs <= LONGEST_TIMER_MS - 2000)) {
    throw configError(
      `Expected timeoutMs of durable() to be a whole number, 1 or more (milliseconds), got ${show(timeoutMs)}.`,
    )
  }
  if (role === 'slave' || role === 'slave-master')
    throw configError(
      `durable() requires a connection to the master, but this client connects to a replica (role: '${role}').`,
    )
  return { replicas, timeoutMs }
}

/** The commands of a client, each of which waits for replicas. */
export const durableCommands = (writes: DurableWrites, options: DurableOptions): Durable => {
  const demand = readDemand(options, writes)
  const methodOf =
    (name: string): Method =>
    (...args) =>
      run(writes, demand, name, args)
  return commandView(writes.parent.client, methodOf) as Durable
}

const run = (writes: DurableWrites, demand: DurableOptions, name: string, args: readonly unknown[]): unknown => {
  const callback =
    typeof args.at(-1) === 'function' ? (args.at(-1) as (error: unknown, reply?: unknown) => void) : undefined
  const done: Promise<unknown> = execute(writes, demand, name, callback ? args.slice(0, -1) : args).catch((error) => {
    // As with every other command: where nobody waits for it, that must not end the program.
    if (error instanceof SwitchmasterError) {
      done.catch(() => {})
      // The client has already reported a write that it could not deliver.
      const isOwn = error.code === 'CONFIG_INVALID' || error instanceof DurabilityError
      if (isOwn) writes.parent.redis.emit('rejected', error, name)
    }
    throw error
  })
  if (callback) {
    done.then(
      (reply) => callback(null, reply),
      (error: unknown) => callback(error),
    )
  }
  return done
}

const execute = async (
  writes: DurableWrites,
  demand: DurableOptions,
  name: string,
  args: readonly unknown[],
): Promise<unknown> => {
  const plain = name.replace(/Buffer$/, '')
  const command = (plain === 'call' ? String(args[0]) : plain).toLowerCase()
  if (specOf({ name: command }).occupiesConnection || command === 'pipeline') {
    throw configError(`durable() does not support the connection command ${command}: call it on the client.`)
  }
  refuseTooMany(writes, demand)
  return writes.execute(name, args, demand)
}

/** What the sentinels know, where there are any: the server would let the write happen and wait in vain. */
const refuseTooMany = (writes: DurableWrites, demand: DurableOptions): void => {
  // With the strict option `durable`, the write waits for the replicas as every other does.
  if (writes.parent.topology.master === undefined || writes.isRequiredByOption(demand.replicas)) return
  const { required, reached, reason } = writes.replicas.available(demand.replicas)
  if (reached < required) throw notEnough(required, reached, reason)
}
