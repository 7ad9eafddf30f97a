import type { KillSignal } from '../../cluster/cluster.js'
import { removeDns, restoreDns, silenceDns } from './faults/dns.js'
import { heal, isolate, type PodIsolation, type Pods } from './faults/network.js'
import { connectNode, disconnectNode, drain, pauseNode, restartNode, resumeNode, uncordon } from './faults/nodes.js'
import { type DeleteOptions, deletePods, evict } from './faults/pods.js'
import { killContainer, killServer, pauseServer, resumeServer } from './faults/processes.js'
import type { Ground } from './ground.js'
import type { KindNode } from './node.js'

/** The faults that can be injected on Kubernetes. Closing the cluster reverts any that remain. */
export interface KubernetesFaults {
  /** Deletes pods simultaneously and waits for the deletion. Their controllers recreate them. */
  deletePods(nodes: KindNode | readonly KindNode[], options?: DeleteOptions): Promise<void>
  /** Evicts a pod through the API, as soon as its disruption budget permits. */
  evict(node: KindNode): Promise<void>
  /** Signals a server's process and waits for it to exit. The kubelet restarts the container. */
  kill(node: KindNode, signal?: KillSignal): Promise<void>
  /** Kills every process of a server's container, including its start script. The kubelet restarts the container. */
  killContainer(node: KindNode): Promise<void>
  /** Freezes a server's process with SIGSTOP. */
  pause(node: KindNode): Promise<void>
  resume(node: KindNode): Promise<void>
  /** Partitions pods with iptables rules in their network namespaces. The harness can still reach them. */
  isolate(who: Pods, options?: PodIsolation): Promise<void>
  /** Removes all partitions. */
  heal(): Promise<void>
  /** Cordons a Kubernetes node, evicts its pods and waits for their deletion. */
  drain(kubernetesNode: string): Promise<void>
  uncordon(kubernetesNode: string): Promise<void>
  /** Freezes a whole node with `docker pause`. */
  pauseNode(kubernetesNode: string): Promise<void>
  resumeNode(kubernetesNode: string): Promise<void>
  /** Simulates a power loss with an immediate `docker restart`. The node's pods restart. */
  restartNode(kubernetesNode: string): Promise<void>
  /** Disconnects a node with `docker network disconnect`. */
  disconnectNode(kubernetesNode: string): Promise<void>
  connectNode(kubernetesNode: string): Promise<void>
  /** Scales CoreDNS to 0, so that lookups fail immediately. */
  removeDns(): Promise<void>
  /** Drops queries to CoreDNS, so that lookups time out. */
  silenceDns(): Promise<void>
  restoreDns(): Promise<void>
  /** Reverts all remaining faults. {@link KindCluster.close} also calls it. */
  restore(): Promise<void>
}

/** The faults for one cluster. */
export const faultsOn = (ground: Ground): KubernetesFaults => ({
  deletePods: (nodes, options) =>
    deletePods(ground, [...new Set([nodes].flat().map(({ podName }) => podName))], options),
  evict: ({ podName }) => evict(ground, podName),
  kill: (node, signal = 'SIGKILL') => killServer(ground, node, signal),
  killContainer: (node) => killContainer(ground, node),
  pause: (node) => pauseServer(ground, node),
  resume: (node) => resumeServer(ground, node),
  isolate: (who, options) => isolate(ground, who, options),
  heal: () => heal(ground),
  drain: (node) => drain(ground, node),
  uncordon: (node) => uncordon(ground, node),
  pauseNode: (node) => pauseNode(ground, node),
  resumeNode: (node) => resumeNode(ground, node),
  restartNode: (node) => restartNode(ground, node),
  disconnectNode: (node) => disconnectNode(ground, node),
  connectNode: (node) => connectNode(ground, node),
  removeDns: () => removeDns(ground),
  silenceDns: () => silenceDns(ground),
  restoreDns: () => restoreDns(ground),
  restore: () => ground.undo.undoAll(),
})
