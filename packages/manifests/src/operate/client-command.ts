import { existsSync, readFileSync } from 'node:fs'
import { delimiter, dirname, join } from 'node:path'
import { ManifestsError } from '../errors.js'

/** Where to look for the client. */
export interface SearchPlaces {
  /** Folders from which the package is resolved, in order. */
  readonly folders: readonly string[]
  /** The value of `PATH`, searched last. */
  readonly path: string
}

/** The client's package.json in the nearest `node_modules` that has one. */
const installedFrom = (folder: string): string | undefined => {
  const manifest = join(folder, 'node_modules/@switchmaster/client/package.json')
  if (existsSync(manifest)) return manifest
  return dirname(folder) === folder ? undefined : installedFrom(dirname(folder))
}

/**
 * The command line that starts the installed client's `switchmaster` command. The client is never downloaded: a package
 * of that name in a registry could be anyone's, and it would receive the cluster's passwords.
 */
export const clientCommand = (
  { folders, path }: SearchPlaces = { folders: [import.meta.dirname, process.cwd()], path: process.env.PATH ?? '' },
): readonly string[] => {
  const manifest = folders.map(installedFrom).find((found) => found !== undefined)
  if (manifest !== undefined) {
    const { bin } = JSON.parse(readFileSync(manifest, 'utf8')) as { bin: { switchmaster: string } }
    return [process.execPath, join(dirname(manifest), bin.switchmaster)]
  }
  const isOnPath = path.split(delimiter).some((folder) => folder !== '' && existsSync(join(folder, 'switchmaster')))
  if (isOnPath) return ['switchmaster']
  throw new ManifestsError(
    'NOT_DONE',
    'This command needs @switchmaster/client, which is not installed beside it, in the current project or on PATH. ' +
      'Run `npm run pack` in a clone of Switchmaster, and install the tarball of the client as you installed this command.',
  )
}
