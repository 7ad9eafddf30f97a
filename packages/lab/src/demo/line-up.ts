import type { Topology } from '@switchmaster/client'
import { type ClientPlace, type Cluster, ioredis, switchmaster } from '@switchmaster/e2e'
import { Contender } from './contender.js'

/** The clients that go through a fault together, each writing to a list of its own. */
export interface LineUp {
  readonly contenders: readonly Contender[]
  /** What ours sees of the cluster. */
  readonly topology: Topology
}

/** Makes both clients from the same environment and sets their writers to work. */
export const lineUp = (cluster: Cluster, occasion: string, place: ClientPlace | undefined): LineUp => {
  const { env } = place ?? cluster
  const home = `${cluster.master.host}:${cluster.master.port}`
  const key = (name: string): string => `${occasion}:${name}`
  const open = (): LineUp => {
    const ours = switchmaster.open({ env, key: key('switchmaster') })
    const theirs = ioredis.open({ env, key: key('ioredis') })
    return {
      contenders: [
        new Contender('switchmaster', key('switchmaster'), ours, home),
        new Contender('plain ioredis', key('ioredis'), theirs, home),
      ],
      topology: ours.topology,
    }
  }
  return place ? place.run(open) : open()
}
