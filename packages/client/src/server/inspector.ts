import { formatAddress } from '../base/address.js'
import { LONGEST_TIMER_MS, type Pace } from '../base/clock.js'
import { within } from '../base/within.js'
import { type Commands, isDenied } from './exchange.js'
import { parseInfo } from './info.js'
import { UserPermissions } from './permissions.js'
import { type Endpoint, SideConnection } from './side-connection.js'

/** The connection stays open for this long after a question, because another usually follows. */
const LINGER_MS = 1500

/** A node that takes longer is frozen, busy or paused. */
const REPLY_TIMEOUT_MS = 1000

export interface Inspection {
  /** The run ID of the server that has replied, if the user may call INFO. */
  readonly runId: string | undefined
  readonly replies: readonly unknown[]
}

interface Round {
  readonly commands: Array<Commands[number]>
  readonly result: Promise<Inspection>
}

interface Line {
  open: { readonly connection: SideConnection; readonly runId: string | undefined } | undefined
  /** The round that collects commands while the one before it runs. */
  next: Round | undefined
  last: Promise<unknown>
  /** The time until which a caller wants the connection kept. */
  neededUntil: number
  stopLingering: () => void
}

/**
 * Asks data nodes about their state for all clients of one master, whose own connections may be blocked, paused or dead.
 * It keeps at most one connection for each node and user, and sends concurrent questions in one round trip.
 */
export class Inspector {
  readonly #pace: Pace
  readonly #lines = new Map<string, Line>()
  #closing = new AbortController()

  constructor(pace: Pace) {
    this.#pace = pace
  }

  /**
   * Resolves with `undefined` if the node cannot be asked, or does not reply in time. It never rejects. `againMs` is the time
   * within which the caller expects to ask again. A caller whose user may lack INFO passes its `permissions` on that node.
   */
  async ask(
    endpoint: Endpoint,
    commands: Commands,
    againMs = 0,
    permissions: UserPermissions = new UserPermissions(),
  ): Promise<Inspection | undefined> {
    // Users differ in what they may ask.
    const key = `${formatAddress(endpoint.address)} ${endpoint.login().username ?? ''}`
    const line = this.#lines.get(key) ?? {
      open: undefined,
      next: undefined,
      last: Promise.resolve(),
      neededUntil: 0,
      stopLingering() {},
    }
    this.#lines.set(key, line)
    line.neededUntil = Math.max(line.neededUntil, this.#pace.clock.now() + againMs)
    line.next ??= this.#plan(key, line, endpoint, permissions)
    const end = line.next.commands.push(...commands)
    return line.next.result.then(
      ({ runId, replies }) => ({ runId, replies: replies.slice(end - commands.length, end) }),
      () => undefined,
    )
  }

  /** Closes every connection. A later question opens a new one. */
  close(): void {
    this.#closing.abort()
    this.#closing = new AbortController()
    for (const [key, line] of this.#lines) this.#drop(key, line)
  }

  #plan(key: string, line: Line, endpoint: Endpoint, permissions: UserPermissions): Round {
    const { clock, withLatency } = this.#pace
    const { signal } = this.#closing
    const commands: Round['commands'] = []
    const result = line.last.then(async () => {
      line.next = undefined
      line.stopLingering()
      const limit = { clock, ms: withLatency(REPLY_TIMEOUT_MS), signal }
      try {
        if (line.open?.connection.socket.destroyed !== false)
          line.open = await SideConnection.open(endpoint, limit, (opened, late) => greet(opened, late, permissions))
        const { connection, runId } = line.open
        const { replies } = await within(limit, (late) => connection.send(commands, late))
        // A paused socket does not notice that the server has closed it.
        connection.socket.resume()
        return { runId, replies }
      } finally {
        const lingerMs = LINGER_MS + Math.max(0, line.neededUntil - clock.now())
        if (signal.aborted) line.open?.connection.socket.destroy()
        else line.stopLingering = clock.after(Math.min(lingerMs, LONGEST_TIMER_MS), () => this.#drop(key, line))
      }
    })
    line.last = result.catch(() => {})
    return { commands, result }
  }

  #drop(key: string, line: Line): void {
    this.#lines.delete(key)
    line.stopLingering()
    line.open?.connection.socket.destroy()
  }
}

/** Authenticates, and asks for the run ID if the user may. HELLO needs no permission. */
const greet = async (
  connection: SideConnection,
  signal: AbortSignal,
  permissions: UserPermissions,
): Promise<NonNullable<Line['open']>> => {
  const sendsInfo = permissions.allows('info')
  const { replies, authError } = await connection.send([sendsInfo ? ['INFO', 'server'] : ['HELLO', '2']], signal)
  const [reply] = replies
  if (authError) throw authError
  if (reply instanceof Error && !isDenied(reply)) throw reply
  const hasInfo = sendsInfo && !permissions.note('info', reply)
  return { connection, runId: hasInfo ? parseInfo(reply).run_id : undefined }
}
