import { setTimeout as sleep } from 'node:timers/promises'
import type { Random } from '../../../base/random.js'
import { Link } from '../../../clusters/link.js'
import type { LocalCluster } from '../../../clusters/local/cluster.js'
import { DIRECT_HOST, HOST } from '../../../clusters/simulated/network/network.js'
import { DEFINED } from './forms.js'

type Undo = () => unknown

export const SERVER_CONFIG = { 'enable-debug-command': 'yes', 'busy-reply-threshold': '1' } as const

/** Only a sleep takes virtual time, and the server reads its sockets once in 100,000 instructions. */
const BUSY_SCRIPT = "while true do redis.call('debug', 'sleep', 0.002) for _ = 1, 100000 do end end"

const setting =
  (name: string, value: number) =>
  async (cluster: LocalCluster): Promise<Undo> => {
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
  async NOSCRIPT(cluster) {
    await flushScripts(cluster)
    return () => {}
  },
  lag: (cluster) => cluster.isolate(cluster.replicas, { from: cluster.master }),
} satisfies Record<string, (cluster: LocalCluster) => Promise<Undo>>

type FaultName = keyof typeof FAULTS

/** After NOSCRIPT, ioredis would issue a defined read again, behind later commands or inside a later transaction. */
export const flushScripts = (cluster: LocalCluster): Promise<unknown> =>
  Promise.all([
    cluster.command(cluster.master, 'SCRIPT', 'FLUSH'),
    cluster.command(cluster.master, 'SCRIPT', 'LOAD', DEFINED.definedRead),
  ])

/** The faults of the servers during one program, one at a time. Each begins between two commands, and can end between two. */
export class Faults {
  /** The probability that one begins before a command. */
  chance = 0
  readonly #cluster: LocalCluster
  readonly #random: Random
  readonly #note: (event: string) => void
  #names: readonly FaultName[] = [...(Object.keys(FAULTS) as FaultName[]), 'NOREPLICAS', 'NOREPLICAS', 'lag']
  #active: { readonly undo: Undo; readonly timer: NodeJS.Timeout; commandsLeft: number } | undefined
  #changed = Promise.resolve()

  constructor(cluster: LocalCluster, random: Random, note: (event: string) => void) {
    this.#cluster = cluster
    this.#random = random
    this.#note = note
  }

  /** If a fault begins or ends before the next command, this resolves when it has. */
  beforeCommand(command: string | undefined, isReplyLost: boolean): Promise<void> | undefined {
    const active = this.#active
    // A transaction can overtake the commands that were refused just before it.
    if (active && (--active.commandsLeft === 0 || (command === 'multi' && this.#random.chance(0.5))))
      return this.#change()
    // The hardest faults are those that the client never hears of.
    const weight = active ? 1 / 3 : isReplyLost ? 10 : 1
    if (!this.#random.chance(this.chance * weight)) return undefined
    const name = this.#random.pick(this.#names)
    // The replica now reconnects. Either fault could force a full resync, whose writes MONITOR does not show.
    if (name === 'READONLY') this.#names = this.#names.filter((other) => other !== name && other !== 'BUSY')
    return this.#change(name)
  }

  stop(): Promise<void> {
    this.chance = 0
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
      await ending?.undo()
      if (ending) this.#note('the fault has ended')
      if (next === undefined) return
      const undo = await FAULTS[next](cluster)
      const timer = setTimeout(() => this.#change(), random.pick([5, 50, 250]))
      this.#active = { undo, timer, commandsLeft: random.chance(0.5) ? random.between(1, 4) : Number.POSITIVE_INFINITY }
      this.#note(next)
    })
    return this.#changed
  }
}
