import { fileURLToPath } from 'node:url'
import type { KubernetesObject, V1Service } from '@kubernetes/client-node'
import { describe } from 'vitest'
import type { KindSettings } from '../../../../e2e/src/clusters/kind/settings.js'
import { masterDeleted } from '../../../../e2e/src/clusters/kind/under-writers.js'
import { type ClusterWish, test } from '../../../../e2e/test/kind/kind.js'
import { underWriters } from '../hold/under-writers.js'
import { certificatesIn } from './certificates.js'
import { ownKind } from './own-kind.js'

/** A kind cluster whose pods have addresses of these families. What its node image brings may know IPv4 alone. */
const addressed = (ipFamily: 'ipv6' | 'dual'): KindSettings['config'] => {
  const hostPath = fileURLToPath(new URL(`./pod-networks/${ipFamily}.json`, import.meta.url))
  const podNetwork = { hostPath, containerPath: '/etc/cni/net.d/10-pods.conflist', readOnly: true }
  return {
    networking: { ipFamily, apiServerAddress: '127.0.0.1', disableDefaultCNI: true },
    nodes: [{ role: 'control-plane', extraMounts: [podNetwork] }],
  }
}

/** Every Service has an address of each family, and is known by the one that the pods' own do not begin with. */
const inBothFamilies = (objects: readonly KubernetesObject[]): KubernetesObject[] =>
  objects.map((object) => {
    if (object.kind !== 'Service') return object
    const { spec, ...rest } = object as V1Service
    return { ...rest, spec: { ...spec, ipFamilyPolicy: 'RequireDualStack', ipFamilies: ['IPv6', 'IPv4'] } }
  })

const DOMAIN = 'shop.internal'
const networking = { dnsDomain: DOMAIN }

interface Network {
  readonly title: string
  readonly suffix: string
  readonly config: KindSettings['config']
  readonly clusters: readonly ClusterWish[]
}

describe.for<Network>([
  {
    title: 'IPv6 alone',
    suffix: 'ipv6',
    config: addressed('ipv6'),
    clusters: [{ overlays: ['kind'] }, { overlays: ['kind', 'hostnames'] }],
  },
  {
    title: 'IPv4 and IPv6',
    suffix: 'dual',
    config: addressed('dual'),
    clusters: [
      { overlays: ['kind'], amend: inBothFamilies },
      { overlays: ['kind', 'hostnames'], amend: inBothFamilies },
    ],
  },
  {
    title: `names that end with ${DOMAIN}`,
    suffix: 'domain',
    config: { kubeadmConfigPatches: [JSON.stringify({ kind: 'ClusterConfiguration', networking })] },
    clusters: [
      { overlays: ['kind', 'hostnames'] },
      { overlays: ['kind', 'tls'], certificatesFor: certificatesIn(DOMAIN) },
    ],
  },
])('$title', ({ title, suffix, config = {}, clusters }) => {
  const place = ownKind(suffix, config)

  test.for(clusters)('$overlays: the master is deleted and nothing is lost', async (wish, { start }) => {
    const cluster = await start({ ...place, ...wish, hint: suffix })
    await underWriters(cluster, {
      scenario: `${title}, ${wish.overlays?.join(' and ')}, pod of the master deleted`,
      expected: { maxLost: 0, switches: 1 },
      doing: masterDeleted,
    })
  })
})
