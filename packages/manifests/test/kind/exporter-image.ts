import type { KubernetesObject } from '@kubernetes/client-node'
import { render } from '@switchmaster/manifests'
import { inject } from 'vitest'
import { onNode } from '../../../e2e/src/clusters/kind/kubernetes-node.js'

const REPOSITORY = 'oliver006/redis_exporter'

/** The tag of the exporter that the nodes hold, if they have one and not the shipped one. Such nodes may have no registry to pull from. */
export const preloadedExporterTag = async (): Promise<string | undefined> => {
  const images = await onNode(`${inject('kindCluster')}-control-plane`, 'ctr -n k8s.io images ls -q')
  const tags = [...images.matchAll(new RegExp(`${REPOSITORY}:(\\S+)`, 'g'))].map(([, tag]) => tag)
  const shipped = JSON.stringify(render({ overlays: ['metrics'] }))
  if (tags.length === 0 || tags.some((tag) => shipped.includes(`"${REPOSITORY}:${tag}"`))) return undefined
  console.log(`kind: using the nodes' ${REPOSITORY}:${tags[0]} instead of the shipped version`)
  return tags[0]
}

/** Returns an `amend` that puts that exporter into the objects. */
export const withPreloadedExporter = async (): Promise<(objects: KubernetesObject[]) => KubernetesObject[]> => {
  const tag = await preloadedExporterTag()
  const image = new RegExp(`(?<="${REPOSITORY}:)[^"]+`, 'g')
  return (objects) => (tag === undefined ? objects : JSON.parse(JSON.stringify(objects).replace(image, tag)))
}
