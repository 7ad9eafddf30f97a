import type { NatMap } from 'ioredis'
import type { SwitchmasterError } from '../base/errors.js'
import { outsideOnThisHost } from '../base/outside.js'
import { Shared } from '../base/shared.js'
import type { Seed } from '../options/resolved.js'
import { identify } from '../options/show.js'
import type { Failover, Timing } from '../options/types.js'
import { type Answer, type Reply, sameListed, type Translate } from '../sentinels/answer.js'
import { type AsideReason, EventLimit, PutAside } from '../sentinels/aside.js'
import type { Opened, SentinelSettings } from '../sentinels/client.js'
import type { SentinelEvent } from '../sentinels/events.js'
import { type Contact, type Heartbeat, Link } from '../sentinels/link.js'
import { type Endpoint, endpointKey, type Member, type Members, plan } from '../sentinels/members.js'
import { translator } from '../sentinels/nat.js'
import { Seeds } from '../sentinels/seeds.js'
import { MasterWatch } from './master-watch.js'
import type { TopologySentinel } from './snapshot.js'
import type { Sentinels, World } from './surroundings.js'

interface WatcherSettings extends SentinelSettings {
  readonly seeds: readonly Seed[]
  readonly natMap: NatMap | null | undefined
  readonly learn: boolean
  readonly timing: Timing
}

interface Entry {
  readonly key: string
  readonly link: Link
  readonly eventLimit: EventLimit
  member: Member
  /** Why the last connection failed, until the link is up again. */
  error: SwitchmasterError | undefined
}

const NO_MEMBERS: Members = { voters: [], unheard: [] }

/** While no sentinel is reachable, names are resolved and reconnections are rescheduled at this interval. */
const LOST_RESOLVE_MS = 1000

/** A minority of sentinels with a longer round trip is overloaded rather than far away. */
const MAX_DISTANCE_MS = 1000

/**
 * The process's connections to one set of sentinels: one to each, whatever the number of clients and master names. It
 * runs while a client retains a master, and routes events and replies to the watches of those masters.
 */
export class Watcher implements Sentinels {
  /** Maps an address that a sentinel reports to one that this process can reach. */
  readonly translate: Translate
  readonly #settings: WatcherSettings
  readonly #world: World
  readonly #outside = outsideOnThisHost()
  readonly #known = new Shared<MasterWatch>()
  /** The watches in use, each with the number of its users. */
  readonly #masters = new Map<MasterWatch, number>()
  readonly #entries = new Map<string, Entry>()
  readonly #aliases = new Map<string, string>()
  #members = NO_MEMBERS
  readonly #seeds: Seeds
  #connectTimeoutMs = 0
  #stopResolving: () => void = () => {}
  #releaseNames: (() => void) | undefined
  #removeSource: () => void = () => {}

  constructor(settings: WatcherSettings, world: World) {
    this.#settings = settings
    this.#world = world
    this.#seeds = new Seeds(settings.seeds, settings.family, world.resolve)
    this.translate = translator(settings.natMap)
  }

  get members(): Members {
    return this.#members
  }

  get unresolvedSeeds(): readonly string[] {
    return this.#seeds.unresolved
  }

  get roundTripMs(): number {
    const times = this.#roundTrips
    return times[(times.length - 1) >> 1] ?? 0
  }

  get longestRoundTripMs(): number {
    return Math.max(this.roundTripMs, Math.min(this.#roundTrips.at(-1) ?? 0, MAX_DISTANCE_MS))
  }

  get #roundTrips(): number[] {
    return [...this.#entries.values()].flatMap(({ link }) => link.roundTripMs ?? []).sort((a, b) => a - b)
  }

  contactWith(sentinel: string): Contact | undefined {
    return this.#entries.get(sentinel)?.link.contact
  }

  /** The connections are shared, so they get the longest `connectTimeout` of all clients. */
  allowConnecting(timeoutMs: number): void {
    this.#connectTimeoutMs = Math.max(this.#connectTimeoutMs, timeoutMs)
  }

  /** Returns the watch of one master name. Clients with equal failover options share it. */
  master(name: string, policy: Failover): MasterWatch {
    const make = () => new MasterWatch(name, this.#settings.timing, policy, this.#world, this)
    return this.#known.get(identify([name, policy]), make)
  }

  /**
   * Watches a master until the returned function is called. A master without users is no longer polled, and the
   * connections close with the last one.
   */
  retain(watch: MasterWatch): () => void {
    const users = this.#masters.get(watch) ?? 0
    if (users === 0) this.#outside(() => this.#start(watch))
    this.#masters.set(watch, users + 1)
    let released = false
    return () => {
      if (released) return
      released = true
      const left = (this.#masters.get(watch) ?? 1) - 1
      if (left > 0) this.#masters.set(watch, left)
      else this.#stop(watch)
    }
  }

  ask(masterName: string, sentinel?: string): void {
    this.#outside(() => {
      for (const { link } of this.#entriesOf(sentinel)) link.ask(masterName)
    })
  }

  hurry(sentinel?: string): void {
    this.#outside(() => {
      for (const { link } of this.#entriesOf(sentinel)) link.hurry()
    })
  }

  /** Sends the same commands to every connected sentinel. The promises have no timeout. */
  request(commands: ReadonlyArray<readonly string[]>, only?: string): ReadonlyMap<string, Promise<Reply[]>> {
    const replies = new Map<string, Promise<Reply[]>>()
    for (const { key, link } of this.#entriesOf(only)) {
      const answer = link.request(commands)
      if (answer) replies.set(key, answer)
    }
    return replies
  }

  putAside(sentinel: string, reason: AsideReason): void {
    const entry = this.#entries.get(sentinel)
    if (entry?.member.link.type === 'up') entry.link.putAside(reason)
  }

  sentinels(): TopologySentinel[] {
    return [...this.#entries.values()].map(({ member: { endpoint, link } }) => ({
      host: endpoint.host,
      port: endpoint.port,
      status: link.type === 'up' ? 'up' : 'down',
      runId: link.type === 'up' ? link.runId : undefined,
    }))
  }

  errors(): SwitchmasterError[] {
    const errors = [...this.#entries.values()].flatMap(({ error }) => (error ? [error] : []))
    return this.#seeds.error ? [...errors, this.#seeds.error] : errors
  }

  #start(watch: MasterWatch): void {
    const isFirst = this.#masters.size === 0
    this.#masters.set(watch, 0)
    watch.members(this.#members)
    watch.start()
    if (!isFirst) {
      this.ask(watch.name)
      return
    }
    this.#releaseNames = this.#world.retainNames?.()
    this.#resolveSeeds()
    this.#removeSource = this.#world.reading.addSource(() => this.request([['PING']]).values())
  }

  #stop(watch: MasterWatch): void {
    this.#masters.delete(watch)
    watch.stop()
    if (this.#masters.size > 0) return
    this.#removeSource()
    this.#stopResolving()
    for (const { link } of this.#entries.values()) link.close()
    this.#releaseNames?.()
    this.#entries.clear()
    this.#aliases.clear()
    this.#members = NO_MEMBERS
  }

  #entriesOf(sentinel: string | undefined): Entry[] {
    return [...this.#entries.values()].filter(({ key }) => sentinel === undefined || key === sentinel)
  }

  #resolveSeeds(): void {
    const schedule = (): void => {
      const isLost = [...this.#entries.values()].every(({ member }) => member.link.type === 'down')
      const ms = isLost ? LOST_RESOLVE_MS : this.#settings.timing.pollIntervalMs
      this.#stopResolving()
      this.#stopResolving = this.#world.clock.after(ms, () => this.#resolveSeeds())
    }
    this.#seeds.renew(() => {
      if (this.#masters.size === 0) return
      this.#replan()
      schedule()
    })
  }

  #replan(): void {
    const members = new Map([...this.#entries].map(([key, entry]) => [key, entry.member]))
    const { learn } = this.#settings
    const { open, close, voters, unheard } = plan({
      members,
      seeds: this.#seeds.endpoints,
      aliases: this.#aliases,
      learn,
    })
    for (const key of close) {
      this.#entries.get(key)?.link.close()
      this.#entries.delete(key)
    }
    for (const endpoint of open) this.#open(endpoint)
    this.#members = { voters, unheard }
    for (const watch of this.#masters.keys()) watch.members(this.#members)
  }

  #open(endpoint: Endpoint): void {
    const key = endpointKey(endpoint)
    const { timing } = this.#settings
    const { clock, random, reading, createClient } = this.#world
    const slow: Heartbeat = { intervalMs: timing.heartbeatIntervalMs, timeoutMs: timing.heartbeatTimeoutMs }
    const link = new Link(
      {
        endpoint,
        clock,
        random,
        reading,
        createClient: (to) => createClient(to, this.#settings, clock),
        translate: this.translate,
        connectTimeoutMs: () => this.#connectTimeoutMs,
        // The link is shared, so it uses the fastest heartbeat that any master needs.
        heartbeat: () => [...this.#masters.keys()].reduce((least, watch) => watch.facts.heartbeat(least), slow),
      },
      {
        up: (opened) => this.#up(entry, opened),
        mayHaveMissed: () => this.#askAll(key),
        slow: (error) => this.#slow(entry, error),
        down: (error) => this.#down(entry, error),
        event: (event) => this.#event(entry, event),
        answer: (name, answer) => this.#answer(entry, name, answer),
      },
    )
    // A link reports nothing from its constructor or after it is closed, so its listener always has a current entry.
    const entry: Entry = {
      key,
      link,
      eventLimit: new EventLimit(),
      member: { endpoint, link: { type: 'connecting' }, listed: [] },
      error: undefined,
    }
    this.#entries.set(key, entry)
  }

  #up(entry: Entry, { runId, isSubscribed }: Opened): void {
    const wasIsolated = [...this.#entries.values()].every(({ member }) => member.link.type !== 'up')
    entry.member = { ...entry.member, link: { type: 'up', runId, isSubscribed } }
    // After a partition the other sentinels are probably reachable too, and a majority is needed.
    if (wasIsolated) this.hurry()
    entry.error = undefined
    if (runId !== undefined) this.#aliases.set(entry.key, runId)
    this.#replan()
    this.#askAll(entry.key)
  }

  /** Queries a sentinel about every master, because its events may have been missed. */
  #askAll(key: string): void {
    for (const name of new Set([...this.#masters.keys()].map((watch) => watch.name))) this.ask(name, key)
  }

  /** While no sentinel has replied, the network may be slow. After that, this sentinel is the one that fails. */
  #slow(entry: Entry, error: SwitchmasterError): void {
    const isAnyUp = [...this.#entries.values()].some(({ member }) => member.link.type === 'up')
    if (isAnyUp && entry.member.link.type === 'connecting') this.#down(entry, error)
  }

  #down(entry: Entry, error: SwitchmasterError): void {
    entry.member = { ...entry.member, link: { type: 'down' } }
    entry.error = error
    const { host, port } = entry.member.endpoint
    for (const watch of this.#masters.keys()) {
      if (error.cause instanceof PutAside) watch.putAside({ host, port }, error.cause.reason)
      watch.lost(entry.key)
    }
    this.#replan()
  }

  #event(entry: Entry, event: SentinelEvent): void {
    const watching = this.#watching(event.name)
    if (watching.length === 0) return
    const { clock } = this.#world
    const receivedAt = clock.now()
    if (!entry.eventLimit.allows(receivedAt)) {
      this.putAside(entry.key, 'floods')
      return
    }
    if (event.type === 'sentinel-back') this.hurry(endpointKey(this.translate(event.sentinel)))
    for (const watch of watching) watch.event(entry.key, event, this.translate)
    entry.eventLimit.handled(clock.now() - receivedAt)
  }

  #answer(entry: Entry, name: string, answer: Answer): void {
    if (answer.type === 'master' && !sameListed(entry.member.listed, answer.sentinels)) {
      entry.member = { ...entry.member, listed: answer.sentinels }
      this.#replan()
    }
    for (const watch of this.#watching(name)) watch.answer(entry.key, answer)
    // A listener may have closed the last client just now.
    if (answer.type !== 'master' || this.#masters.size === 0) return
    const nodes = [answer.claim.address, ...answer.replicas.filter(({ status }) => status === 'up')]
    for (const { host } of [...nodes, entry.member.endpoint]) this.#world.refreshName(host, this.#settings.family)
  }

  #watching(name: string): MasterWatch[] {
    return [...this.#masters.keys()].filter((watch) => watch.name === name)
  }
}
