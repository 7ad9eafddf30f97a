import { serverOf } from '../connection/server-identity.js'
import { withoutCommandTimeout } from '../ioredis/command-timeout.js'
import { internals } from '../ioredis/internals.js'
import { ownCommand } from '../ioredis/own-command.js'
import { type HistoryPoint, parseReplication } from '../server/replication.js'

/**
 * One INFO behind the durable writes of a tick. Nobody waits for it: its offset is needed only when the master is
 * replaced before WAIT has answered, to tell whether the successor has these writes.
 */
export class OffsetProbe {
  wasSent = false
  #reply: { readonly socket: object | undefined; readonly text: string } | undefined

  send(client: object): void {
    const redis = internals(client)
    // The handshake has shown that this user may not call INFO.
    if (redis.status === 'ready' && serverOf(redis.stream)?.runId === undefined) return
    this.wasSent = true
    const command = Object.assign(ownCommand('info', ['replication']), { isTraced: true })
    command.promise.then(
      (reply) => {
        this.#reply = { socket: redis.stream, text: String(reply) }
      },
      () => {},
    )
    withoutCommandTimeout(client, () => redis.sendCommand(command))
  }

  /** To be called when a write is answered on `socket`. Only a later reply of the same server covers that write. */
  after(socket: object | undefined): () => HistoryPoint | undefined {
    const hasOvertaken = this.#reply !== undefined
    return () => {
      const runId = serverOf(socket)?.runId
      if (hasOvertaken || !this.#reply || !runId || serverOf(this.#reply.socket)?.runId !== runId) return undefined
      const info = parseReplication(this.#reply.text)
      // A demoted master that has joined its successor counts in the successor's history.
      return info.role === 'master' || info.history === serverOf(socket)?.replication?.history ? info : undefined
    }
  }
}
