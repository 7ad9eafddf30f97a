import type { Topology } from '@switchmaster/client'
import { type ClientPlace, type Cluster, ioredis, switchmaster } from '@switchmaster/e2e'
import { switchmasterWith } from '@switchmaster/e2e/internal'
import { Contender, type Label } from './contender.js'
import type { Bounds } from './reports.js'

const durable = switchmasterWith('switchmaster-durable', { durable: true })

/** The clients that go through a fault together, each writing to a list of its own. */
export interface LineUp {
  readonly contenders: readonly Contender[]
  /** What ours sees of the cluster. */
  readonly topology: Topology
}

/** Makes the clients from the same environment, and starts their writers. */
export const lineUp = (
  cluster: Cluster,
  occasion: string,
  place: ClientPlace | undefined,
  onLoss: (label: Label, report: Bounds) => void,
): LineUp => {
  const { env } = place ?? cluster
  const home = `${cluster.master.host}:${cluster.master.port}`
  const openOurs = (label: Label, adapter: typeof switchmaster) => {
    const key = `${occasion}:${label}`
    const client = adapter.open({ env, key })
    client.watchLoss((report) => onLoss(label, report))
    return { contender: new Contender(label, key, client, home), topology: client.topology }
  }
  const open = (): LineUp => {
    const { contender, topology } = openOurs('switchmaster', switchmaster)
    const key = `${occasion}:ioredis`
    return {
      contenders: [
        openOurs('durable: true', durable).contender,
        contender,
        new Contender('ioredis', key, ioredis.open({ env, key }), home),
      ],
      topology,
    }
  }
  return place ? place.run(open) : open()
}
