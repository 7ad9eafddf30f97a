import { createHash } from 'node:crypto'
import type { V1PersistentVolumeClaim, V1Pod, V1StatefulSet, V1TopologySpreadConstraint } from '@kubernetes/client-node'
import { NAME, SWITCHMASTER } from '../options/own-labels.js'
import type { ManifestObject } from '../render/objects.js'
import { type Connection, request } from './connection.js'
import { liveSet } from './live-set.js'
import { REFUSALS } from './refusals.js'

type RenderedSet = Extract<ManifestObject, { kind: 'StatefulSet' }>

const TEMPLATE_HASH = 'switchmaster.dev/template-hash'
/** The node for which a volume was provisioned. It still tells where a pod was when the pod is gone. */
const SELECTED_NODE = 'volume.kubernetes.io/selected-node'

interface Live {
  readonly set: V1StatefulSet | undefined
  readonly pods: readonly V1Pod[]
  readonly claims: readonly V1PersistentVolumeClaim[]
}

/** Objects to apply, and what the user should know about them. */
export interface Fitted {
  readonly objects: readonly ManifestObject[]
  readonly warnings: readonly string[]
}

const nodeSpreadOf = (set: Pick<V1StatefulSet, 'spec'> | undefined): V1TopologySpreadConstraint | undefined =>
  set?.spec?.template.spec?.topologySpreadConstraints?.find(
    ({ topologyKey, whenUnsatisfiable }) =>
      topologyKey === 'kubernetes.io/hostname' && whenUnsatisfiable === 'DoNotSchedule',
  )

/** The pods of a StatefulSet that have a volume already, each with its node. */
const placementsOf = ({ metadata, spec }: RenderedSet, { pods, claims }: Live) =>
  Array.from({ length: spec?.volumeClaimTemplates?.length ? (spec.replicas ?? 1) : 0 }).flatMap((_, index) => {
    const pod = `${metadata.name}-${index}`
    const claim = claims.find((one) => one.metadata?.name === `data-${pod}`)
    const running = pods.find((one) => one.metadata?.name === pod)?.spec?.nodeName
    return claim
      ? [{ pod, isScheduled: Boolean(running), node: running || claim.metadata?.annotations?.[SELECTED_NODE] }]
      : []
  })

/**
 * The scheduler lets a pod return to a node only if that node then has at most `maxSkew` more pods than the emptiest one. So
 * `maxSkew` becomes the largest number of volumes on one node. Whether a volume can move shows only in its PersistentVolume, which
 * needs rights beyond the namespace, so every volume counts as tied.
 *
 * A new `maxSkew` restarts the pods. It therefore changes only together with the rest of their template, or while a pod has no node.
 */
const fitSkew = (rendered: RenderedSet, live: Live): Fitted => {
  const set = structuredClone(rendered)
  const spread = nodeSpreadOf(set)
  if (spread === undefined) return { objects: [rendered], warnings: [] }
  const hash = createHash('sha256').update(JSON.stringify(set.spec?.template)).digest('hex').slice(0, 16)
  const placements = placementsOf(set, live)
  const [fullest = []] = placements
    .map(({ node }) => placements.filter((other) => node && other.node === node).map(({ pod }) => pod))
    .sort((a, b) => b.length - a.length)
  const isUndisturbed =
    live.set?.metadata?.annotations?.[TEMPLATE_HASH] === hash && placements.every(({ isScheduled }) => isScheduled)
  const skew = (isUndisturbed && nodeSpreadOf(live.set)?.maxSkew) || Math.max(spread.maxSkew, fullest.length)
  const warnings = skew > spread.maxSkew && fullest.length > 1 ? [REFUSALS.podsShareNode(fullest.join(', '))] : []
  spread.maxSkew = skew
  const metadata = { ...set.metadata, annotations: { ...set.metadata.annotations, [TEMPLATE_HASH]: hash } }
  return { objects: [{ ...set, metadata }], warnings }
}

/** Returns the objects with spread constraints that leave no existing pod Pending. The chart does the same in _scheduling.tpl. */
export const fitSkews = async (
  connection: Connection,
  namespace: string,
  objects: readonly ManifestObject[],
  signal: AbortSignal,
): Promise<Fitted> => {
  const listPods = () => connection.core.listNamespacedPod({ namespace, labelSelector: `${NAME}=${SWITCHMASTER}` })
  const listClaims = () => connection.core.listNamespacedPersistentVolumeClaim({ namespace })
  const { items: pods } = await request(connection, `the list of pods in ${namespace}`, listPods, signal)
  const { items: claims } = await request(connection, `the list of volumes in ${namespace}`, listClaims, signal)
  const fitted: Fitted[] = []
  for (const object of objects)
    if (object.kind === 'StatefulSet') {
      const set = await liveSet(connection, namespace, object.metadata.name, signal)
      fitted.push(fitSkew(object, { set, pods, claims }))
    } else fitted.push({ objects: [object], warnings: [] })
  return { objects: fitted.flatMap((one) => one.objects), warnings: fitted.flatMap((one) => one.warnings) }
}
