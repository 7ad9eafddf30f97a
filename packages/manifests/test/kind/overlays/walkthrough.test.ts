import { copyFile, mkdtempDisposable, readFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { expect, inject, test } from 'vitest'
import { openApi } from '../../../../e2e/src/clusters/kind/api.js'
import { openNamespace } from '../../../../e2e/src/clusters/kind/namespace.js'
import { output, run } from '../../../../e2e/src/clusters/kind/run-tool.js'

const REPOSITORY = fileURLToPath(new URL('../../../../../', import.meta.url))

/** What the page has its reader type, but for the cluster itself, which is there. */
const commandsOf = (page: string): readonly string[] => {
  const [, walkthrough = ''] = /^## Try it on kind$(.*?)^## /ms.exec(page) ?? []
  return [...walkthrough.matchAll(/^(?:\$ )?((?:npm run|kind load|kubectl) .+)$/gm)].map(([, command = '']) => command)
}

test('the walkthrough of the manifests does word for word what it says', { timeout: 400_000 }, async () => {
  const commands = commandsOf(await readFile(join(REPOSITORY, 'docs/kubernetes.md'), 'utf8'))
  expect(commands.length).toBeGreaterThan(8)
  await using space = await openNamespace(openApi(inject('kubeconfig')), inject('kubeconfig'), { name: 'walkthrough' })
  await using folder = await mkdtempDisposable(join(tmpdir(), 'switchmaster-walkthrough-'))
  // The user's own, where the namespace is the usual one.
  const KUBECONFIG = join(folder.path, 'config')
  await copyFile(inject('kubeconfig'), KUBECONFIG)
  await output('kubectl', [
    '--kubeconfig',
    KUBECONFIG,
    'config',
    'set-context',
    '--current',
    `--namespace=${space.name}`,
  ])

  const variables = [`KUBECONFIG=${KUBECONFIG}`, `KIND_CLUSTER_NAME=${inject('kindCluster')}`]
  const said: string[] = []
  for (const command of commands) {
    const { code, stdout, stderr } = await run('env', [...variables, 'sh', '-c', command], {
      cwd: REPOSITORY,
      timeoutMs: 180_000,
    })
    expect({ command, code, stderr }).toEqual({ command, code: 0, stderr })
    said.push(stdout)
  }
  expect(said.join('')).toMatch(/\d+ writes acknowledged/)
  expect(said.at(-1)).toMatch(/^master: redis-[12] /)
})
