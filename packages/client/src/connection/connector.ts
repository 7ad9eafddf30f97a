import { Socket as NetSocket, type Socket } from 'node:net'
import { AbstractConnector } from 'ioredis'
import { type Address, sameAddress } from '../base/address.js'
import { SwitchmasterError, userFunctionError } from '../base/errors.js'
import type { NodeClient } from '../replication/parts.js'
import { healthOf, mayBeUp } from '../sentinels/replica-health.js'
import type { UserPermissions } from '../server/permissions.js'
import type { Interview } from '../server/role.js'
import type { Endpoint } from '../server/side-connection.js'
import type { Follower } from '../topology/followers.js'
import type { MasterWatch } from '../topology/master-watch.js'
import type { Watcher } from '../topology/watcher.js'
import { type Access, permissionsOf } from './access.js'
import { connectTo, MOVED, nodeEndpoint, openInterview } from './connect-to.js'
import { closedError, dataError, diagnose, notTheRole } from './errors.js'
import { JoinedWrites } from './joined-writes.js'
import { chooseReplica } from './replica-choice.js'
import type { ClientSettings } from './settings.js'

type State =
  | { readonly type: 'idle'; readonly tried: Address | undefined }
  | { readonly type: 'resolving'; readonly cancel: AbortController }
  | { readonly type: 'dialling'; readonly target: Address; readonly cancel: AbortController }
  | { readonly type: 'connected'; readonly target: Address; readonly socket: Socket; readonly since: number }

/** Whom a connector tells what concerns the commands of its client. */
export interface Owner {
  /** What the topology says is not what it was: see what is to become of them now. */
  reconsider(): void
  /** The last writes to the connection, so many of them, are never going to leave there. */
  takenBack(writes: number): void
  /** Whether this many of the last writes have to wait for an overdue reply. */
  mustAwaitReply(writes: number): boolean
}

/** Emits an event of the client. */
type Emit = (event: 'error', error: Error) => void

/** A connection that lived for less than this is not replaced at once: a server may accept, and close, again and again. */
const SHORT_LIVED_MS = 1000

/**
 * Connects an ioredis client to whoever the topology says, and takes it off a node as soon as that is no longer the
 * right one. `connect()` never rejects, because ioredis takes a rejection for the end: a failed attempt resolves with
 * a destroyed socket, which ioredis counts, reports and retries like any lost connection.
 */
export class TopologyConnector extends AbstractConnector implements Follower, NodeClient {
  /** Set once, by the client's own constructor: ioredis makes this one before. */
  owner: Owner | undefined
  /** Why the last attempt failed; `undefined` after one that succeeded. */
  lastError: SwitchmasterError | undefined
  /** Whether the last attempt has ended because `searchDelay` gave up. */
  hasGivenUp = false
  readonly watch: MasterWatch
  readonly #watcher: Watcher
  readonly #settings: ClientSettings
  #state: State = { type: 'idle', tried: undefined }
  #joined: JoinedWrites | undefined
  /** The socket's own method, before others replace it. */
  #write: Socket['write'] | undefined
  /** The socket's listeners for `close` from before the client got it. Node.js frees a TLS session in one of them. */
  #socketListeners: readonly unknown[] = []
  #release: (() => void) | undefined

  constructor(watcher: Watcher, settings: ClientSettings) {
    super(settings.disconnectTimeoutMs)
    this.#watcher = watcher
    this.#settings = settings
    this.watch = watcher.master(settings.masterName, settings.failover)
  }

  /** What it takes to reach every server of this cluster. */
  get access(): Access {
    return { watcher: this.#watcher, watch: this.watch, settings: this.#settings }
  }

  get username(): string | undefined {
    return this.#settings.username?.()
  }

  get permissions(): UserPermissions {
    return permissionsOf(this.access)
  }

  endpoint(address: Address): Endpoint {
    return nodeEndpoint(address, this.#settings)
  }

  get isForMaster(): boolean {
    return this.#settings.role === 'master'
  }

  get mayUseMaster(): boolean {
    return this.#settings.role !== 'slave'
  }

  /** The node that is connected. */
  get target(): Address | undefined {
    return this.#state.type === 'connected' ? this.#state.target : undefined
  }

  /** Where the connection leads, if there is one: to the node that is right now, or to one that is to be left. */
  get leadsTo(): 'none' | 'right' | 'wrong' {
    if (this.#state.type !== 'connected') return 'none'
    return this.#isRight(this.#state.target) ? 'right' : 'wrong'
  }

  /** What the attempt that is under way is waiting for, as an error. */
  get delay(): SwitchmasterError | undefined {
    const state = this.#state
    if (state.type === 'dialling')
      return dataError(
        state.target,
        new Error('no reply yet'),
        diagnose(state.target, this.watch, this.access.settings),
      )
    if (state.type !== 'resolving') return undefined
    return this.#whyNoTarget()
  }

  #whyNoTarget(): SwitchmasterError {
    return this.watch.master
      ? notTheRole.noReplica(this.#settings.masterName)
      : this.watch.problem(this.#settings.advice)
  }

  /** Whether the last attempt knew where to go. */
  get hadTarget(): boolean {
    return this.#state.type !== 'idle' || this.#state.tried !== undefined
  }

  /**
   * How many of the last writes to the connection, in use or just lost, have certainly not been sent: one for each
   * command, one for each pipeline. 0 where that is not known.
   */
  get unsentWrites(): number {
    return this.#joined?.unsentWrites ?? 0
  }

  /** What writes to the current connection, unless `resend: 'once'` does. */
  get joinedWrites(): JoinedWrites | undefined {
    return this.#joined
  }

  override async connect(emit: Emit = () => {}): Promise<Socket> {
    this.connecting = true
    this.hasGivenUp = false
    delete this.firstError
    this.#retain()
    try {
      const { socket, target } = await this.#attempt(emit)
      if (!this.connecting) {
        socket.destroy()
        throw closedError()
      }
      this.lastError = undefined
      this.#state = { type: 'connected', target, socket, since: this.#settings.clock.now() }
      this.#socketListeners = socket.rawListeners('close')
      socket.once('close', () => this.#lost(socket))
      this.#write = socket.write
      const { joining, clock } = this.#settings
      this.#joined = joining && new JoinedWrites(socket, joining, () => clock.now())
      this.stream = socket
      return socket
    } catch (error) {
      this.#state = { type: 'idle', tried: 'target' in this.#state ? this.#state.target : undefined }
      const known = error instanceof SwitchmasterError ? error : userFunctionError(error)
      this.lastError = known
      if (this.connecting) this.firstError = known
      return new NetSocket().destroy()
    }
  }

  /** The handshake is over: from now on, the program's commands leave on this connection. */
  ready(): void {
    if (!this.isForMaster) return
    const state = this.#state
    this.#joined?.guard({
      isReplaced: () => this.#isBeingReplaced,
      takenBack: (writes) => this.owner?.takenBack(writes),
      // A detached socket carries none of the owner's commands.
      mustAwaitReply: (writes) => this.#state === state && this.owner?.mustAwaitReply(writes) === true,
    })
  }

  get #isBeingReplaced(): boolean {
    return this.leadsTo !== 'right' || (this.#settings.failover.fence !== 'off' && this.watch.isFenced)
  }

  /** Called by ioredis with the reply to INFO, where its ready check is on. */
  override check(info: { role?: string }): boolean {
    const { role } = this.#settings
    return info.role === undefined || role === 'slave-master' || info.role === role
  }

  /** Says goodbye politely: what has been written is delivered, as with ioredis itself. */
  override disconnect(): void {
    this.connecting = false
    if (this.#state.type === 'resolving' || this.#state.type === 'dialling') this.#state.cancel.abort(closedError())
    const { stream } = this
    if (!stream || stream.destroyed || stream.writableEnded) return
    const { clock, disconnectTimeoutMs } = this.#settings
    const stop = clock.after(disconnectTimeoutMs, () => stream.destroy())
    stream.once('close', stop)
    stream.end()
  }

  /** Frees the connection at once; ioredis then reconnects. Nothing that is in flight is answered any more. */
  drop(): void {
    if (this.#state.type === 'connected') this.#state.socket.destroy()
  }

  /** Makes the client take its connection for closed, and reconnect. The socket stays open for `adopt`, which is called first. */
  detach(adopt: () => void): void {
    if (this.#state.type !== 'connected') return
    const { socket } = this.#state
    const listeners = socket.rawListeners('close').filter((one) => !this.#socketListeners.includes(one)) as Array<
      () => void
    >
    for (const listener of listeners) socket.off('close', listener)
    socket.removeAllListeners('error')
    adopt()
    for (const listener of listeners) listener.call(socket)
  }

  /** Writes something that is no command of ioredis' queue, ahead of the commands that have not reached the socket. */
  writeDirectly(data: string): void {
    if (this.#state.type === 'connected') this.#write?.call(this.#state.socket, data)
  }

  /** Ends the sending side. Replies still arrive until the server closes its side. */
  halfClose(): void {
    if (this.#state.type === 'connected') this.#state.socket.end()
  }

  get isDisconnecting(): boolean {
    return !this.connecting
  }

  /** Gives up the claim on the sentinels: the client has ended. */
  release(): void {
    this.#release?.()
    this.#release = undefined
  }

  /** Whether there is reason to try at once: a node that the last attempt has not tried. */
  get hasNews(): boolean {
    // A function of the program that has failed would fail again. It is not called from here, because whoever asks
    // could not handle what it throws.
    if (this.#state.type !== 'idle' || this.lastError?.code === 'CONFIG_INVALID') return false
    const { tried } = this.#state
    return this.#hasTarget && (tried === undefined || !this.#isRight(tried))
  }

  get #hasTarget(): boolean {
    const { master, replicas } = this.watch
    const { role } = this.#settings
    return (this.mayUseMaster && master !== undefined) || (role !== 'master' && replicas.some(mayBeUp))
  }

  /** The node to connect to. `avoided` has just failed, and is taken only if there is no other. */
  #choose(avoided: Address | undefined): Address | undefined {
    const { role, preferredSlaves: preferred, random } = this.#settings
    if (role === 'master') return this.watch.master
    const fallback = role === 'slave-master' ? this.watch.master : undefined
    const replicas = this.watch.replicas.filter((replica) => !fallback || healthOf(replica) === 'up')
    return chooseReplica({ replicas, preferred, avoided, random: random() }) ?? fallback
  }

  /** Whether a node has the role that this client is for. */
  #isRight(address: Address): boolean {
    const { role } = this.#settings
    if (this.mayUseMaster && sameAddress(address, this.watch.master)) return true
    return role !== 'master' && this.watch.replicas.some((replica) => mayBeUp(replica) && sameAddress(address, replica))
  }

  #retain(): void {
    if (this.#release) return
    const release = this.#watcher.retain(this.watch)
    const unsubscribe = this.watch.followers.add(this)
    this.#release = () => {
      unsubscribe()
      release()
    }
  }

  async #attempt(emit: Emit): Promise<{ socket: Socket; target: Address }> {
    for (;;) {
      const target = await this.#target(emit)
      const cancel = new AbortController()
      this.#state = { type: 'dialling', target, cancel }
      try {
        const socket = await connectTo(target, this.access, cancel)
        if (this.#isRight(target)) return { socket, target }
        socket.destroy()
      } catch (error) {
        // Another node has become the right one meanwhile: that is no failure, and each turn needs a real change.
        if (error === MOVED) continue
        this.watch.refresh()
        throw error
      }
    }
  }

  /**
   * The node to use. Where there is none yet, it waits for the sentinels' answers within the budget. With `searchDelay` it
   * goes on searching as ioredis does: the client stays `connecting`, and emits an error for each round.
   */
  async #target(emit: Emit): Promise<Address> {
    const { searchDelay } = this.#settings
    const avoided = this.#state.type === 'idle' ? this.#state.tried : undefined
    const known = this.#choose(avoided)
    if (known) return known
    const cancel = new AbortController()
    this.#state = { type: 'resolving', cancel }
    for (let round = 1; ; round++) {
      await this.watch.settled(cancel.signal, this.#settings.connectTimeoutMs)
      const found = this.#choose(undefined)
      if (found) return found
      const problem = this.#whyNoTarget()
      // This is set first, because a `searchDelay` that throws gives up too.
      this.hasGivenUp = searchDelay !== undefined
      const ms = searchDelay?.(round)
      if (typeof ms !== 'number') throw problem
      this.hasGivenUp = false
      this.lastError = problem
      emit('error', problem)
      await this.#newsOrDelay(ms, cancel.signal)
    }
  }

  /** Resolves after `ms`, or as soon as the sentinels name a node to try or `signal` is aborted. */
  async #newsOrDelay(ms: number, signal: AbortSignal): Promise<void> {
    if (signal.aborted) return
    const { promise, resolve } = Promise.withResolvers<void>()
    const end = (): void => resolve()
    const stops = [this.#settings.clock.after(ms, end), this.watch.onChange(() => this.#hasTarget && end())]
    signal.addEventListener('abort', end)
    await promise
    signal.removeEventListener('abort', end)
    for (const stop of stops) stop()
  }

  /** A connection to any node of this master, whatever its role. */
  async interview(address: Address, signal: AbortSignal): Promise<Interview> {
    return openInterview(address, this.access, signal)
  }

  topologyChanged(): void {
    if (this.#state.type === 'dialling' && !this.#isRight(this.#state.target)) this.#state.cancel.abort(MOVED)
    this.owner?.reconsider()
  }

  /** Discards those of the unsent writes that are marked. */
  dropUnsent(marks: readonly boolean[]): void {
    this.#joined?.dropUnsent(marks)
  }

  /** Gives back what has not left, where its master is being replaced. */
  takeBack(): void {
    this.#joined?.heard()
  }

  #lost(socket: Socket): void {
    if (this.#state.type !== 'connected' || this.#state.socket !== socket) return
    const { since, target } = this.#state
    const shortLived = this.#settings.clock.now() - since < SHORT_LIVED_MS
    this.#state = { type: 'idle', tried: shortLived ? target : undefined }
    // One that was left for another node has no news in its end, and reading the answers would hold that one up.
    if (this.#isRight(target)) this.watch.refresh()
  }
}
