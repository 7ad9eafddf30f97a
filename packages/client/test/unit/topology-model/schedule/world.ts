import type { World as Surroundings } from '../../../../src/topology/surroundings.js'
import { Client } from '../client/client.js'
import { DataNode } from '../cluster/data-node.js'
import { Sentinel } from '../cluster/sentinel.js'
import { Judge } from '../judge/judge.js'
import { Violations } from '../judge/violations.js'
import { Network } from '../world/network.js'
import { Process } from '../world/process.js'
import { Random } from '../world/random.js'
import { Trace } from '../world/trace.js'
import { VirtualTime } from '../world/virtual-time.js'
import { draw, type Plan } from './plan.js'

/** Three sentinels, three data nodes and two clients. */
export class World {
  readonly time = new VirtualTime()
  readonly random: Random
  readonly plan: Plan
  readonly trace: Trace
  readonly network: Network
  readonly nodes: readonly DataNode[]
  readonly sentinels: readonly Sentinel[]
  readonly clients: readonly Client[]
  readonly violations = new Violations()
  /** Whether a client has had something to do in this step, and promises may have to settle. */
  isClientsTurn = false

  constructor(seed: number, observe: Surroundings['observe'], isTraced: boolean) {
    const { time } = this
    const random = new Random(seed)
    const plan = draw(random)
    const trace = new Trace(() => time.now(), isTraced)
    if (isTraced) trace.note('-', JSON.stringify(plan))
    const network = new Network(time, random, plan.latency)
    this.random = random
    this.plan = plan
    this.trace = trace
    this.network = network
    this.nodes = ['n1', 'n2', 'n3'].map(
      (name) => new DataNode(new Process(name, time), 6379, network, trace, plan.syncMs),
    )
    const [first, ...others] = this.nodes as [DataNode, ...DataNode[]]
    const surroundings = { network, random, trace, settings: plan.sentinel }
    this.sentinels = ['s1', 's2', 's3'].map(
      (name) => new Sentinel(new Process(name, time), this.nodes, first, surroundings),
    )
    for (const node of others) node.follow(first)
    for (const sentinel of this.sentinels) sentinel.meet(this.sentinels)
    for (const sentinel of this.sentinels) sentinel.start()
    const { downAfterMs } = plan.sentinel
    const around = { network, random, trace, observe, sentinels: this.sentinels, nodes: this.nodes }
    this.clients = plan.clients.map(
      (failover, index) =>
        new Client(
          new Process('ab'.charAt(index), time, () => {
            this.isClientsTurn = true
          }),
          { failover, downAfterMs, hasFaults: plan.kind === 'faults' },
          around,
          (client) => new Judge(client, this.violations, trace),
        ),
    )
    for (const client of this.clients) {
      void client.connection.connect()
      this.#sample(client)
    }
  }

  get faultsAreOver(): boolean {
    return this.time.now() >= this.plan.faultsEndAt
  }

  /** Samples a client again and again, less often once nothing goes wrong any more. Its master's offset grows meanwhile. */
  #sample(client: Client): void {
    void client.sample()
    client.nodeAt(client.watch.master)?.advance()
    const pause = this.plan.sampleEveryMs * this.random.between(0.5, 1.5) * (this.faultsAreOver ? 6 : 1)
    client.process.clock.after(pause, () => this.#sample(client))
  }
}
