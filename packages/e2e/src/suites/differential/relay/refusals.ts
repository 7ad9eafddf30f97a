import { setTimeout as sleep } from 'node:timers/promises'
import type { Random } from '../../../base/random.js'
import { Link } from '../../../clusters/link.js'
import type { LocalCluster } from '../../../clusters/local/cluster.js'
import { DIRECT_HOST, HOST } from '../../../clusters/simulated/network/network.js'

import { DEFINED_READ } from '../actions/tagged.js'

/** Begins a fault of the servers, and returns the function that ends it. */
type Begin = (cluster: LocalCluster) => Promise<() => unknown>

/** Only a sleep takes virtual time, and the server reads its sockets once in 100,000 instructions. */
const BUSY_SCRIPT = "while true do redis.call('debug', 'sleep', 0.002) for _ = 1, 100000 do end end"

const setting =
  (name: string, value: number): Begin =>
  async (cluster) => {
    await cluster.command(cluster.master, 'CONFIG', 'SET', name, value)
    return () => cluster.command(cluster.master, 'CONFIG', 'SET', name, 0)
  }

const FAULTS = {
  NOREPLICAS: setting('min-replicas-to-write', 9),
  OOM: setting('maxmemory', 1),
  async READONLY(cluster) {
    await cluster.command(cluster.master, 'REPLICAOF', HOST, 0)
    return () => cluster.command(cluster.master, 'REPLICAOF', 'NO', 'ONE')
  },
  async BUSY(cluster) {
    const link = new Link({ host: DIRECT_HOST, port: cluster.master.port })
    await link.ask('DEBUG', 'SET-DISABLE-DENY-SCRIPTS', 1)
    const killed = link.ask('EVAL', BUSY_SCRIPT, 0).catch(async () => {
      await link.ask('DEBUG', 'SET-DISABLE-DENY-SCRIPTS', 0)
      link.drop()
    })
    await sleep(2)
    return () => Promise.all([cluster.command(cluster.master, 'SCRIPT', 'KILL'), killed])
  },
  // After NOSCRIPT, ioredis would issue a defined read again, behind later commands or inside a later transaction.
  async NOSCRIPT(cluster) {
    const ask = cluster.command.bind(cluster, cluster.master)
    await Promise.all([ask('SCRIPT', 'FLUSH'), ask('SCRIPT', 'LOAD', DEFINED_READ)])
    return () => {}
  },
  lag: (cluster) => cluster.isolate(cluster.replicas, { from: cluster.master }),
} satisfies Record<string, Begin>

type FaultName = keyof typeof FAULTS

/** Makes the master refuse commands, or its replica lag, one fault at a time. Each begins and ends between two commands. */
export class Refusals {
  readonly #cluster: LocalCluster
  readonly #random: Random
  /** The probability that a fault begins before a command. */
  #chance: number
  #names: readonly FaultName[] = [...(Object.keys(FAULTS) as FaultName[]), 'NOREPLICAS', 'NOREPLICAS', 'lag']
  #active: { readonly end: () => unknown; readonly timer: NodeJS.Timeout; commandsLeft: number } | undefined
  #changed = Promise.resolve()

  constructor(cluster: LocalCluster, random: Random, chance: number) {
    this.#cluster = cluster
    this.#random = random
    this.#chance = chance
  }

  /** If a fault begins or ends before the next command, this resolves when it has. */
  beforeCommand(command: string | undefined, isReplyLost: boolean): Promise<void> | undefined {
    const active = this.#active
    // A transaction can overtake the commands that were refused just before it.
    if (active && (--active.commandsLeft === 0 || (command === 'multi' && this.#random.chance(0.5))))
      return this.#change()
    // The hardest faults are those that the client never hears of.
    const weight = active ? 1 / 3 : isReplyLost ? 10 : 1
    if (!this.#random.chance(this.#chance * weight)) return undefined
    const name = this.#random.pick(this.#names)
    // The replica now reconnects. Either fault could force a full resync, whose writes MONITOR does not show.
    if (name === 'READONLY') this.#names = this.#names.filter((other) => other !== name && other !== 'BUSY')
    return this.#change(name)
  }

  stop(): Promise<void> {
    this.#chance = 0
    return this.#change()
  }

  #change(next?: FaultName): Promise<void> {
    const [cluster, random] = [this.#cluster, this.#random]
    this.#changed = this.#changed.then(async () => {
      const ending = this.#active
      this.#active = undefined
      clearTimeout(ending?.timer)
      // The master has then read the earlier commands. A busy one replies with an error.
      await cluster.command(cluster.master, 'PING').catch(() => {})
      await ending?.end()
      if (next === undefined) return
      const end = await FAULTS[next](cluster)
      const timer = setTimeout(() => this.#change(), random.pick([5, 50, 250]))
      this.#active = { end, timer, commandsLeft: random.chance(0.5) ? random.between(1, 4) : Number.POSITIVE_INFINITY }
    })
    return this.#changed
  }
}
