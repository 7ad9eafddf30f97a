import { mayHideRefusal } from '../commands/scripts.js'
import { specOf } from '../commands/spec.js'
import type { JoinedWrites } from '../connection/joined-writes.js'
import type { Gate } from '../delivery/gate.js'
import { historyOf, record } from '../delivery/history.js'
import type { DeliveryOptions } from '../delivery/options.js'
import { scriptsIgnoreReplicas } from '../delivery/refusal-probe.js'
import type { Sendable } from '../ioredis/command.js'
import { mayBeUp } from '../sentinels/replica-health.js'
import { serverOf } from '../server/description.js'
import { sourceOf } from '../server/loaded-scripts.js'
import { membershipOf } from '../session/transactions.js'
import { askForRefusal, mayWaitForReplicas, replicaRetryMs } from './node-check.js'
import { executedBy } from './tail.js'

/** A program that builds a new script for each call must not fill the heap. */
const MAX_HARMLESS_SOURCES = 100

/** A transaction that starts over has copies of the commands that were queued before. */
const originalOf = (command: Sendable): Sendable => {
  const member = membershipOf(command)
  return member?.transaction.commands[member.position] ?? command
}

interface GuardParts extends Pick<DeliveryOptions, 'redis' | 'connector' | 'clock' | 'failover' | 'isMasterAlone'> {
  readonly gate: Pick<Gate, 'held'>
  /** Called when the gate has to look at its input again. */
  readonly changed: () => void
  readonly onRefusal: (message: string) => void
}

/** What is known of the master at the other end of one connection. */
interface Connection {
  readonly writes: JoinedWrites
  /** Whether the master is known to have `min-replicas-to-write`. */
  readonly hasMinimum: boolean
  /** The scripts that were sent at the limit of a wait. */
  readonly suspects: WeakSet<Sendable>
  mayLackReplicas: boolean
  /** Defined for a master that has just been promoted. Until this time, every write waits for its replicas. */
  isNewUntil: number | undefined
  /** Whether the last wait has reached its limit. A script with an unknown source may only read, so it waits no more. */
  isShortageLasting: boolean
  /** `asking`: commands wait in the outbox, from which `disconnect()` still sends them. `holding`: they wait in the gate. */
  phase: 'idle' | 'asking' | 'holding'
  stopWaiting?: () => void
}

/**
 * Keeps commands from a master that may refuse writes, if their refusal could not be repaired by a retry. A script that catches
 * errors would report success. And a new master that gets its replica in the middle of a batch would run only the later writes.
 */
export class RefusalGuard {
  readonly #parts: GuardParts
  readonly #harmless = new Set<string>()
  #connection: Connection | undefined

  constructor(parts: GuardParts) {
    this.#parts = parts
  }

  get isHolding(): boolean {
    return this.#connection?.phase === 'holding'
  }

  /** Whether a successful reply is that of a script that can hide a refusal, and was sent although the master refused writes. */
  isSuspect(command: Sendable, reply: unknown): boolean {
    return executedBy(command, reply).some((each) => this.#connection?.suspects.has(each))
  }

  connected(): void {
    const { redis, connector, failover } = this.#parts
    const { watch, joinedWrites: writes } = connector
    if (!connector.isForMaster || writes === undefined) return
    const server = serverOf(redis.socket)
    // INFO shows the good replicas, but not how many are required. A user without INFO has to assume the worst.
    const good = server?.replication ? (server.goodReplicas ?? Number.POSITIVE_INFINITY) : 0
    this.#connection = {
      writes,
      hasMinimum: server?.goodReplicas !== undefined,
      mayLackReplicas: good < Math.max(1, watch.replicas.length),
      isNewUntil: good === 0 ? watch.switchedAt + failover.fenceTimeoutMs : undefined,
      isShortageLasting: false,
      suspects: new WeakSet(),
      phase: 'idle',
    }
  }

  lost(): void {
    this.#connection?.stopWaiting?.()
    this.#connection = undefined
  }

  /** The master has refused a write for lack of replicas. */
  refused(): void {
    if (this.#connection) this.#connection.mayLackReplicas = true
  }

  /** A command is about to be written. If it is at risk, it stays in the process with its pipeline and all later commands. */
  check(command: Sendable): void {
    const connection = this.#connection
    if (connection === undefined || (connection.isNewUntil === undefined && !specOf(command).runsScript)) return
    if (connection.phase !== 'idle' || originalOf(command).isOwn) return
    if (!this.#isEarlyWrite(command, connection) && !this.#isScriptAtRisk(command, connection)) return
    const { redis, clock } = this.#parts
    // A write that has been refused before must not wait a second time for being in the same pipeline.
    const first = redis.queues.inFlight.peekFront()?.command ?? command
    connection.phase = 'asking'
    connection.writes.pause()
    void this.#ask(connection, historyOf(first).refusals?.since ?? clock.now())
  }

  #isEarlyWrite(command: Sendable, connection: Connection): boolean {
    const { connector, clock } = this.#parts
    if (connection.isNewUntil === undefined) return false
    if (clock.now() < connection.isNewUntil)
      return (
        !specOf(command).publishes && connector.watch.facts.commands.kindOf(command.name, command.args[0]) === 'write'
      )
    connection.isNewUntil = undefined
    return false
  }

  #isScriptAtRisk(command: Sendable, connection: Connection): boolean {
    const { redis, connector, isMasterAlone } = this.#parts
    const { isFenced, replicas } = connector.watch
    const mayLackReplicas =
      connection.mayLackReplicas || (connection.hasMinimum && (isMasterAlone?.() || !replicas.some(mayBeUp)))
    // With `fence: 'off'`, commands go to a master that can be demoted at any moment.
    const mayRefuse = isFenced || (mayLackReplicas && !scriptsIgnoreReplicas(redis.socket))
    return mayRefuse && this.#mayHideRefusal(command, connection)
  }

  #mayHideRefusal(command: Sendable, { isShortageLasting }: Connection): boolean {
    if (!specOf(command).runsScript) return false
    const { scripts, commands } = this.#parts.connector.watch.facts
    const source = sourceOf(command, scripts)
    if (source === undefined ? isShortageLasting : this.#harmless.has(source)) return false
    if (mayHideRefusal(command, source, commands)) return true
    if (source !== undefined && this.#harmless.size < MAX_HARMLESS_SOURCES) this.#harmless.add(source)
    return false
  }

  async #ask(connection: Connection, since: number): Promise<void> {
    const { connector, clock, onRefusal } = this.#parts
    const { watch } = connector
    const { isFenced } = watch
    // This awaits in either case, because the command has not been written yet.
    const refusal = await (isFenced ? undefined : askForRefusal(this.#parts))
    if (this.#connection !== connection) return
    if (refusal) onRefusal(refusal)
    const mayRefuse = isFenced || refusal !== undefined
    if (!mayRefuse || !mayWaitForReplicas(this.#parts, since)) return this.#release(connection, mayRefuse)
    connection.stopWaiting = clock.after(replicaRetryMs(clock.now() - since), () => void this.#ask(connection, since))
    this.#hold(connection, since)
  }

  /** In the gate, the commands have their limits, and reads can overtake them. */
  #hold(connection: Connection, since: number): void {
    const { redis, changed } = this.#parts
    const { writes } = connection
    if (connection.phase === 'holding') return
    connection.phase = 'holding'
    changed()
    for (const { command } of redis.queues.unsent(writes.unsentWrites))
      record(command, { refusals: historyOf(command).refusals ?? { times: 0, since } })
    writes.takeBack()
    writes.resume()
  }

  /** At the limit, everything is sent, so that the other commands get the server's own replies. */
  #release(connection: Connection, mayRefuse: boolean): void {
    const { redis, gate, changed } = this.#parts
    connection.mayLackReplicas = connection.isShortageLasting = mayRefuse
    connection.isNewUntil = undefined
    // A script that is sent again now gets a reply that can be trusted.
    for (const { command } of [...gate.held, ...redis.queues.unsent(connection.writes.unsentWrites)])
      connection.suspects.delete(originalOf(command))
    // The gate opens, and what it releases must not begin another wait.
    connection.phase = 'asking'
    changed()
    connection.phase = 'idle'
    for (const { command } of mayRefuse ? redis.queues.in('in-flight') : [])
      if (this.#mayHideRefusal(command, connection))
        connection.suspects.add(record(originalOf(command), { isExamined: true }))
    connection.writes.resume()
  }
}
