import type { Address } from '../base/address.js'
import type { Clock } from '../base/clock.js'
import { SwitchmasterError } from '../base/errors.js'
import { warnOnce } from '../base/warn.js'
import { blockingMs } from '../commands/blocking.js'
import { namedKeys } from '../commands/keys.js'
import type { Adapter } from '../ioredis/adapter.js'
import { type Sendable, sizeOf } from '../ioredis/command.js'
import type { Stage, Status } from '../ioredis/stage.js'
import type { Timing } from '../options/types.js'
import { serverOf } from '../server/description.js'
import { EMPTY_COMMAND } from '../server/exchange.js'
import { permissionsOn } from './access.js'
import { handshakeTimeoutOf, nodeEndpoint } from './connect-to.js'
import type { TopologyConnector } from './connector.js'
import { checkLiveness, type Silence, type Verdict } from './liveness.js'
import { unsentOf } from './tcp-handle.js'

/** What can be seen of a connection from outside, at one moment. */
export interface Sample {
  /** The bytes that have arrived so far. */
  readonly received: number
  /** The bytes of the current write that the operating system has not accepted yet. */
  readonly unsent: number
}

export const hasProgressed = (before: Sample, after: Sample): boolean =>
  after.received !== before.received || (before.unsent > 0 && after.unsent !== before.unsent)

/** A reply that the server has sent together with its verdict may arrive a little later. */
const OVERTAKEN_MS = 100

interface GuardParts {
  readonly redis: Adapter
  readonly connector: TopologyConnector
  readonly timing: Timing
  readonly clock: Clock
  /** Sends PING on an idle connection, and returns `false` if the connection cannot take one now. */
  readonly ping: () => boolean
}

/** A time without progress on one connection. */
interface Stretch {
  readonly since: number
  /** Whether no command has been in flight. The first one starts the time again, so that it gets the whole limit. */
  readonly isIdle: boolean
  readonly keepaliveAt?: number
}

/**
 * Replaces a data connection whose far side has gone, as behind a proxy or a firewall that has forgotten it. After half of
 * the limit without progress, it sends a keepalive. After the whole limit, it asks the node on another connection, because
 * replacing a connection to a master that is frozen, paused or still receiving would only make its commands uncertain.
 */
export class SilenceGuard implements Stage {
  readonly #parts: GuardParts
  #sample: Sample = { received: 0, unsent: 0 }
  /** The first command in flight at the last look. It must not keep its transaction in memory until the next one. */
  #head: { readonly command: WeakRef<Sendable>; readonly since: number } | undefined
  #stretch: Stretch = { since: 0, isIdle: true }
  #cancel: (() => void) | undefined

  constructor(parts: GuardParts) {
    this.#parts = parts
    parts.redis.hasHandshakeLimit = true
  }

  status(status: Status): void {
    if (status !== 'connect' && status !== 'close' && status !== 'end') return
    this.#cancel?.()
    this.#cancel = undefined
    // Delivery asks for `waitedMs()` before this, at `closing`.
    this.#head = undefined
    this.#sample = { received: 0, unsent: 0 }
    this.#startStretch()
    if (status === 'connect') this.#schedule()
  }

  /** For how long a command has certainly been the first in flight, give or take a heartbeat. */
  waitedMs(command: Sendable): number {
    return this.#head?.command.deref() === command ? this.#parts.clock.now() - this.#head.since : 0
  }

  #schedule(): void {
    this.#cancel = this.#parts.clock.after(this.#parts.timing.heartbeatIntervalMs, () => void this.#look())
  }

  /** Returns whether the connection has made progress since the last call. */
  #update(): boolean {
    const { redis, clock } = this.#parts
    const { socket, queues } = redis
    const before = this.#sample
    const head = queues.inFlight.peekFront()?.command
    this.#sample = { received: socket?.bytesRead ?? 0, unsent: unsentOf(socket) }
    if (head === undefined || head !== this.#head?.command.deref())
      this.#head = head && { command: new WeakRef(head), since: clock.now() }
    const isActive = hasProgressed(before, this.#sample) || (this.#stretch.isIdle && head !== undefined)
    if (isActive) this.#startStretch()
    return isActive
  }

  #startStretch(): void {
    this.#stretch = { since: this.#parts.clock.now(), isIdle: this.#head === undefined }
  }

  async #look(): Promise<void> {
    const { redis, connector, timing, clock } = this.#parts
    const scheduled = this.#cancel
    this.#update()
    const head = this.#head?.command.deref()
    const stretch = this.#stretch
    // A command that blocks briefly is left alone until its reply is due.
    const blocksMs = head ? blockingMs(head) : 0
    const silentMs = clock.now() - stretch.since - (blocksMs <= timing.silenceTimeoutMs ? blocksMs : 0)
    let verdict: Verdict = 'unknown'
    if (redis.status === 'connect') {
      if (head && silentMs >= handshakeTimeoutOf(connector.access)) this.#giveUpHandshake()
    } else if (stretch.keepaliveAt === undefined) {
      if (silentMs >= timing.silenceTimeoutMs / 2) this.#sendKeepalive()
    } else if (silentMs >= timing.silenceTimeoutMs && connector.target) {
      verdict = await this.#check(connector.target, clock.now() - stretch.keepaliveAt)
    }
    if (this.#cancel !== scheduled) return
    if (verdict === 'alive' || verdict === 'unverifiable') this.#startStretch()
    if (verdict === 'dead') this.#cancel = clock.after(connector.watch.withLatency(OVERTAKEN_MS), this.#dropIfSilent)
    else this.#schedule()
  }

  readonly #dropIfSilent = (): void => {
    if (this.#update()) this.#schedule()
    else this.#parts.connector.drop()
  }

  #sendKeepalive(): void {
    const { redis, connector, clock, ping } = this.#parts
    if (!redis.socket?.writable) return
    this.#stretch = { since: this.#stretch.since, isIdle: false, keepaliveAt: clock.now() }
    if (this.#head !== undefined || !ping()) connector.writeDirectly(EMPTY_COMMAND)
  }

  async #check(node: Address, sinceKeepaliveMs: number): Promise<Verdict> {
    const { redis, connector, timing, clock } = this.#parts
    const { watch, settings } = connector.access
    const head = this.#head?.command.deref()
    const server = serverOf(redis.socket)
    const commands = redis.queues.in('in-flight').map(({ command }) => command)
    const idle = redis.options.monitor ? 'commands' : 'nothing'
    const keyed = commands.find((command) => namedKeys(command).length > 0)
    const silence: Silence = {
      runId: server?.runId,
      clientId: server?.clientId,
      awaits: head === undefined ? idle : this.waitedMs(head) < blockingMs(head) ? 'unblocking' : 'reply',
      bytes: commands.reduce((most, command) => Math.max(most, sizeOf(command)), 0),
      key: keyed && String(namedKeys(keyed)[0]),
      silentMs: clock.now() - this.#stretch.since,
      sinceKeepaliveMs,
    }
    const endpoint = nodeEndpoint(node, settings)
    const permissions = permissionsOn(node, connector.access)
    // A connection that is silent by design is checked again after the next limit.
    const againMs = silence.awaits === 'reply' ? 0 : timing.silenceTimeoutMs + 2 * timing.heartbeatIntervalMs
    const verdict = await checkLiveness(
      silence,
      (commands) => watch.inspector.ask(endpoint, commands, againMs, permissions),
      () => clock.now(),
      permissions,
    )
    if (verdict === 'unknown') watch.refresh()
    if (verdict === 'unverifiable') warnUnverifiable(settings.username?.() || 'default', silence)
    return verdict
  }

  /** No command of the application has been sent yet, so nothing is lost by trying again. */
  #giveUpHandshake(): void {
    const { redis, connector } = this.#parts
    const message = `the server replied to ROLE, then sent nothing for ${handshakeTimeoutOf(connector.access)} ms: reconnecting`
    redis.emitError(new SwitchmasterError('MASTER_UNREACHABLE', message))
    connector.drop()
  }
}

const warnUnverifiable = (user: string, { clientId }: Silence): void => {
  const [cause, cure] = clientId
    ? [`The user '${user}' can call neither CLIENT LIST nor CLIENT TRACKING`, 'Grant +client|tracking or +client|list']
    : ['The server does not answer HELLO, which gives the ID for CLIENT LIST', 'Enable HELLO']
  warnOnce(
    'SWITCHMASTER_CONNECTION_NOT_CHECKED',
    `${cause}, so a blocked connection that a proxy or firewall has lost may go unnoticed. ${cure}, or give blocking commands a timeout.`,
    cause,
  )
}
