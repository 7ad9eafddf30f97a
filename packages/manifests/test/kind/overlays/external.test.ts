import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { expect, inject, test } from 'vitest'
import { Redis } from '../../../../client/dist/import.mjs'
import { openApi } from '../../../../e2e/src/clusters/kind/api.js'
import { openNamespace } from '../../../../e2e/src/clusters/kind/namespace.js'
import { allReady, inOwnFolder } from './own-kustomization.js'

const kustomization = (kustomize: string): string => `
resources: [${kustomize}/base]
components: [${kustomize}/components/external, ${kustomize}/components/kind]
configMapGenerator: [{ name: redis-config, behavior: merge, envs: [external.env] }]
secretGenerator: [{ name: redis-auth, literals: [password=secret, sentinel-password=secret] }]
generatorOptions: { disableNameSuffixHash: true }
patches:
  - target: { kind: Service, labelSelector: switchmaster.dev/external }
    patch: |
      - { op: replace, path: /spec/loadBalancerSourceRanges, value: [0.0.0.0/0] }
  - target: { kind: NetworkPolicy, name: redis-external }
    patch: |
      - { op: replace, path: /spec/ingress/0/from, value: [{ ipBlock: { cidr: 0.0.0.0/0 } }] }
`

test('external: a program outside of Kubernetes writes, and follows a switchover', async () => {
  const kubeconfig = inject('kubeconfig')
  await using space = await openNamespace(openApi(kubeconfig), kubeconfig, { name: 'external' })
  await inOwnFolder(async (folder, kustomize) => {
    await writeFile(
      join(folder, 'kustomization.yaml'),
      `resources: [${kustomize}/base]\ncomponents: [${kustomize}/components/external]`,
    )
    await expect(space.kubectl('apply', '-k', folder, '--dry-run=server')).rejects.toThrow(
      'patch in the allowed sources',
    )

    // As docs/kubernetes.md tells: the Services first, then everything, which announces where they lead.
    await writeFile(join(folder, 'kustomization.yaml'), kustomization(kustomize))
    await writeFile(join(folder, 'external.env'), '')
    await space.kubectl('apply', '-k', folder, '-l', 'switchmaster.dev/external')
    const node = await space.kubectl('get', 'nodes', '-o', 'jsonpath={.items[0].status.addresses[0].address}')
    const line = `{.metadata.name}=${node}:{.spec.ports[0].nodePort}{"\\n"}`
    const path = `jsonpath={range .items[*]}${line}{end}`
    const addresses = await space.kubectl('get', 'services', '-l', 'switchmaster.dev/external', '-o', path)
    await writeFile(join(folder, 'external.env'), addresses)
    await space.kubectl('apply', '-k', folder)
  })
  await allReady(space)
  const port = await space.kubectl('get', 'service', 'sentinel-0-external', '-o', 'jsonpath={.spec.ports[0].nodePort}')
  const host = await space.kubectl('get', 'nodes', '-o', 'jsonpath={.items[0].status.addresses[0].address}')
  const redis = new Redis({ sentinels: [{ host, port: Number(port) }], password: 'secret', sentinelPassword: 'secret' })
  await redis.set('from', 'outside')
  const before = redis.topology.master
  await space.kubectl('exec', 'sentinel-0', '--', 'sh', '/scripts/switchmaster.sh', 'switchover')
  await redis.set('after', 'it')
  expect(redis.topology.master).not.toEqual(before)
  expect(await redis.get('from')).toBe('outside')
  await redis.close()
})
