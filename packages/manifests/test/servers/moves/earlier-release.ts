import { execFile } from 'node:child_process'
import { symlink } from 'node:fs/promises'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import { copyScripts, HOOK } from '../../../../e2e/src/clusters/local/server-scripts.js'
import { checkoutOf } from '../../kind/overlays/stored-data.js'

export const ROOT = fileURLToPath(new URL('../../../../..', import.meta.url))

/** Builds the last release whose programs waited for Sentinel's announcement. */
export const buildEarlierRelease = async () => {
  const checkout = await checkoutOf('0a7be955')
  const { folder } = checkout
  for (const path of ['node_modules', 'packages/client/node_modules'])
    await symlink(join(ROOT, path), join(folder, path))
  await promisify(execFile)(join(ROOT, 'node_modules/.bin/tsc'), ['-p', 'packages/client', '--noCheck'], {
    cwd: folder,
  })
  await copyScripts(join(folder, 'packages/manifests/kustomize/base/scripts'), join(folder, 'installed'))
  return { ...checkout, hook: join(folder, 'installed', HOOK) }
}
