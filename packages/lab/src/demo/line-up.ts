import type { Topology } from '@switchmaster/client'
import { type ClientPlace, type Cluster, ioredis, switchmaster } from '@switchmaster/e2e'
import { Contender, type Label } from './contender.js'
import type { Bounds } from './reports.js'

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
  const open = (): LineUp => {
    const [ourKey, key] = [`${occasion}:switchmaster`, `${occasion}:ioredis`]
    const ours = switchmaster.open({ env, key: ourKey })
    ours.watchLoss((report) => onLoss('switchmaster', report))
    return {
      contenders: [
        new Contender('switchmaster', ourKey, ours, home),
        new Contender('ioredis', key, ioredis.open({ env, key }), home),
      ],
      topology: ours.topology,
    }
  }
  return place ? place.run(open) : open()
}
