import { existsSync } from 'node:fs'
import { cp, mkdir, mkdtemp, readdir, readFile, realpath, symlink, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import type { Defect } from './defects.js'

const PACKAGES = fileURLToPath(new URL('../../../../../', import.meta.url))

/** Links what a package needs, but for the client, which is the copy beside it. */
const linkModules = async (name: string, copy: string): Promise<void> => {
  const link = async (folder: string): Promise<void> => {
    await mkdir(join(copy, name, folder), { recursive: true })
    for (const entry of await readdir(join(PACKAGES, name, folder))) {
      const path = join(folder, entry)
      if (entry === '@switchmaster') await link(path)
      else if (folder.endsWith('@switchmaster') && entry === 'client') {
        await symlink(join(copy, 'client'), join(copy, name, path))
      } else await symlink(await realpath(join(PACKAGES, name, path)), join(copy, name, path))
    }
  }
  await link('node_modules')
}

const readBuilt = async (file: string): Promise<string> => {
  // tsc leaves the output of a deleted source file in `dist`, where a defect would change code that nothing loads.
  if (!existsSync(join(PACKAGES, 'client', 'src', file.replace(/\.js$/, '.ts')))) {
    throw new Error(`${file} has no source file any more: plant the defect anew.`)
  }
  return readFile(join(PACKAGES, 'client', 'dist', file), 'utf8')
}

/** The built files that a defect changes, with the defect in them. Throws unless each target occurs exactly once. */
export const plantedFiles = async ({ changes }: Pick<Defect, 'changes'>): Promise<Map<string, string>> => {
  const planted = new Map<string, string>()
  for (const { file, replace, by } of changes) {
    const pieces = (planted.get(file) ?? (await readBuilt(file))).split(replace)
    if (pieces.length !== 2) {
      throw new Error(`${file} has "${replace}" ${pieces.length - 1} times instead of once: plant the defect anew.`)
    }
    planted.set(file, pieces.join(by))
  }
  return planted
}

/** Copies the built client and harness, plants a defect in the client, and returns the folder of the packages. */
export const copyWith = async ({ changes }: Pick<Defect, 'changes'>): Promise<string> => {
  const planted = await plantedFiles({ changes })
  const copy = await mkdtemp(join(tmpdir(), 'switchmaster-planted-'))
  for (const name of ['client', 'e2e']) {
    await cp(join(PACKAGES, name, 'dist'), join(copy, name, 'dist'), { recursive: true })
    await cp(join(PACKAGES, name, 'package.json'), join(copy, name, 'package.json'))
    await linkModules(name, copy)
  }
  for (const [file, text] of planted) await writeFile(join(copy, 'client', 'dist', file), text)
  return copy
}
