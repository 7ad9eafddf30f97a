import { symlink } from 'node:fs/promises'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { KubeConfig } from '@kubernetes/client-node'
import { expect, inject, test } from 'vitest'
import { openApi } from '../../../../e2e/src/clusters/kind/api.js'
import { openNamespace } from '../../../../e2e/src/clusters/kind/namespace.js'
import { run } from '../../../../e2e/src/clusters/kind/run-tool.js'
import { checkoutOf } from './stored-data.js'

const PACKAGE = fileURLToPath(new URL('../../..', import.meta.url))
const FOLDER = join(PACKAGE, 'kustomize/overlays/kind')

test('what is applied again has not changed, for kubectl and for whoever asks it for differences', async () => {
  const kubeconfig = inject('kubeconfig')
  await using space = await openNamespace(openApi(kubeconfig), kubeconfig, { name: 'again' })
  await space.kubectl('apply', '-k', FOLDER)
  const said = (await space.kubectl('apply', '-k', FOLDER)).trim().split('\n')
  // Of these kubectl always says so, and changes nothing: it sends their selectors whole.
  const changed = said.filter((line) => !/ unchanged$|^poddisruptionbudget\S* configured$/.test(line))
  expect(changed).toEqual([])
  const { code, stdout } = await run('kubectl', ['--kubeconfig', kubeconfig, '-n', space.name, 'diff', '-k', FOLDER])
  expect({ code, stdout }).toEqual({ code: 0, stdout: '' })
})

test.for([
  ['kubectl', 'kubectl'],
  ['kubectl --server-side', 'kubectl --server-side'],
  ['the installer', 'the installer'],
  ['kubectl', 'the installer'],
  ['the installer', 'kubectl'],
] as const)(
  'the volume of the scripts that %s made with 0a7be955 changes its type with %s, and back',
  async ([first, second]) => {
    const kubeconfig = inject('kubeconfig')
    const kubeConfig = new KubeConfig()
    kubeConfig.loadFromFile(kubeconfig)
    await using old = await checkoutOf('0a7be955')
    const before = join(old.folder, 'packages/manifests')
    await symlink(join(PACKAGE, 'node_modules'), join(before, 'node_modules'))
    await using space = await openNamespace(openApi(kubeconfig), kubeconfig, { name: 'volume-type' })
    // Only the API server's merge is under test.
    await space.kubectl('create', 'quota', 'no-pods', '--hard=pods=0')

    const expectApplied = async (tool: string, manifests: string, type: string): Promise<void> => {
      if (tool === 'the installer') {
        const { apply } = await import(join(manifests, 'src/cluster/apply.ts'))
        await apply(kubeConfig, { namespace: space.name, overlays: ['backup'], noPassword: true, wait: false })
      } else
        await space.kubectl('apply', ...tool.split(' ').slice(1), '-k', join(manifests, 'kustomize/overlays/backup'))
      const path = 'jsonpath={range .items[*]}{.spec..volumes[?(@.name=="scripts")]}{"\\n"}{end}'
      const volumes = (await space.kubectl('get', 'statefulsets,cronjobs', '-o', path)).trim().split('\n')
      expect(volumes.map((text) => JSON.parse(text))).toEqual(
        Array(4).fill({ name: 'scripts', [type]: expect.anything() }),
      )
    }
    await expectApplied(first, before, 'configMap')
    await expectApplied(second, PACKAGE, 'projected')
    await expectApplied(second, PACKAGE, 'projected')
    // The earlier installer cannot remove a volume source that kubectl has set.
    await expectApplied(first === 'kubectl' ? first : second, before, 'configMap')
  },
)
