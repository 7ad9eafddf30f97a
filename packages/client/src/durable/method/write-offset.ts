import type { Clock } from '../../base/clock.js'
import type { FollowUp } from '../../ioredis/command.js'
import { serverOf } from '../../server/description.js'
import { encodeCommand } from '../../server/exchange.js'
import { parseInfo } from '../../server/info.js'
import type { UserPermissions } from '../../server/permissions.js'
import { type HistoryPoint, parseMasterRole, parseReplication } from '../../server/replication.js'

const ROLE = encodeCommand(['ROLE'])
const INFO = encodeCommand(['INFO', 'replication'])

/** ROLE is cheaper, but lacks the replication ID, which a master can change. It borrows that from an INFO of this age. */
const INFO_AGE_MS = 100

/** The last reply to INFO on each socket. */
const infos = new WeakMap<object, { readonly text: string; readonly at: number }>()

/**
 * Reads the master's offset directly behind a write, where no paused write can hold up the query. It is needed only if the
 * master is replaced before WAIT has answered, so the reply is parsed only then.
 */
export class WriteOffset implements FollowUp {
  receive: FollowUp['receive']
  readonly #permissions: UserPermissions
  readonly #clock: Clock
  readonly #mayHideRefusal: boolean
  /** Each attempt has its own, because the offset behind a refused write does not cover its retry. */
  #slot: { reply?: unknown; info?: string | undefined; checksRefusal?: boolean } = {}

  constructor(permissions: UserPermissions, clock: Clock, mayHideRefusal = false) {
    this.#permissions = permissions
    this.#clock = clock
    this.#mayHideRefusal = mayHideRefusal
  }

  encode(socket: object): string | undefined {
    this.#slot = {}
    this.receive = undefined
    const server = serverOf(socket)
    // The handshake has shown that this user may not call INFO.
    if (server?.runId === undefined) return undefined
    const [slot, at] = [this.#slot, this.#clock.now()]
    this.receive = (reply) => {
      if (reply instanceof Error) return
      if (!Array.isArray(reply)) infos.set(socket, { text: String(reply), at })
      slot.info = infos.get(socket)?.text
      slot.reply = reply
    }
    slot.checksRefusal = this.#mayHideRefusal && server.goodReplicas !== undefined && server.abilities.hasStrictScripts
    if (slot.checksRefusal) return INFO
    return at < (infos.get(socket)?.at ?? -Infinity) + INFO_AGE_MS && this.#permissions.allows('role') ? ROLE : INFO
  }

  /** Whether the write is a script that can hide a refusal, and the master was refusing writes for lack of replicas. */
  get mayBeRefused(): boolean {
    const { checksRefusal = false, info } = this.#slot
    return checksRefusal && parseInfo(info).min_slaves_good_slaves === '0'
  }

  get point(): HistoryPoint | undefined {
    const { reply, info } = this.#slot
    if (reply === undefined || info === undefined) return undefined
    const { role, history, offset } = parseReplication(info)
    const behind = Array.isArray(reply) ? parseMasterRole(reply)?.offset : offset
    return role === 'master' && behind !== undefined ? { history, offset: behind } : undefined
  }
}
