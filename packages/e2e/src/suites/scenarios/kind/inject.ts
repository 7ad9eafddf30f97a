import { setTimeout as sleep } from 'node:timers/promises'
import { HarnessError } from '../../../base/errors.js'
import { isPromotion } from '../../../clusters/events.js'
import type { KindCluster } from '../../../clusters/kind/cluster.js'
import type { Pod } from '../../../clusters/kind/context.js'
import { machineOf } from '../../../clusters/kind/machines.js'
import type { KindNode } from '../../../clusters/kind/node.js'
import { majorityOf } from '../../../clusters/master.js'
import type { FaultEffect } from '../../../faults/context.js'
import type { KindFault, KindTarget } from './fault.js'

/** What faults on Kubernetes act upon. */
export interface KindFaultContext {
  readonly cluster: KindCluster
  /** The pod that the client runs in. */
  readonly client: Pod
  /** Milliseconds within which the sentinels have to find another master. */
  readonly promotedWithinMs: number
  readonly signal: AbortSignal
}

const targetOf = (cluster: KindCluster, target: KindTarget): KindNode => {
  const { master, replicas, sentinels } = cluster
  const elsewhere = sentinels.filter(({ podName }) => podName !== master.podName)
  const beside = elsewhere.find(({ kubernetesNode }) => kubernetesNode === master.kubernetesNode)
  const found = {
    master,
    replica: replicas[0],
    sentinel: elsewhere[0],
    neighbour: beside ?? elsewhere[0],
  }[target]
  if (found) return found
  throw new HarnessError('NODE_STATE', `The cluster has no ${target} to inject the fault into.`)
}

const on = (...nodes: readonly KindNode[]): FaultEffect => ({ on: nodes.map(({ name }) => name) })

/** Breaks something until there is another master, or for as long as that may take. */
const untilPromoted = async (
  { cluster, promotedWithinMs, signal }: KindFaultContext,
  breaking: () => Promise<void>,
  mending: () => Promise<void>,
): Promise<void> => {
  const since = performance.now()
  await breaking()
  // A cluster that finds no other one is what the run is to show.
  await cluster.events.waitFor(isPromotion, { since, timeoutMs: promotedWithinMs, signal }).catch(() => {})
  await mending()
}

const sentinelsApart = (cluster: KindCluster): readonly KindNode[] => {
  const withData = new Set(cluster.nodes.map(({ podName }) => podName))
  if (!cluster.sentinels.some(({ podName }) => withData.has(podName))) return cluster.sentinels
  throw new HarnessError(
    'NODE_STATE',
    'The sentinels share pods with the data nodes, so this scenario cannot isolate the sentinels alone.',
  )
}

/** Injects a fault and resolves once it has happened, or is over where it ends by itself. */
export const injectKindFault = async (context: KindFaultContext, fault: KindFault): Promise<FaultEffect> => {
  const { cluster, client, signal } = context
  const { faults, master } = cluster
  switch (fault.kind) {
    case 'failover':
      await cluster.failover({ signal })
      return on(master)
    case 'kill': {
      const target = targetOf(cluster, fault.target)
      await faults.kill(target)
      return on(target)
    }
    case 'freeze':
      await untilPromoted(
        context,
        () => faults.pause(master),
        () => faults.resume(master),
      )
      return on(master)
    case 'stall': {
      const target = targetOf(cluster, fault.target)
      await faults.pause(target)
      await sleep(fault.forMs, undefined, { signal })
      await faults.resume(target)
      return on(target)
    }
    case 'delete': {
      const all = [...cluster.nodes, ...cluster.sentinels]
      const targets = fault.targets === 'all' ? all : fault.targets.map((target) => targetOf(cluster, target))
      await faults.deletePods(targets, fault.how === 'by force' ? { graceSeconds: 0 } : {})
      return on(...targets)
    }
    case 'drain':
      await faults.drain(machineOf(master))
      return on(master)
    case 'lose-node': {
      const machine = machineOf(master)
      const isFrozen = fault.how === 'frozen'
      await untilPromoted(
        context,
        () => (isFrozen ? faults.pauseNode(machine) : faults.disconnectNode(machine)),
        () => (isFrozen ? faults.resumeNode(machine) : faults.connectNode(machine)),
      )
      return on(master)
    }
    case 'restart-node':
      await faults.restartNode(machineOf(master))
      return on(master)
    case 'restart':
      await cluster.rollingRestart(fault.what)
      return on(...(fault.what === 'redis' ? cluster.nodes : cluster.sentinels))
    case 'scale':
      await cluster.scale('redis', cluster.nodes.length + fault.by)
      if (fault.by > 0) await cluster.waitHealthy({ signal })
      return on(...cluster.nodes)
    case 'deny-sentinels':
      await faults.isolate(client, { from: sentinelsApart(cluster) })
      return { on: ['client'] }
    case 'cut-off-quorum': {
      // A majority of them, and none that shares its pod with the master.
      const count = majorityOf(cluster.sentinels.length)
      const others = cluster.sentinels.filter(({ podName }) => podName !== master.podName).slice(0, count)
      await Promise.all(others.map((sentinel) => faults.isolate(sentinel)))
      return on(...others)
    }
    case 'restore-quorum':
      await sleep(fault.afterMs, undefined, { signal })
      await faults.heal()
      return on(...cluster.sentinels)
    case 'take-names':
      await faults.removeDns()
      return { on: ['coredns'] }
    default:
      return fault satisfies never
  }
}
