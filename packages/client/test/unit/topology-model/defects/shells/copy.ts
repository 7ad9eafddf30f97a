import { cp, mkdtemp, readFile, rm, symlink, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import type { runSchedule } from '../../schedule/run.js'
import type { Defect } from './defects.js'

const CLIENT = fileURLToPath(new URL('../../../../../', import.meta.url))
const TESTS = 'test/unit'

/** The text of the defect's source file with the defect in it. Throws unless its target occurs exactly once. */
export const plantedText = async ({ file, replace, by }: Defect): Promise<string> => {
  const pieces = (await readFile(join(CLIENT, 'src', file), 'utf8')).split(replace)
  if (pieces.length !== 2) {
    throw new Error(`${file} has "${replace}" ${pieces.length - 1} times instead of once: plant the defect anew.`)
  }
  return pieces.join(by)
}

/** Copies the client and its unit tests, plants a defect there, and hands that copy's model to `use`. */
export const withDefect = async <T>(defect: Defect, use: (play: typeof runSchedule) => Promise<T>): Promise<T> => {
  const copy = await mkdtemp(join(tmpdir(), 'switchmaster-shell-'))
  try {
    for (const folder of ['src', TESTS]) await cp(join(CLIENT, folder), join(copy, folder), { recursive: true })
    await symlink(join(CLIENT, 'node_modules'), join(copy, 'node_modules'))
    await writeFile(join(copy, 'src', defect.file), await plantedText(defect))
    return await use((await import(join(copy, TESTS, 'topology-model/schedule/run.ts'))).runSchedule)
  } finally {
    await rm(copy, { recursive: true })
  }
}
