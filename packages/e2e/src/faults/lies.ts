import { setInterval as every } from 'node:timers/promises'
import { sleepOrAbort } from '../base/wait.js'
import type { LocalCluster } from '../clusters/local/cluster.js'
import type { ClientFaultContext, FaultEffect } from './context.js'
import type { FaultOf } from './fault.js'
import type { Distortion, LyingSentinel } from './lying-sentinel.js'

const FLOOD = { everyMs: 10, messages: 100 }

/** The master and a replica change places. */
const anotherMaster = ({ master, replicas }: LocalCluster): Distortion => {
  const ports = [master, replicas[0] ?? master].map(({ port }) => String(port)) as [string, string]
  const places = new RegExp(ports.join('|'), 'g')
  return (said) => said.replace(places, (port) => (port === ports[0] ? ports[1] : ports[0]))
}

/** An epoch that the others will not reach, in as many characters. */
const highEpoch: Distortion = (said) =>
  said.replace(/(-epoch\r\n\$\d+\r\n)(\d+)/g, (_, name, epoch) => name + epoch.replace(/\d/g, '9'))

const flood = async (liar: LyingSentinel, cluster: LocalCluster, signal: AbortSignal): Promise<void> => {
  const { masterName, master, replicas } = cluster
  const [replica = master] = replicas
  const payload = `slave ${replica.host}:${replica.port} ${replica.host} ${replica.port} @ ${masterName} ${master.host} ${master.port}`
  try {
    for await (const _ of every(FLOOD.everyMs, undefined, { signal }))
      liar.publish('+selected-slave', payload, FLOOD.messages)
  } catch {
    // The end of it.
  }
}

/** One sentinel says what is not so, to the client alone. */
export const lie = async (context: ClientFaultContext, { what, forMs }: FaultOf<'lie'>): Promise<FaultEffect> => {
  const { cluster, liar, over } = context
  if (liar === undefined) return { on: [] }
  const end = AbortSignal.any([over, AbortSignal.timeout(forMs)])
  if (what === 'flood') await flood(liar, cluster, end)
  else {
    const another = anotherMaster(cluster)
    liar.lie(what === 'another-master' ? another : (said) => highEpoch(another(said)))
    await sleepOrAbort(forMs, over)
    liar.lie(undefined)
  }
  return { on: ['sentinel-0'] }
}
