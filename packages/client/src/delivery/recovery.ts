import { afterSteps, type Clock, nextTick } from '../base/clock.js'
import { type SwitchmasterError, userFunctionError } from '../base/errors.js'
import type { TopologyConnector } from '../connection/connector.js'
import type { Adapter } from '../ioredis/adapter.js'
import type { Stage, Status } from '../ioredis/stage.js'
import type { Timing } from '../options/types.js'
import { ConnectionErrors } from './connection-errors.js'
import type { Delivery } from './delivery.js'

/** Whether a node to connect to is still being looked for, and for too long already. */
type Discovery = 'running' | 'overdue' | 'over'

const isBroken = ({ code }: NodeJS.ErrnoException): boolean => code === 'EPIPE' || code === 'ECONNRESET'

/**
 * Keeps an ioredis client out of the states in which it would wait for nothing: cuts its back-off short when there is
 * another node to try, and tells commands why they could not be sent.
 */
export class Recovery implements Stage {
  readonly #redis: Adapter
  readonly #connector: TopologyConnector
  readonly #delivery: Delivery
  readonly #clock: Clock
  readonly #discoveryTimeoutMs: number
  readonly #repeatsErrors: boolean
  readonly #errors: ConnectionErrors
  #discovery: Discovery = 'running'
  #stopDiscovery: (() => void) | undefined
  #hasConnected = false
  /** Whether the last attempt that has ended found no node to try. One that is still looking does not show that. */
  #foundNoNode = false
  #attemptsWithoutTarget = 0
  /** Why the client ends, where ioredis would only say that it does. */
  #reason: SwitchmasterError | undefined

  /** `repeatsErrors` is for an application that was written for ioredis, and may count the attempts by their errors. */
  constructor(
    redis: Adapter,
    connector: TopologyConnector,
    delivery: Delivery,
    timing: Timing,
    clock: Clock,
    repeatsErrors = false,
  ) {
    this.#repeatsErrors = repeatsErrors
    this.#clock = clock
    this.#redis = redis
    this.#connector = connector
    this.#delivery = delivery
    this.#errors = new ConnectionErrors({ masterName: connector.watch.name, clientName: redis.name })
    this.#discoveryTimeoutMs = timing.discoveryTimeoutMs
    if (redis.status !== 'wait') this.connecting()
  }

  /** Why the last attempt to connect failed. */
  get problem(): SwitchmasterError | undefined {
    return this.#connector.lastError
  }

  /** A connection is being asked for. */
  connecting(): void {
    this.#reason = undefined
    if (this.#discovery !== 'running' || this.#stopDiscovery || !Number.isFinite(this.#discoveryTimeoutMs)) return
    this.#stopDiscovery = afterSteps(this.#clock, this.#discoveryTimeoutMs, () => {
      this.#discovery = 'overdue'
      this.#enforceDiscovery()
    })
  }

  /** Gives up the connection for another one. Returns whether ioredis need not do anything more. */
  reconnect(): boolean {
    const { status } = this.#redis
    // ioredis would end the stream and give a frozen peer 2 s to answer; while connecting it would end for good.
    if (status === 'ready') this.#delivery.changeover.reconnect()
    else this.#connector.drop()
    return status === 'connecting' || status === 'connect' || status === 'ready'
  }

  status(status: Status): void {
    if (status === 'ready' || status === 'end') {
      this.#stopDiscovery?.()
      this.#stopDiscovery = undefined
      this.#attemptsWithoutTarget = 0
      this.#errors.forget()
    }
    this.#hasConnected ||= status === 'ready'
    if (status === 'close') this.#foundNoNode = this.#isLost
    if (status === 'ready') this.#discovery = 'over'
    else if (status === 'end') this.#connector.release()
    else if (status === 'close' && this.problem && this.#isLost && !this.#redis.isEnding) this.#lookAgain(this.problem)
    else if (status === 'reconnecting') {
      this.#reason = undefined
      // ioredis sets its timer after this.
      nextTick(() => this.#planRetry())
    }
  }

  error(error: Error, listeners: readonly object[]): boolean {
    const isReady = this.#redis.status === 'ready'
    // A failover closes the old master's connections. Whether the socket then reports an error depends on what was being written.
    if (isReady && !this.#repeatsErrors && this.#connector.watch.isFailingOver && isBroken(error)) return false
    if (this.#repeatsErrors || isReady) this.#errors.forget()
    // ioredis drops most errors of a client that is ending.
    return this.#redis.isEnding || this.#errors.passes(error, listeners)
  }

  /** Tells the commands why ioredis gives them up, which its own error does not. */
  flush(error: Error, queues: { readonly inFlight: boolean; readonly queued: boolean }): void {
    const isUnexplained = error.name === 'MaxRetriesPerRequestError' && error.cause === undefined
    if (isUnexplained && this.problem && !this.#reason) error.cause = this.problem
    this.#delivery.rejectQueues(this.#reason ?? error, queues)
  }

  #planRetry(): void {
    if (!this.#redis.isWaitingToReconnect) return
    // `retryStrategy` itself has called disconnect(), which ioredis would notice only at the next loss.
    if (this.#redis.isEnding) {
      this.#redis.disconnect()
      return
    }
    const { problem } = this
    if (problem?.code === 'MASTER_AUTH_FAILED' && this.#discovery !== 'over') this.#rejectWaiting()
    if (this.#discovery === 'overdue') this.#enforceDiscovery()
    if (problem && this.#isLost) this.#redis.forgetAttempts()
    if (this.#connector.hasNews) this.#redis.reconnectNow()
  }

  /**
   * Once sentinels are back and name a master, a client that has been connected waits for it as for any master that is down.
   * That they name a replica means less: they do so for a moment each time that they try to reach a dead one.
   */
  #enforceDiscovery(): void {
    if (this.#hasConnected && this.#connector.mayUseMaster && !this.#foundNoNode) {
      this.#discovery = 'over'
      this.#stopDiscovery = undefined
    } else this.#rejectWaiting()
  }

  /** Whether the sentinels name no node to try, or have named it before all of them fell silent. */
  get #isLost(): boolean {
    return !this.#connector.hadTarget || this.#connector.watch.topology.quorum.reachable === 0
  }

  /**
   * There is no node to connect to. As in ioredis, `sentinelRetryStrategy` then sets the delay, and the attempt is not
   * counted. It replaces `retryStrategy`, which may forbid reconnecting.
   */
  #lookAgain(problem: SwitchmasterError): void {
    // The replicas may all be gone after a time with them: from the next attempt on, there is a limit to the wait again.
    if (this.#discovery === 'over') this.#discovery = 'running'
    this.#redis.retryOnceBy(() => {
      this.#reason = problem
      if (this.#connector.hasGivenUp) return null
      try {
        return this.#redis.options.sentinelRetryStrategy?.(++this.#attemptsWithoutTarget)
      } catch (error) {
        this.#reason = userFunctionError(error)
        return null
      }
    })
  }

  /** Commands do not wait longer for a node to connect to, except where the program has said that they wait for ever. */
  #rejectWaiting(): void {
    const problem = this.problem ?? this.#connector.delay
    if (problem === undefined || this.#redis.options.maxRetriesPerRequest === null) return
    const { queues } = this.#redis
    for (const { command } of [...queues.take('left-behind'), ...queues.take('queued')]) {
      this.#delivery.notSent(command, problem)
    }
  }
}
