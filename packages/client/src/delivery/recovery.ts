import { afterSteps, type Clock } from '../base/clock.js'
import { type SwitchmasterError, userFunctionError } from '../base/errors.js'
import { commandIs } from '../commands/traits.js'
import type { TopologyConnector } from '../connection/connector.js'
import type { SilenceGuard } from '../connection/silence-guard.js'
import { hook, type Internals, retryOnceBy, tryNow } from '../ioredis/internals.js'
import { keepSubscriptions } from '../ioredis/restoring.js'
import type { Timing } from '../options/types.js'
import type { Delivery } from './delivery.js'

const subscribes = commandIs('subscribes')

/** Whether a node to connect to is still being looked for, and for too long already. */
type Discovery = 'running' | 'overdue' | 'over'

/**
 * Keeps an ioredis client out of the states in which it would wait for nothing: cuts its back-off short when there is
 * another node to try, and tells commands why they could not be sent.
 *
 * It hooks into methods that ioredis calls at every change of state. Events would not do: they are emitted a tick
 * later, when ioredis has already decided, and a program may remove their listeners.
 */
export class Recovery {
  readonly #redis: Internals
  readonly #connector: TopologyConnector
  readonly #delivery: Delivery
  readonly #clock: Clock
  readonly #discoveryTimeoutMs: number
  readonly #silence: SilenceGuard
  #discovery: Discovery = 'running'
  #stopDiscovery: (() => void) | undefined
  #attemptsWithoutTarget = 0
  /** Why the client ends, where ioredis would only say that it does. */
  #reason: SwitchmasterError | undefined

  constructor(
    redis: Internals,
    connector: TopologyConnector,
    delivery: Delivery,
    silence: SilenceGuard,
    timing: Timing,
    clock: Clock,
  ) {
    this.#clock = clock
    this.#redis = redis
    this.#connector = connector
    this.#delivery = delivery
    this.#silence = silence
    this.#discoveryTimeoutMs = timing.discoveryTimeoutMs
    hook(this.#redis, 'setStatus', (base, status, argument) => {
      if (status === 'close') this.#delivery.lost()
      if (status === 'connect') this.#delivery.connected()
      base(status, argument)
      this.#entered(status)
    })
    hook(this.#redis, 'flushQueue', (base, error, options) => {
      this.#delivery.flush(this.#explained(error), options)
      base(error, options)
    })
    if (redis.status !== 'wait') this.connecting()
  }

  /** Why the last attempt to connect failed. */
  get problem(): SwitchmasterError | undefined {
    return this.#connector.lastError
  }

  /** A connection is being asked for. */
  connecting(): void {
    this.#reason = undefined
    if (this.#discovery !== 'running' || this.#stopDiscovery) return
    this.#stopDiscovery = afterSteps(this.#clock, this.#discoveryTimeoutMs, () => {
      this.#discovery = 'overdue'
      this.#rejectWaiting()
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

  #entered(status: string): void {
    switch (status) {
      case 'connect':
        this.#silence.start()
        break
      case 'ready':
        this.#connector.ready()
        this.#delivery.ready()
        this.#delivery.tally.connected()
        keepSubscriptions(this.#redis, () =>
          this.#delivery.ledger.all.filter(({ command }) => subscribes(command.name)),
        )
        this.#discovery = 'over'
        this.#stopDiscovery?.()
        this.#stopDiscovery = undefined
        this.#attemptsWithoutTarget = 0
        break
      case 'close':
        this.#silence.stop()
        if (this.problem && this.#isLost && !this.#redis.manuallyClosing) this.#lookAgain(this.problem)
        break
      case 'reconnecting':
        this.#reason = undefined
        // ioredis sets its timer after this.
        process.nextTick(() => this.#planRetry())
        break
      case 'end':
        this.#silence.stop()
        this.#stopDiscovery?.()
        this.#stopDiscovery = undefined
        this.#attemptsWithoutTarget = 0
        this.#connector.release()
        this.#delivery.ended()
        break
    }
  }

  #planRetry(): void {
    if (this.#redis.status !== 'reconnecting' || this.#redis.reconnectTimeout === null) return
    // Disconnected by its own `retryStrategy`, which ioredis does not look at before the next loss.
    if (this.#redis.manuallyClosing) {
      this.#redis.disconnect()
      return
    }
    const { problem } = this
    if (problem?.code === 'MASTER_AUTH_FAILED' && this.#discovery !== 'over') this.#rejectWaiting()
    if (this.#discovery === 'overdue') this.#rejectWaiting()
    if (problem && this.#isLost) this.#redis.retryAttempts = 0
    if (this.#connector.hasNews) tryNow(this.#redis)
  }

  /** Whether the sentinels name no node to try, or have named it before all of them fell silent. */
  get #isLost(): boolean {
    return !this.#connector.hadTarget || this.#connector.watch.topology.quorum.reachable === 0
  }

  /**
   * Nobody to connect to: as in ioredis, `sentinelRetryStrategy` says when to look again, and it is not counted. It is
   * asked in the place of `retryStrategy`, which may be there to forbid reconnecting.
   */
  #lookAgain(problem: SwitchmasterError): void {
    // The replicas may all be gone after a time with them: from the next attempt on, there is a limit to the wait again.
    if (this.#discovery === 'over') this.#discovery = 'running'
    retryOnceBy(this.#redis, () => {
      this.#reason = problem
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
    const { problem } = this
    if (problem === undefined || this.#redis.options.maxRetriesPerRequest === null) return
    const { ledger } = this.#delivery
    for (const { command } of [...ledger.take('left-behind'), ...ledger.take('queued')]) {
      this.#delivery.notSent(command, problem)
    }
  }

  #explained(error: Error): Error {
    if (this.#reason) return this.#reason
    if (error.name === 'MaxRetriesPerRequestError' && error.cause === undefined && this.problem) {
      error.cause = this.problem
    }
    return error
  }
}
