import { setTimeout as sleep } from 'node:timers/promises'
import { type Options, Redis } from '@switchmaster/client'
import { until } from '../../../../e2e/src/base/wait.js'
import { type LocalCluster, startLocal } from '../../../../e2e/src/index.js'
import { WAIT_SLICE_MS } from '../../../src/replication/wait-loop.js'
import { Relays } from '../relay.js'
import { errorsOf, optionsFor, reached, within } from '../support.js'

/** The reply, or the code and the outcome of the error. A server's error has its first word in place of a code. */
export const result = (answer: Promise<unknown>): Promise<unknown> => within(20_000, 'a result', answer.catch(describe))

const describe = (error: Error & { code?: string; outcome?: string }): string =>
  [error.code ?? error.message.split(' ')[0], error.outcome].join(' ').trim()

export const results = (answers: Array<Promise<unknown>>): Promise<unknown[]> => Promise.all(answers.map(result))

export const piped = async (pipeline: ReturnType<Redis['pipeline']>): Promise<unknown[]> =>
  ((await pipeline.exec()) ?? []).map(([error, value]) => (error ? describe(error) : value))

/** A script cannot take this many arguments, so a transaction with them is sent inside MULTI. */
export const MANY_VALUES = Array(7000).fill('x')

/** Takes back the modes that the helpers of these tests set. */
export const DEFAULT_MODE: Options = { durable: undefined, resend: undefined }

export const EXECUTED = 'REPLY_LOST executed'
export const UNKNOWN = 'UNCERTAIN_WRITE unknown'

/** A cluster behind relays, and the clients of one test. */
export class Stage {
  readonly cluster: LocalCluster
  readonly relays: Relays
  #clients: Redis[] = []

  constructor(cluster: LocalCluster, relays: Relays) {
    this.cluster = cluster
    this.relays = relays
  }

  static async start(replicas: number, more: { downAfterMs?: number; network?: 'proxied' } = {}): Promise<Stage> {
    const cluster = await startLocal({ replicas, sentinels: 3, ...more })
    return new Stage(cluster, await Relays.before(cluster))
  }

  get relay() {
    return this.relays.of(this.cluster.master)
  }

  options(more: Options = {}): Options {
    return optionsFor(this.cluster, { natMap: this.relays.natMap, resend: 'once', ...more })
  }

  async client(more: Options = {}): Promise<Redis> {
    const redis = await this.newClient(more)
    // The first write creates the marker. This one leaves no key, and also does that for a user who may not run it.
    await redis.unlink('nothing').catch(() => {})
    return redis
  }

  /** A client that has not written yet. */
  async newClient(more: Options = {}): Promise<Redis> {
    const redis = this.adopt(new Redis(this.options(more)))
    await reached(redis, 'ready')
    await redis.ping()
    return redis
  }

  /** Returns once a client has given up on the replicas for a write that the master has executed. It does so by the time. */
  async overdue(redis: Redis): Promise<void> {
    await sleep(WAIT_SLICE_MS)
    const before = await this.calls('wait')
    await this.until('another round', async () => (await this.calls('wait')) > before + 1)
    await redis.get('other')
  }

  adopt(redis: Redis): Redis {
    this.#clients.push(redis)
    errorsOf(redis)
    return redis
  }

  ask(...args: Array<string | number>): Promise<unknown> {
    return this.cluster.command(this.cluster.master, ...(args as [string]))
  }

  async markers(): Promise<string[]> {
    return (await this.ask('KEYS', '*switchmaster:once:*')) as string[]
  }

  async calls(command: string): Promise<number> {
    return Number(
      new RegExp(`cmdstat_${command}:calls=(\\d+)`).exec(String(await this.ask('INFO', 'commandstats')))?.[1] ?? 0,
    )
  }

  /** How many scripts and transactions the master has run. */
  async batches(): Promise<number> {
    return (await Promise.all(['exec', 'eval', 'evalsha'].map((name) => this.calls(name)))).reduce((a, b) => a + b)
  }

  /** A client whose user has all permissions, apart from those that `rules` take away. */
  async clientWithout(rules: string[], more: Options = {}): Promise<Redis> {
    await this.ask('ACL', 'SETUSER', 'app', 'reset', 'on', '>secret', '~*', '&*', '+@all', ...rules)
    return this.client({ ...more, username: 'app', password: 'secret' })
  }

  until(what: string, holds: () => unknown): Promise<unknown> {
    return until(async () => (await holds()) || undefined, { timeoutMs: 10_000, what, everyMs: 2 })
  }

  blocked(count = 1): Promise<unknown> {
    const holds = async () => String(await this.ask('INFO', 'clients')).includes(`blocked_clients:${count}\r`)
    return this.until('a client to block', holds)
  }

  /** The server executes the batches that `issue` causes, and the connection is lost before their replies. */
  async loseReplies<T>(
    issue: () => T,
    { batches = 1, meanwhile = async (): Promise<unknown> => undefined } = {},
  ): Promise<T> {
    const before = await this.batches()
    const { relay } = this
    relay.deafen()
    const issued = issue()
    await this.until('the batches to be executed', async () => (await this.batches()) >= before + batches)
    await meanwhile()
    relay.cut()
    relay.hear()
    return issued
  }

  /** The client gives up a connection whose last commands reach the server only after their retry. */
  async delayRequests<T>(issue: () => Promise<T>, last = 'eval|exec'): Promise<T> {
    const delay = this.relay.delay()
    const issued = issue()
    await this.until('the commands to be sent', () => delay.held().match(last))
    delay.abandon()
    const outcome = await issued
    await delay.release()
    return outcome
  }

  async reset(): Promise<void> {
    for (const replica of this.cluster.replicas) if (replica.state === 'paused') await this.cluster.resume(replica)
    this.relay.hear()
    await this.ask('CONFIG', 'SET', 'maxmemory', 0)
    await this.ask('CONFIG', 'SET', 'min-replicas-to-write', 0)
    await this.ask('CONFIG', 'SET', 'client-query-buffer-limit', '1gb')
    await Promise.all(this.#clients.splice(0).map((redis) => redis.close()))
    await this.ask('FLUSHALL')
  }

  async close(): Promise<void> {
    await Promise.all(this.#clients.splice(0).map((redis) => redis.close({ drainMs: 0 })))
    await this.relays[Symbol.asyncDispose]()
    await this.cluster.close()
  }
}
