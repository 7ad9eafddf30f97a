import type { Address } from '../../../../src/base/address.js'
import type { Connection } from '../world/connection.js'
import type { Network } from '../world/network.js'
import type { Process } from '../world/process.js'
import type { Trace } from '../world/trace.js'

export type DataRole =
  { readonly type: 'master' } | { readonly type: 'replica'; readonly of: DataNode; isLinked: boolean }

/** What is told of a node in its INFO. */
export interface Info {
  readonly role: 'master' | 'replica'
  readonly of: DataNode | undefined
  readonly isLinked: boolean
  readonly offset: number
  readonly runId: string
}

const RECONNECT_MS = 1000
const START_MS = 200

/** A Redis server: a role and a replication offset, without any data. */
export class DataNode {
  readonly process: Process
  readonly address: Address
  readonly #network: Network
  readonly #trace: Trace
  readonly #syncMs: number
  readonly #clients = new Set<Connection>()
  readonly #followers = new Map<DataNode, Connection>()
  #role: DataRole = { type: 'master' }
  #source: Connection | undefined
  /** Counts what it was made to follow: what an earlier attempt to connect leads to is of no interest. */
  #turn = 0
  #offset = 0
  /** When it became master last. */
  tenure = 0
  /** Whether it was a replica until then, and not started as a master. */
  wasPromoted = false
  #history: string
  #starts = 0
  #former = { history: '', end: 0 }

  constructor(process: Process, port: number, network: Network, trace: Trace, syncMs: number) {
    this.process = process
    this.address = { host: process.name, port }
    this.#network = network
    this.#trace = trace
    this.#syncMs = syncMs
    this.#history = process.name
  }

  get isMaster(): boolean {
    return this.#role.type === 'master'
  }

  get info(): Info {
    const role = this.#role
    const told = { offset: this.#offset, runId: `${this.process.name}_${this.#starts}` }
    return role.type === 'master'
      ? { role: 'master', of: undefined, isLinked: true, ...told }
      : { role: 'replica', of: role.of, isLinked: role.isLinked, ...told }
  }

  /** The histories that its offset is from. */
  get histories() {
    return { present: this.#history, former: this.#former }
  }

  accept(client: Connection): void {
    this.#clients.add(client)
  }

  /** Raises a master's offset, as a write would. Its replicas follow when the news has reached them. */
  advance(): void {
    if (!this.isMaster || !this.process.isRunning) return
    this.#offset++
    for (const [follower, link] of this.#followers) {
      if (!link.isOpen) this.#followers.delete(follower)
      else link.toClient(() => follower.#offset++)
    }
  }

  /** SLAVEOF NO ONE, and CLIENT KILL TYPE normal, as Sentinel sends them. */
  promote(): void {
    if (this.#trace.isKept) this.#trace.note(this.process.name, `is master now, at offset ${this.#offset}`)
    if (this.#role.type === 'replica') {
      this.#leaveSource()
      this.wasPromoted = true
      this.#becomeMaster({ history: this.#history, end: this.#offset + 1 })
    }
    this.#kill()
  }

  /** SLAVEOF. */
  follow(master: DataNode): void {
    if (this.#role.type === 'replica' && this.#role.of === master) return
    if (this.#trace.isKept) this.#trace.note(this.process.name, `follows ${master.process.name} now`)
    this.#leaveSource()
    this.#role = { type: 'replica', of: master, isLinked: false }
    this.#kill()
    this.#connect(master)
  }

  /** After a restart: with the role and the offset that it had. */
  started(): void {
    this.#starts++
    this.#followers.clear()
    this.#leaveSource()
    if (this.#role.type === 'replica') this.#connect(this.#role.of)
  }

  /** After a restart without the line `replicaof`, and with data from some time ago. */
  startedAlone(): void {
    this.#starts++
    this.#followers.clear()
    this.#leaveSource()
    this.#offset >>= 1
    this.wasPromoted = false
    this.#becomeMaster({ history: this.#history, end: this.#offset + 1 })
  }

  #becomeMaster(former: { readonly history: string; readonly end: number }): void {
    this.#role = { type: 'master' }
    this.tenure = this.#network.time.now()
    this.#former = former
    this.#history = `${this.process.name} since ${this.tenure}`
  }

  #kill(): void {
    for (const client of this.#clients) client.cut()
    this.#clients.clear()
  }

  #leaveSource(): void {
    this.#turn++
    this.#source?.leave()
    this.#source = undefined
  }

  #connect(master: DataNode): void {
    const turn = this.#turn
    const role = this.#role
    if (role.type !== 'replica') return
    role.isLinked = false
    const again = () => {
      if (turn === this.#turn)
        this.process.clock.after(RECONNECT_MS, () => turn === this.#turn && this.#connect(master))
    }
    this.#network.dial(this.process, master.process, {
      opened: (link) => {
        if (turn !== this.#turn) {
          link.leave()
          return
        }
        this.#source = link
        // The cluster has been up for long when a schedule begins.
        const syncMs = this.#network.time.now() < START_MS ? 0 : this.#syncMs
        link.toServer(() => master.process.clock.after(syncMs, () => master.#feed(this, link, role)))
      },
      refused: again,
      cut: again,
    })
    // Nothing passes: TCP would try for long, replication gives up and starts again.
    if (!this.#network.passes(this.process, master.process)) again()
  }

  #feed(follower: DataNode, link: Connection, role: Extract<DataRole, { type: 'replica' }>): void {
    if (!link.isOpen) return
    const offset = this.#offset
    this.#followers.set(follower, link)
    link.toClient(() => {
      follower.#offset = offset
      follower.#history = this.#history
      role.isLinked = true
    })
  }
}
