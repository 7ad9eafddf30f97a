import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { until } from '../../../../e2e/src/base/wait.js'
import type { ClusterNode } from '../../../../e2e/src/clusters/cluster.js'
import { isDisconnect, Link } from '../../../../e2e/src/clusters/link.js'
import { findRedisServer, isRedis6 } from '../../../../e2e/src/clusters/local/binary.js'
import { parseInfo } from '../../../../e2e/src/clusters/observe.js'
import { BATCH_SIZE, type Settings } from './compare.js'

export type Variant = 'plain' | 'supervisor' | 'pods'

/** How a row's cluster differs from three nodes with the shipped settings. */
export interface Layout {
  readonly nodes?: 2
  readonly config?: Settings
  /** Whether the nodes take seconds to save and to load their data. */
  readonly slowData?: true
  readonly password?: string
  readonly masterName?: string
  readonly downAfterMs?: number
  readonly failoverTimeoutMs?: number
}

/** A plain server restarts within this down-after, also on a busy machine. */
export const TIMERS = { downAfterMs: 5000, failoverTimeoutMs: 10_000 }

/** This exceeds the scripts' longest wait and the failover that follows it. */
export const TIMEOUT_MS = 100_000

export const REPLY_TIMEOUT_MS = 20_000

export const IS_REDIS_6 = isRedis6(findRedisServer(undefined, process.env))

const keysOf = (batch: string): string[] => Array.from({ length: BATCH_SIZE }, (_, index) => `${batch}:${index}`)

const fieldOf = (reply: unknown, name: string): string | undefined => {
  const fields = reply as string[]
  return fields[fields.indexOf(name) + 1]
}

/** A cluster as its operator sees it. Subclasses run the servers on hosts or as pods. */
export abstract class Deployment<Node extends ClusterNode = ClusterNode> implements AsyncDisposable {
  abstract readonly variant: Variant
  abstract readonly nodes: readonly Node[]
  abstract readonly sentinels: readonly Node[]
  /** Nodes that the row does not expect back. */
  readonly lost = new Set<Node>()
  readonly masterName: string
  password: string | undefined
  /** When the whole cluster last began to start. */
  startedAt = 0
  #isClosed = false
  readonly #hasSlowData: boolean
  readonly #links = new Map<string, Link>()
  readonly #cleanups: (() => Promise<unknown>)[] = []

  constructor({ masterName = 'mymaster', password, slowData }: Layout) {
    this.#hasSlowData = slowData === true
    this.masterName = masterName
    this.password = password
  }

  abstract dataOf(node: Node): string
  /** The file in which an operator changes this node's settings. */
  abstract confOf(node: Node): string
  /** Resolves when the servers listen, and rejects if one exits first. */
  abstract start(...servers: Node[]): Promise<void>
  abstract stop(...servers: Node[]): Promise<void>
  /** Stops the whole cluster cleanly, without a failover. */
  abstract stopAll(): Promise<void>
  /** Kills servers together with their scripts. */
  abstract powerOff(...servers: Node[]): Promise<void>
  /** Kills only the server's process. */
  abstract crash(node: Node): Promise<void>

  get servers(): Node[] {
    return [...this.sentinels, ...this.nodes]
  }

  get survivors(): Node[] {
    return this.nodes.filter((node) => !this.lost.has(node))
  }

  startAll(): Promise<void> {
    this.startedAt = performance.now()
    return this.start(...this.sentinels, ...this.survivors)
  }

  /** Restarts a node that cannot run whenever it exits, as a service manager does. */
  restartInLoop(node: Node): void {
    this.lost.add(node)
    void (async () => {
      while (!this.#isClosed) {
        if (node.state === 'stopped') await this.start(node).catch(() => {})
        await sleep(1000)
      }
    })()
  }

  /** Sends commands in one pipeline, and returns the last reply. */
  async send(server: Node, commands: (string | number)[][]): Promise<unknown> {
    const link = this.#linkTo(server, REPLY_TIMEOUT_MS)
    return (await Promise.all(commands.map(([name, ...args]) => link.ask(String(name), ...args)))).at(-1)
  }

  /** Sends an idempotent command. It is sent again after a disconnect, because a failover closes all clients. */
  ask(server: Node, ...command: (string | number)[]): Promise<unknown> {
    return this.send(server, [command]).catch((error) => {
      if (!isDisconnect(error)) throw error
      return this.send(server, [command])
    })
  }

  async info(node: Node): Promise<Record<string, string>> {
    return Object.fromEntries(parseInfo(String(await this.ask(node, 'INFO'))))
  }

  async until(what: string, holds: () => boolean | Promise<boolean>, timeoutMs = TIMEOUT_MS): Promise<void> {
    await until(async () => (await holds()) || undefined, { what, timeoutMs, everyMs: 250 })
  }

  /** The master that the first running sentinel reports. */
  async master(): Promise<Node> {
    const sentinel = this.sentinels.find(({ state }) => state === 'running')
    if (!sentinel) throw new Error('No sentinel is running.')
    const [, port] = (await this.ask(sentinel, 'SENTINEL', 'GET-MASTER-ADDR-BY-NAME', this.masterName)) as string[]
    const master = this.nodes.find((node) => String(node.port) === port)
    if (!master) throw new Error(`The master at port ${port} is not a node of this cluster.`)
    return master
  }

  /** Waits until the sentinels agree on a master, all nodes have its data, and all but `rewriting` have a complete AOF. */
  settle(rewriting?: Node): Promise<Node> {
    const check = async (): Promise<Node> => {
      const master = await this.master()
      for (const sentinel of this.sentinels) {
        const view = await this.ask(sentinel, 'SENTINEL', 'MASTER', this.masterName)
        const seen = `${fieldOf(view, 'port')} ${fieldOf(view, 'flags')}`
        if (seen !== `${master.port} master`) throw new Error(`${sentinel.name} reports ${seen}.`)
      }
      await this.tryWrite(master)
      const { master_replid: history, master_repl_offset: offset } = await this.info(master)
      for (const node of this.survivors) {
        const info = await this.info(node)
        const isLinked = node === master || info.master_link_status === 'up'
        if (!isLinked || info.master_replid !== history || Number(info.master_repl_offset) < Number(offset))
          throw new Error(`${node.name} is not in sync with ${master.name}.`)
        // The supervisor's start ends with this step, a moment after the sync.
        if (existsSync(join(this.dataOf(node), '.switchmaster/unsynced')))
          throw new Error(`${node.name} still has its temporary priority.`)
        if (node !== rewriting && (info.aof_rewrite_in_progress !== '0' || info.aof_rewrite_scheduled !== '0'))
          throw new Error(`${node.name} is rewriting its AOF.`)
      }
      return master
    }
    return until(check, { what: 'the cluster to settle', timeoutMs: TIMEOUT_MS, everyMs: 250 })
  }

  /** Waits until every sentinel knows the other sentinels, and lists this replica with this priority. */
  async untilListed(replica: Node, priority: number): Promise<void> {
    for (const sentinel of this.sentinels)
      await this.until(`${sentinel.name} to list ${replica.name} with priority ${priority}`, async () => {
        const others = (await this.ask(sentinel, 'SENTINEL', 'SENTINELS', this.masterName)) as unknown[]
        const replicas = (await this.ask(sentinel, 'SENTINEL', 'REPLICAS', this.masterName)) as unknown[]
        const seen = replicas.map((one) =>
          ['port', 'flags', 'slave-priority', 'runid'].map((name) => fieldOf(one, name)).join(),
        )
        const wanted = [replica.port, 'slave', priority, (await this.info(replica)).run_id].join()
        return others.length === this.sentinels.length - 1 && seen.includes(wanted)
      })
  }

  /** Deleting a missing key is refused like any write, but changes no file and no offset. */
  async tryWrite(node: Node): Promise<void> {
    await this.#linkTo(node, 2000).ask('DEL', 'missing')
  }

  /** Writes a batch without waiting for the replicas. */
  async writeTo(master: Node, batch: string): Promise<void> {
    await this.ask(master, 'MSET', ...keysOf(batch).flatMap((key) => [key, key]))
  }

  async write(batch: string): Promise<void> {
    await this.writeTo(await this.settle(), batch)
    await this.settle()
  }

  async delete(batch: string): Promise<void> {
    await this.ask(await this.settle(), 'DEL', ...keysOf(batch))
    await this.settle()
  }

  disconnect(): void {
    for (const link of this.#links.values()) link.drop()
  }

  onClose(cleanup: () => Promise<unknown>): void {
    this.#cleanups.unshift(cleanup)
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#isClosed = true
    this.disconnect()
    for (const cleanup of this.#cleanups.splice(0)) await cleanup()
  }

  /** Each timeout has its own connection, so a paused {@link tryWrite} delays no other command. */
  #linkTo({ name, kind, host, port }: Node, timeoutMs: number): Link {
    const password = kind === 'redis' ? this.password : undefined
    const key = [name, password, timeoutMs].join()
    const closesWhenIdle = this.#hasSlowData && kind === 'redis'
    const link = this.#links.get(key) ?? new Link({ host, port, password, timeoutMs }, { closesWhenIdle })
    this.#links.set(key, link)
    return link
  }
}
