import { readdirSync, readFileSync, realpathSync } from 'node:fs'
import { join, relative, sep } from 'node:path'
import { fileURLToPath } from 'node:url'
import { ManifestsError } from '../errors.js'
import type { Files } from '../kustomize/files.js'

/** Where the manifests are: beside `src`, and beside `dist`. */
export const manifestsFolder = (): string => fileURLToPath(new URL('../../kustomize', import.meta.url))

/** Reads the text of all files of a folder. */
export const readFolder = (folder: string): Files => {
  try {
    const root = realpathSync(folder)
    const entries = readdirSync(root, { recursive: true, withFileTypes: true }).filter((entry) => entry.isFile())
    return new Map(
      entries.map((entry) => {
        const path = join(entry.parentPath, entry.name)
        return [relative(root, path).split(sep).join('/'), readFileSync(path, 'utf8')]
      }),
    )
  } catch (error) {
    throw new ManifestsError(
      'KUSTOMIZATION_INVALID',
      `Cannot read the manifests in ${folder}. Reinstall the package.`,
      error,
    )
  }
}

/** How the base of a checkout refers to the servers' scripts. */
const SERVER_SCRIPTS = '../../../../server/scripts'

/** Reads the manifests as the package has them, where the servers' scripts are in `base/scripts`. */
export const readManifests = (): Files => {
  const files = readFolder(manifestsFolder())
  const base = files.get('base/kustomization.yaml')
  if (!base?.includes(SERVER_SCRIPTS)) return files
  const scripts = [...readFolder(join(manifestsFolder(), 'base', SERVER_SCRIPTS))]
  return new Map([
    ...files,
    ...scripts.map(([name, text]) => [`base/scripts/${name}`, text] as const),
    ['base/kustomization.yaml', base.replace(SERVER_SCRIPTS, 'scripts')],
  ])
}
