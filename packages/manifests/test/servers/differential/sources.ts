import { execFileSync } from 'node:child_process'
import { cpSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'

const ROOT = fileURLToPath(new URL('../../../../..', import.meta.url))
const SCRIPTS = 'packages/manifests/kustomize/base/scripts'
const COMPOSE = 'examples/compose'

/** The folders with the files under test. */
export interface Sources {
  readonly scripts: string
  readonly compose: string
  remove(): void
}

/** Copies the files of a commit, or those of the working tree, so that an edit does not reach a running shell. */
export const copySources = (commit: string | undefined): Sources => {
  const archive =
    commit && execFileSync('git', ['archive', commit, SCRIPTS, COMPOSE], { cwd: ROOT, maxBuffer: 2 ** 26 })
  const folder = mkdtempSync(join(tmpdir(), 'switchmaster-sources-'))
  if (archive) execFileSync('tar', ['-xf', '-'], { cwd: folder, input: archive })
  else for (const path of [SCRIPTS, COMPOSE]) cpSync(join(ROOT, path), join(folder, path), { recursive: true })
  return {
    scripts: join(folder, SCRIPTS),
    compose: join(folder, COMPOSE),
    remove: () => rmSync(folder, { recursive: true }),
  }
}
