import type { KubernetesObject, V1StatefulSet } from '@kubernetes/client-node'
import { HarnessError } from '../../base/errors.js'
import type { NodeKind } from '../cluster.js'

/** Where manifests have the servers of a kind: a container in each pod of a StatefulSet. */
export interface Layout {
  readonly set: string
  /** The headless Service by which each pod has a name of its own. */
  readonly domain: string | undefined
  readonly container: string
  readonly count: number
}

const PORTS: Readonly<Record<NodeKind, number>> = { redis: 6379, sentinel: 26379 }

/** Finds them by the port that their container declares, whoever wrote the manifests. */
export const layoutOf = (objects: readonly KubernetesObject[], kind: NodeKind): Layout => {
  const port = PORTS[kind]
  for (const { metadata, spec } of objects.filter((object) => object.kind === 'StatefulSet') as V1StatefulSet[]) {
    const container = spec?.template.spec?.containers.find(({ ports = [] }) =>
      ports.some(({ containerPort }) => containerPort === port),
    )
    if (container === undefined) continue
    return {
      set: metadata?.name ?? '',
      domain: spec?.serviceName || undefined,
      container: container.name,
      count: spec?.replicas ?? 1,
    }
  }
  throw new HarnessError(
    'OPTIONS_INVALID',
    `The manifests have no ${kind === 'redis' ? 'Redis server' : 'sentinel'}: no StatefulSet has a container that declares the port ${port}.`,
  )
}
