import { fileURLToPath } from 'node:url'
import { buildKustomization } from '../kustomize/build.js'
import type { Files } from '../kustomize/files.js'
import { splitImage } from '../kustomize/images.js'
import { readFolder, readManifests } from '../render/manifests-folder.js'
import { toYaml } from '../yaml.js'
import { bitnamiPage } from './bitnami-page.js'
import { RENAMED } from './bitnami-values.js'
import { imageOf } from './openings.js'
import { messagesFile, rulesFile } from './rules.js'
import { schemaFile, settle, valuesFile } from './settled-values.js'
import { templatesFor } from './templates.js'
import { valuesOf } from './values.js'
import { variantsOf } from './variants.js'

const README = `# Switchmaster

Redis with Sentinel, whose master switches over to a replica before its pod stops.

\`\`\`sh
helm install orders ./charts/switchmaster --set auth.existingSecret=redis-auth --set podAntiAffinityPreset=hard --wait
\`\`\`

With fewer than three nodes, leave out \`podAntiAffinityPreset\`.
The Secret needs the keys \`password\` and \`sentinel-password\` for the administrators, and \`program-password\` and
\`listener-password\` for applications. See [values.yaml](values.yaml) and the
[table of bitnami's values](BITNAMI.md). In the repository, \`docs/kubernetes.md\` is the guide to a production installation.

\`npm run chart\` generates this folder from \`packages/manifests\`; do not edit it.
`

const chartFile = (version: string, appVersion: string): string =>
  toYaml({
    apiVersion: 'v2',
    name: 'switchmaster',
    description: 'Redis with Sentinel, whose master hands over before its pod stops.',
    type: 'application',
    kubeVersion: '>=1.30.0-0',
    keywords: ['redis', 'valkey', 'sentinel', 'high-availability'],
    version,
    appVersion,
  })

/** The helpers, checks and Helm-only objects, which are copied as they are. */
const copiedFiles = (): [string, string][] =>
  [...readFolder(fileURLToPath(new URL('../../chart-source', import.meta.url)))].filter(([path]) => path.includes('/'))

/** Returns the Helm chart as the text of each file by its path. Its templates yield the same objects as `render`. */
export const chart = (version: string): Files => {
  const source = readManifests()
  const objects = ['backup', 'metrics', 'tls', 'ha-zones'].flatMap((name) =>
    buildKustomization(source, `overlays/${name}`),
  )
  const server = splitImage(imageOf(objects, 'redis'))
  const values = settle(valuesOf(server, splitImage(imageOf(objects, 'exporter'))), objects)
  const variants = variantsOf(source, values)
  const hashed = variants.flatMap(({ key }) => (key.startsWith('data/') ? [key.slice('data/'.length)] : []))
  return new Map([
    ...copiedFiles(),
    ['Chart.yaml', chartFile(version, server.tag)],
    ['README.md', README],
    ['BITNAMI.md', bitnamiPage(values)],
    ['values.yaml', valuesFile(values)],
    ['values.schema.json', schemaFile(values, new Map([...RENAMED].map(([path, [to = '']]) => [path, to])))],
    ['files/rules.yaml', rulesFile(values, objects, source, hashed)],
    ['templates/_messages.tpl', messagesFile()],
    ...templatesFor(variants, source),
  ])
}
