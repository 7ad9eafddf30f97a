import { realpathSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { buildKustomization } from '../kustomize/build.js'
import type { Files } from '../kustomize/files.js'
import { splitImage } from '../kustomize/images.js'
import { manifestsFolder, readFolder } from '../render/manifests-folder.js'
import { checksText } from './checks-text.js'
import { serverImage } from './openings.js'
import { schemaFile, settle, valuesFile } from './settled-values.js'
import { SWITCHES } from './switches.js'
import { templatesFor } from './templates.js'
import { valuesOf } from './values.js'
import { variantsOf } from './variants.js'

/** What the chart has beside the objects of the manifests: its name, its checks, its notes, its test. */
const ownFolder = (): string => fileURLToPath(new URL('../../chart', import.meta.url))

/**
 * The Helm chart of the manifests: the text of each file, by its path. The templates render what `render` does, for every
 * set of overlays.
 */
export const chart = (version: string): Files => {
  const source = readFolder(realpathSync(manifestsFolder()))
  const base = buildKustomization(source, 'base')
  const image = splitImage(serverImage(base))
  const values = valuesOf(image)
  const settled = settle(values, [...base, ...buildKustomization(source, 'overlays/backup')])
  const own = [...readFolder(ownFolder())].map(
    ([path, text]) =>
      [path, path === 'Chart.yaml' ? `${text}version: ${version}\nappVersion: "${image.tag}"\n` : text] as const,
  )
  return new Map([
    ...own,
    ['values.yaml', valuesFile(settled)],
    ['values.schema.json', schemaFile(settled)],
    ['templates/_known.tpl', checksText(values)],
    ...templatesFor(variantsOf(source, Object.keys(SWITCHES), values), source),
  ])
}
