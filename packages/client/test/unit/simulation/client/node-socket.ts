import { EventEmitter } from 'node:events'
import type { DataNode } from '../cluster/data-node.js'
import { introduction } from '../cluster/introduction.js'
import type { Connection } from '../world/connection.js'
import type { Process } from '../world/process.js'

/**
 * A node takes so long to say again what its role is. Whatever becomes of that ends the connection, so that the simulation
 * can save itself the answers in between.
 */
const REPEATED_MS = 200

/**
 * A socket to a data node, as far as the client looks at one. What the client asks before it hands the socket to ioredis is
 * written here; the program's writes go by `Connection`.
 */
export class NodeSocket extends EventEmitter {
  /** The client wraps this method of a real socket. Simulated replies do not pass through it. */
  push = (): boolean => true
  readonly node: DataNode
  readonly connection: Connection
  readonly writableHighWaterMark = 16_384
  /** Rises with each answer. */
  bytesRead = 0
  destroyed = false
  /** Nothing is to be sent when the real process exits: that would keep the whole world until then. */
  readonly closed = true
  readonly #process: Process

  constructor(process: Process, node: DataNode, connection: Connection) {
    super()
    this.#process = process
    this.node = node
    this.connection = connection
  }

  get writable(): boolean {
    return !this.destroyed
  }

  get writableLength(): number {
    return 0
  }

  get bytesWritten(): number {
    return 0
  }

  get writableNeedDrain(): boolean {
    return false
  }

  write(questions: string): boolean {
    // An empty command has no reply.
    if (questions.startsWith('*0')) return true
    const { node, connection } = this
    const answer = () => {
      const data = Buffer.from(introduction(node, questions))
      connection.toClient(() => this.emit('data', data))
    }
    connection.toServer(() => {
      node.accept(connection)
      if (questions.includes('INFO')) answer()
      else node.process.clock.after(REPEATED_MS, answer)
    })
    return true
  }

  pause(): void {}

  resume(): void {}

  end(): void {
    this.destroy()
  }

  destroy(): void {
    if (this.destroyed) return
    this.destroyed = true
    this.connection.leave()
    this.#process.clock.after(0, () => this.#close())
  }

  /** Ended by the other side. */
  cut(): void {
    if (this.destroyed) return
    this.destroyed = true
    this.#close()
  }

  #close(): void {
    this.emit('close')
  }
}
