import type { Socket } from 'node:net'
import { isDeepStrictEqual } from 'node:util'
import type { Address } from '../base/address.js'
import { dialNode } from '../connection/connect-to.js'
import type { ClientSettings } from '../connection/settings.js'
import { exchange } from '../server/exchange.js'
import { authCommand } from '../server/role.js'
import { parseSample, type Sample } from './sample.js'

const REQUEST = '*2\r\n$4\r\nINFO\r\n$11\r\nreplication\r\n'
const MAX_REPLY_BYTES = 1024 * 1024

export interface SampleListener {
  opened(): void
  received(sample: Sample): void
  /** The connection has ended, or could not be opened. It is not called after `close()`. */
  failed(): void
}

/**
 * A connection that only asks one server for `INFO replication`, one request at a time. It reads that reply itself,
 * because a parser, a promise and an abort signal for each sample cost several percent of a client's throughput.
 */
export class SampleConnection {
  readonly #listener: SampleListener
  readonly #abort = new AbortController()
  #auth: string[] | undefined
  #socket: Socket | undefined
  #unread = ''

  constructor(address: Address, runId: string, settings: ClientSettings, listener: SampleListener) {
    this.#listener = listener
    this.#open(address, runId, settings).catch(this.#fail)
  }

  usesCredentialsOf(settings: ClientSettings): boolean {
    return isDeepStrictEqual(this.#auth, authCommand(settings.secrets()))
  }

  request(): void {
    this.#socket?.write(REQUEST)
  }

  close(): void {
    this.#abort.abort()
    this.#socket?.destroy()
  }

  async #open(address: Address, runId: string, settings: ClientSettings): Promise<void> {
    const { signal } = this.#abort
    const socket = await dialNode(address, settings, signal)
    this.#socket = socket.unref()
    this.#auth = authCommand(settings.secrets())
    const replies = await exchange(socket, [...(this.#auth ? [this.#auth] : []), ['INFO', 'server']], signal)
    signal.throwIfAborted()
    if (!String(replies.at(-1)).includes(`run_id:${runId}`)) throw new Error('a different server now has this address')
    socket.on('data', this.#read).on('close', this.#fail).resume()
    this.#listener.opened()
  }

  readonly #read = (data: Buffer): void => {
    const text = this.#unread + data.toString('latin1')
    const start = text.indexOf('\n') + 1
    const isComplete = start > 0 && text.length >= start + Number.parseInt(text.slice(1, start), 10) + 2
    this.#unread = isComplete ? '' : text
    const sample = isComplete ? parseSample(text) : undefined
    if (text[0] !== '$' || text.length > MAX_REPLY_BYTES || Number.isNaN(sample?.offset)) this.#fail()
    else if (sample) this.#listener.received(sample)
  }

  readonly #fail = (): void => {
    const wasClosed = this.#abort.signal.aborted
    this.close()
    if (!wasClosed) this.#listener.failed()
  }
}
