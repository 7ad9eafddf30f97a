import { spawnSync } from 'node:child_process'
import { cp, mkdir, mkdtemp, rm, symlink, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'

const PACKAGE = join(import.meta.dirname, '../..')
const ROOT = join(PACKAGE, '../..')

it('an application without the optional peers compiles against the main entry point without skipLibCheck', async () => {
  const cwd = await mkdtemp(join(tmpdir(), 'without-peers-'))
  onTestFinished(() => rm(cwd, { recursive: true }))
  // A link would let the compiler find the workspace's peers, so the declarations are copied.
  const installed = join(cwd, 'node_modules/@switchmaster/e2e')
  await mkdir(installed, { recursive: true })
  await cp(join(PACKAGE, 'package.json'), join(installed, 'package.json'))
  const filter = (path: string) => !/\.(js|map)$|\/pages-/.test(path)
  await cp(join(PACKAGE, 'dist'), join(installed, 'dist'), { recursive: true, filter })
  for (const name of ['@switchmaster/client', 'ioredis'])
    await symlink(join(PACKAGE, 'node_modules', name), join(cwd, 'node_modules', name))
  await symlink(join(ROOT, 'node_modules/@types'), join(cwd, 'node_modules/@types'))
  await writeFile(join(cwd, 'app.mts'), "export { type KindCluster, startLocal } from '@switchmaster/e2e'")
  const args = ['--noEmit', '--strict', '--module', 'nodenext', '--target', 'esnext', '--types', 'node', 'app.mts']
  const { status, stdout } = spawnSync(join(ROOT, 'node_modules/.bin/tsc'), args, { cwd, encoding: 'utf8' })
  expect({ status, stdout }).toEqual({ status: 0, stdout: '' })
})
