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

/** Copies the built client and harness, plants a defect in the client, and returns the folder of the packages. */
export const copyWith = async ({ changes }: Pick<Defect, 'changes'>): Promise<string> => {
  const copy = await mkdtemp(join(tmpdir(), 'switchmaster-planted-'))
  for (const name of ['client', 'e2e']) {
    await cp(join(PACKAGES, name, 'dist'), join(copy, name, 'dist'), { recursive: true })
    await cp(join(PACKAGES, name, 'package.json'), join(copy, name, 'package.json'))
    await linkModules(name, copy)
  }
  for (const { file, replace, by } of changes) {
    const path = join(copy, 'client', 'dist', file)
    const text = await readFile(path, 'utf8')
    if (!text.includes(replace)) throw new Error(`${file} has no "${replace}" any more: plant the defect anew.`)
    await writeFile(path, text.replace(replace, by))
  }
  return copy
}
