import { monotonicNow } from '../../base/clock.js'
import { messageOf } from '../../base/errors.js'
import type { Call, HistoryLine, Settlement, Traffic } from '../../recording/format.js'
import { type SentCommand, watchReplies } from './replies.js'

type Opened = Omit<Call, 'settled'>

/** One result of a pipeline or a transaction, as ioredis has it. */
export type Result = readonly [error: Error | null, answer?: unknown]

/** What a transaction answers where a watched key has changed: nothing of it was executed. */
const CHANGED = { code: 'CHANGED', outcome: 'not-executed', message: 'EXEC returned null' } as const

const rejection = (error: unknown): Settlement => {
  const { code, name, outcome } = error as { code?: unknown; name?: unknown; outcome?: unknown }
  return {
    how: 'rejected',
    at: monotonicNow(),
    code: String(code ?? name ?? 'none'),
    outcome: outcome === 'not-executed' || outcome === 'executed' ? outcome : 'unknown',
    message: messageOf(error),
  }
}

/** Keeps account of every command: when it was issued, and what became of it. */
export class Ledger {
  readonly #write: (line: HistoryLine) => void
  readonly #serverName: (address: string) => string
  readonly #stopWatching: () => void
  readonly #open = new Map<number, Opened>()
  readonly #acknowledged = new Set<Traffic>()
  /** The open calls that write no value. A key has at most one at a time. */
  readonly #asking = new Map<unknown, Opened>()
  /** The server that has replied to an open call, by the call's id. The reply to a retry replaces the earlier one. */
  readonly #servers = new Map<number, string>()
  /** A read from the client's cache has no reply, so it counts for the server that acknowledged the call before it. */
  #lastServer = ''
  #lastId = 0

  /** `serverName` turns the `host:port` of a connection into the address that the history records. */
  constructor(write: (line: HistoryLine) => void, serverName: (address: string) => string = (address) => address) {
    this.#write = write
    this.#serverName = serverName
    this.#stopWatching = watchReplies((command, server) => {
      const call = this.#callOf(command)
      if (call) this.#servers.set(call.id, server)
    })
  }

  /** The kinds of traffic of which something has been acknowledged. */
  get acknowledged(): ReadonlySet<Traffic> {
    return this.#acknowledged
  }

  /** A write of the value that `issue` is given. Never rejects. */
  async write(traffic: Traffic, key: string, issue: (value: string) => Promise<unknown>): Promise<Settlement> {
    const call = this.#issued(traffic, key)
    return this.#follow(call, () => issue(call.value))
  }

  /** A write to a key of its own, which is the prefix and the value. */
  async writeApart(
    traffic: Traffic,
    prefix: string,
    issue: (key: string, value: string) => Promise<unknown>,
  ): Promise<Settlement> {
    const value = String(this.#lastId + 1)
    return this.write(traffic, `${prefix}:${value}`, () => issue(`${prefix}:${value}`, value))
  }

  /** A command that writes no value of its own. */
  async ask(traffic: Traffic, key: string, issue: () => Promise<unknown>): Promise<Settlement> {
    const call = { ...this.#issued(traffic, key), value: '' }
    this.#asking.set(key, call)
    return this.#follow(call, issue)
  }

  /** Commands that are issued together and answered together; `null` is a transaction that was not executed. */
  async writeTogether(
    traffic: Traffic,
    key: string,
    count: number,
    issue: (values: readonly string[]) => Promise<readonly Result[] | null>,
  ): Promise<void> {
    const group = this.#lastId + 1
    const calls = Array.from({ length: count }, () => this.#issued(traffic, key, group))
    try {
      const results = await issue(calls.map(({ value }) => value))
      for (const [index, call] of calls.entries()) {
        const [error, answer] = results?.[index] ?? [new Error('The reply has no result for this command.')]
        if (results === null) this.#settle(call, { how: 'rejected', at: monotonicNow(), ...CHANGED })
        else this.#settle(call, error ? rejection(error) : this.#answer(call, answer))
      }
    } catch (error) {
      for (const call of calls) this.#settle(call, rejection(error))
    }
  }

  /** A write that nobody waits for. */
  forget(prefix: string, issue: (key: string, value: string) => unknown): void {
    const key = `${prefix}:${this.#lastId + 1}`
    const call = this.#issued('forgotten', key)
    issue(key, call.value)
    this.#settle(call, { how: 'unwatched' })
  }

  /** Writes down what has not been settled, and never will be. */
  close(): void {
    this.#stopWatching()
    for (const call of this.#open.values()) this.#settle(call, { how: 'open' })
  }

  async #follow(call: Opened, issue: () => Promise<unknown>): Promise<Settlement> {
    const settled = await issue().then((answer) => this.#answer(call, answer), rejection)
    this.#settle(call, settled)
    return settled
  }

  #issued(traffic: Traffic, key: string, group?: number): Opened {
    const id = ++this.#lastId
    const base = { kind: 'call', id, traffic, key, value: String(id), issuedAt: monotonicNow() } as const
    const call = group === undefined ? base : { ...base, group }
    this.#open.set(id, call)
    return call
  }

  /** Finds the open call of a command. The last argument of every write ends with the id of its call. */
  #callOf({ name, args }: SentCommand): Opened | undefined {
    for (const arg of args) {
      const call = this.#asking.get(arg)
      if (call && name === (call.traffic === 'read' ? 'get' : call.traffic)) return call
    }
    const last = args.at(-1)
    if (typeof last !== 'string') return undefined
    const call = this.#open.get(Number(last.slice(last.lastIndexOf(':') + 1)))
    return call && args.includes(call.key) ? call : undefined
  }

  #answer({ id }: Opened, answer: unknown): Settlement {
    this.#lastServer = this.#servers.get(id) ?? this.#lastServer
    return { how: 'acknowledged', at: monotonicNow(), answer, server: this.#serverName(this.#lastServer) }
  }

  #settle(call: Opened, settled: Settlement): void {
    // Once the history is closed, a late answer is no part of it.
    if (!this.#open.delete(call.id)) return
    this.#servers.delete(call.id)
    if (this.#asking.get(call.key) === call) this.#asking.delete(call.key)
    if (settled.how === 'acknowledged') this.#acknowledged.add(call.traffic)
    this.#write({ ...call, settled })
  }
}
