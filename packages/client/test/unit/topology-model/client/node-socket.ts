import { EventEmitter } from 'node:events'
import type { DataNode } from '../cluster/data-node.js'
import { introduction } from '../cluster/introduction.js'
import type { Connection } from '../world/connection.js'
import type { Process } from '../world/process.js'

/**
 * A node takes so long to say again what its role is. Whatever becomes of that ends the connection, so that the model
 * can save itself the answers in between.
 */
const REPEATED_MS = 200

/** A socket to a data node, which answers what the client asks before it would hand the socket to ioredis. */
export class NodeSocket extends EventEmitter {
  readonly node: DataNode
  readonly connection: Connection
  destroyed = false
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

  write(questions: string): boolean {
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
