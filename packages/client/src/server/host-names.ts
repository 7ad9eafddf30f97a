import dns, { type LookupAddress } from 'node:dns'
import { isIP } from 'node:net'
import { type Clock, systemClock } from '../base/clock.js'
import { outside } from '../base/outside.js'

export type Addresses = readonly LookupAddress[]

/** Asks the system's resolver. The request cannot be cancelled. */
export type Lookup = (host: string, family: number) => Promise<Addresses>

/** The addresses of a name. `renewed` is defined if they are from an earlier look-up, because this one is slow. */
export interface Resolution {
  readonly addresses: Addresses
  /** It never rejects. */
  readonly renewed?: Promise<Addresses>
}

/** A failover opens several connections to one node within this time, and they share one answer. */
const REUSE_MS = 1000

/** A look-up that takes longer is not waited for if the name has known addresses. */
const SLOW_MS = 250

/** Kubernetes' DNS caches an answer for this long too. */
const REFRESH_MS = 30_000

/** An address that has not been confirmed for this long may belong to another server by now. */
const FORGET_MS = 300_000

interface Name {
  answer: { readonly addresses: Addresses; readonly at: number } | undefined
  /** When the last look-up ended; `undefined` before the first. */
  endedAt: number | undefined
  /** How the last look-up went. `stalled` means that it was slow and then failed, as for a dead machine. */
  last: 'none' | 'fast' | 'slow' | 'stalled'
  /** The look-up that is running or waiting for its turn. */
  pending: Promise<Addresses> | undefined
}

interface Queued {
  readonly start: () => void
  readonly cancel: () => void
  /** Whether a caller wants the answer now, as opposed to a background refresh. */
  isAwaited: boolean
}

/**
 * Whether a look-up may take the second thread beside the one that runs. A name that resolved the last time is not
 * overtaken, because names often die together, and two of them would leave the application no thread.
 */
const mayOvertake = ({ last }: Name, running: Name): boolean =>
  running.last === 'stalled' ? last !== 'stalled' : running.last === 'none' && last === 'fast'

/**
 * Resolves the host names of servers for the whole process.
 *
 * Node.js runs at most two look-ups at a time, and the name of a dead machine can occupy one of them for many seconds. So
 * a look-up starts at once only if a connection has no address without it, and the name has not been slow. All others
 * run one after the other, which leaves a thread to the application, and a connection that would have to wait for them uses
 * the name's last addresses. A name that does not resolve would hold up that queue for good, so working names overtake it.
 */
export class HostNames {
  readonly #lookup: Lookup
  readonly #clock: Clock
  readonly #names = new Map<string, Name>()
  /** When each running look-up began, the oldest first. */
  readonly #running = new Map<Name, number>()
  /** The look-ups that wait for their turn. */
  readonly #queue = new Map<Name, Queued>()
  readonly #users = new Set<symbol>()

  constructor(lookup: Lookup, clock: Clock) {
    this.#lookup = lookup
    this.#clock = clock
  }

  /** Rejects if the name does not exist, or if the resolver fails and the name has no known addresses. */
  async resolve(host: string, family: number): Promise<Resolution> {
    const name = this.#nameOf(host, family)
    const now = this.#clock.now()
    const { answer } = name
    if (answer && now - answer.at < REUSE_MS) return answer
    if (answer === undefined || now - answer.at >= FORGET_MS) {
      const addresses = this.#lookUp(name, host, family, true)
      if (name.last === 'none' || name.last === 'fast') this.#start(name)
      return { addresses: await addresses }
    }
    const renewed = this.#lookUp(name, host, family, true).catch((error: unknown) => {
      if (isUnknownName(error)) throw error
      return answer.addresses
    })
    const [oldest = now] = this.#running.values()
    const since = this.#running.get(name) ?? oldest
    return new Promise((resolve, reject) => {
      const cancel = this.#clock.after(Math.max(0, since + SLOW_MS - now), () =>
        resolve({ addresses: answer.addresses, renewed: renewed.catch(() => answer.addresses) }),
      )
      renewed.then((addresses) => resolve({ addresses }), reject).finally(cancel)
    })
  }

  /** Resolves when a connection to this host would no longer wait for its first look-up. It never rejects. */
  async known(host: string, family: number): Promise<void> {
    if (isIP(host) === 0 && this.#nameOf(host, family).endedAt === undefined)
      await this.resolve(host, family).catch(() => {})
  }

  /** Keeps a name's addresses current in the background, so that a failover does not depend on the resolver. */
  refresh(host: string, family: number): void {
    if (isIP(host) !== 0) return
    const name = this.#nameOf(host, family)
    if (name.endedAt !== undefined && this.#clock.now() - name.endedAt < REFRESH_MS) return
    this.#lookUp(name, host, family, false).catch(() => {})
  }

  /**
   * Registers a user until the returned function is called. The queue is emptied when the last one leaves, because a look-up
   * keeps the process from exiting.
   */
  retain(): () => void {
    const user = Symbol()
    this.#users.add(user)
    return () => {
      if (!this.#users.delete(user) || this.#users.size > 0) return
      for (const { cancel } of this.#queue.values()) cancel()
      this.#queue.clear()
    }
  }

  #nameOf(host: string, family: number): Name {
    const key = `${family} ${host}`
    const known = this.#names.get(key)
    if (known) return known
    const now = this.#clock.now()
    for (const [other, { pending, endedAt = now }] of this.#names)
      if (!pending && now - endedAt >= FORGET_MS) this.#names.delete(other)
    const name: Name = { answer: undefined, endedAt: undefined, last: 'none', pending: undefined }
    this.#names.set(key, name)
    return name
  }

  #lookUp(name: Name, host: string, family: number, isAwaited: boolean): Promise<Addresses> {
    if (!name.pending) {
      const { promise, resolve, reject } = Promise.withResolvers<Addresses>()
      name.pending = promise
      this.#queue.set(name, {
        isAwaited,
        start: () => resolve(outside(() => this.#run(name, host, family))),
        cancel: () => {
          name.pending = undefined
          reject(Object.assign(new Error(`the look-up of ${host} was cancelled`), { code: dns.CANCELLED }))
        },
      })
    }
    const { pending } = name
    const queued = this.#queue.get(name)
    if (queued && isAwaited) queued.isAwaited = true
    this.#advance()
    return pending
  }

  /** Starts the queued look-ups that may run now. */
  #advance(): void {
    for (const [name, { isAwaited }] of this.#queue) {
      const [first, second] = this.#running.keys()
      if (second) return
      if (!first || (isAwaited && mayOvertake(name, first))) this.#start(name)
    }
  }

  #start(name: Name): void {
    const queued = this.#queue.get(name)
    this.#queue.delete(name)
    queued?.start()
  }

  async #run(name: Name, host: string, family: number): Promise<Addresses> {
    const startedAt = this.#clock.now()
    this.#running.set(name, startedAt)
    let hasFailed = false
    try {
      const addresses = await this.#lookup(host, family)
      name.answer = { addresses, at: this.#clock.now() }
      return addresses
    } catch (error) {
      hasFailed = true
      if (isUnknownName(error)) name.answer = undefined
      throw error
    } finally {
      name.endedAt = this.#clock.now()
      if (name.endedAt - startedAt < SLOW_MS) name.last = 'fast'
      else name.last = hasFailed ? 'stalled' : 'slow'
      name.pending = undefined
      this.#running.delete(name)
      this.#advance()
    }
  }
}

/** Any other error, such as `EAI_AGAIN`, says nothing about the name. */
const isUnknownName = (error: unknown): boolean => (error as NodeJS.ErrnoException).code === 'ENOTFOUND'

/** `dns.lookup` is read for each call, as `net.connect()` does, because an application may replace it. */
const systemLookup: Lookup = (host, family) =>
  new Promise((resolve, reject) => {
    const hints = family === 0 && process.platform !== 'win32' ? dns.ADDRCONFIG : 0
    dns.lookup(host, { all: true, family, hints }, (error, addresses) => (error ? reject(error) : resolve(addresses)))
  })

export const hostNames: HostNames = new HostNames(systemLookup, systemClock)
