import type { KillSignal } from '../../cluster.js'
import type { KindContext } from '../context.js'
import type { KindNode } from '../node.js'
import { removeDns, restoreDns, silenceDns } from './dns.js'
import { heal, isolate, type PodIsolation, type Pods } from './network.js'
import { connectNode, disconnectNode, drain, pauseNode, restartNode, resumeNode, uncordon } from './nodes.js'
import { type DeleteOptions, deletePods, evict } from './pods.js'
import { killContainer, killServer, pauseServer, resumeServer } from './processes.js'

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
export const faultsOn = (context: KindContext): KubernetesFaults => ({
  deletePods: (nodes, options) =>
    deletePods(context, [...new Set([nodes].flat().map(({ podName }) => podName))], options),
  evict: ({ podName }) => evict(context, podName),
  kill: (node, signal = 'SIGKILL') => killServer(context, node, signal),
  killContainer: (node) => killContainer(context, node),
  pause: (node) => pauseServer(context, node),
  resume: (node) => resumeServer(context, node),
  isolate: (who, options) => isolate(context, who, options),
  heal: () => heal(context),
  drain: (node) => drain(context, node),
  uncordon: (node) => uncordon(context, node),
  pauseNode: (node) => pauseNode(context, node),
  resumeNode: (node) => resumeNode(context, node),
  restartNode: (node) => restartNode(context, node),
  disconnectNode: (node) => disconnectNode(context, node),
  connectNode: (node) => connectNode(context, node),
  removeDns: () => removeDns(context),
  silenceDns: () => silenceDns(context),
  restoreDns: () => restoreDns(context),
  restore: () => context.undo.undoAll(),
})
