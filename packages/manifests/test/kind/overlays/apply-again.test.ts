import { fileURLToPath } from 'node:url'
import { expect, inject, test } from 'vitest'
import { openApi } from '../../../../e2e/src/clusters/kind/api.js'
import { openNamespace } from '../../../../e2e/src/clusters/kind/namespace.js'
import { run } from '../../../../e2e/src/clusters/kind/run-tool.js'

const FOLDER = fileURLToPath(new URL('../../../kustomize/overlays/kind', import.meta.url))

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
