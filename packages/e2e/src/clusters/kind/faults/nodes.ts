import type { V1Pod } from '@kubernetes/client-node'
import { HarnessError } from '../../../base/errors.js'
import { mergePatch } from '../api.js'
import { type KindContext, recordFaultEvent } from '../context.js'
import { freeze, joinNetwork, leaveNetwork, lookAtMachine, restart, thaw } from '../engine.js'
import { evictPod } from './pods.js'

/** What stays on a node that is drained: what belongs to the node itself. */
const stays = ({ metadata }: V1Pod): boolean =>
  metadata?.annotations?.['kubernetes.io/config.mirror'] !== undefined ||
  metadata?.ownerReferences?.some(({ kind }) => kind === 'DaemonSet') === true

/** The harness loses what runs beside it: the probe, and what it hears. */
const notOurs = (context: KindContext, node: string, what: string): void => {
  if (context.probe.kubernetesNode !== node) return
  throw new HarnessError(
    'OPTIONS_INVALID',
    `${node} cannot be ${what}, because it runs the harness's probe pod. Choose a worker node.`,
  )
}

const setSchedulable = async (context: KindContext, node: string, schedulable: boolean): Promise<void> => {
  const body = { spec: { unschedulable: schedulable ? null : true } }
  await context.namespace.api.core.patchNode({ name: node, body }, mergePatch())
}

/** Closes a node for new pods and evicts those that run there, all at once, each as its budget permits. */
export const drain = async (context: KindContext, node: string): Promise<void> => {
  notOurs(context, node, 'drained')
  const { items } = await context.namespace.api.core.listPodForAllNamespaces({ fieldSelector: `spec.nodeName=${node}` })
  recordFaultEvent(context, 'drain', node)
  context.undo.add(`drain ${node}`, () => setSchedulable(context, node, true))
  await setSchedulable(context, node, false)
  await Promise.all(
    items
      .filter((pod) => !stays(pod))
      .map(({ metadata }) => evictPod(context, metadata?.namespace ?? '', metadata?.name ?? '')),
  )
}

/** Opens it again. */
export const uncordon = async (context: KindContext, node: string): Promise<void> => {
  recordFaultEvent(context, 'uncordon', node)
  await context.undo.undo(`drain ${node}`)
}

/** Freezes a whole node, with all that runs there. */
export const pauseNode = async (context: KindContext, node: string): Promise<void> => {
  notOurs(context, node, 'paused')
  recordFaultEvent(context, 'pause', node)
  context.undo.add(`pause-node ${node}`, () => thaw(node))
  await freeze(node)
}

/** Thaws it. */
export const resumeNode = async (context: KindContext, node: string): Promise<void> => {
  recordFaultEvent(context, 'resume', node)
  await context.undo.undo(`pause-node ${node}`)
}

const addressOf = async (node: string): Promise<string> => {
  const { address } = await lookAtMachine(node)
  if (address === undefined) throw new HarnessError('NODE_STATE', `${node} is already disconnected from the network.`)
  return address
}

/** Restarts a node without a word: all that runs there ends at once, and the kubelet starts its pods again. */
export const restartNode = async (context: KindContext, node: string): Promise<void> => {
  notOurs(context, node, 'restarted')
  const address = await addressOf(node)
  recordFaultEvent(context, 'restart', node)
  await restart(node)
  await joinNetwork(node, address)
}

/** Pulls a node's network cable. */
export const disconnectNode = async (context: KindContext, node: string): Promise<void> => {
  notOurs(context, node, 'disconnected')
  const address = await addressOf(node)
  recordFaultEvent(context, 'isolate', node, 'disconnected from the network')
  context.undo.add(`disconnect ${node}`, () => joinNetwork(node, address))
  await leaveNetwork(node)
}

/** Puts it back: the node has the address that it had. */
export const connectNode = async (context: KindContext, node: string): Promise<void> => {
  recordFaultEvent(context, 'heal', node, 'connected to the network')
  await context.undo.undo(`disconnect ${node}`)
}
