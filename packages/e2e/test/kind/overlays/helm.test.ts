import { spawnSync } from 'node:child_process'
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, inject } from 'vitest'
import { openApi } from '../../../src/drivers/kind/api.js'
import { openNamespace } from '../../../src/drivers/kind/namespace.js'
import { output, run } from '../../../src/drivers/kind/run.js'
import { underWriters } from '../hold/under-writers.js'
import { test } from '../kind.js'
import { LOADER } from './loader-program.js'

const kubeconfig = inject('kubeconfig')
const helmMissing = spawnSync('helm', ['version']).status !== 0

/** What the overlay `kind` says. */
const SMALL = [
  'auth.enabled=false',
  'replica.resources.requests.cpu=20m,replica.resources.requests.memory=96Mi,replica.resources.limits.memory=256Mi',
  'sentinel.resources.requests.cpu=10m,sentinel.resources.requests.memory=32Mi,sentinel.resources.limits.memory=64Mi',
].flatMap((values) => ['--set', values])

let folder = ''
let chart = ''
beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'switchmaster-helm-'))
  chart = join(folder, 'switchmaster')
  await output(process.execPath, [LOADER, 'render', '--chart', chart])
})
afterAll(() => rm(folder, { recursive: true, force: true }))

/** Helm in a namespace. */
const helmIn =
  (namespace: string) =>
  (...args: readonly string[]): Promise<string> =>
    output('helm', ['--kubeconfig', kubeconfig, '--namespace', namespace, ...args], { timeoutMs: 290_000 })

test('helm: a release is installed, tested, found unchanged, and uninstalled, and the next one has its data', {
  timeout: 600_000,
}, async ({ skip }) => {
  if (helmMissing) skip('helm is not on the PATH')
  await using space = await openNamespace(openApi(kubeconfig), kubeconfig, { name: 'helm' })
  const helm = helmIn(space.name)
  const install = () => helm('install', 'orders', chart, ...SMALL, '--wait', '--timeout', '4m')
  const cli = async (...command: string[]) => {
    const { stdout } = await space.exec('orders-redis-0', ['redis-cli', ...command])
    return stdout.trim()
  }
  await install()
  expect(await helm('test', 'orders', '--logs')).toMatch(/quorum: OK .*says of itself: master/s)
  expect(await cli('SET', 'key', 'kept')).toBe('OK')

  const manifest = join(folder, 'manifest.yaml')
  await output('sh', [
    '-c',
    `helm --kubeconfig "$0" -n "$1" get manifest orders > "$2"`,
    kubeconfig,
    space.name,
    manifest,
  ])
  const { code, stdout } = await run('kubectl', ['--kubeconfig', kubeconfig, '-n', space.name, 'diff', '-f', manifest])
  expect({ code, stdout }).toEqual({ code: 0, stdout: '' })

  await expect(install()).rejects.toThrow('cannot re-use a name that is still in use')
  await expect(helm('upgrade', 'orders', chart, ...SMALL, '--set', 'persistence.size=16Gi')).rejects.toThrow(
    /persistence\.size is 16Gi, the volumes have 8Gi/,
  )
  await helm('uninstall', 'orders', '--wait')
  await install()
  expect(await cli('GET', 'key')).toBe('kept')
})

test('helm: a cluster that kubectl has applied is taken over without a restart, upgraded and rolled back, and no write is lost', {
  timeout: 900_000,
}, async ({ start, skip }) => {
  if (helmMissing) skip('helm is not on the PATH')
  const cluster = await start({ hint: 'helm', name: 'orders', overlays: ['kind'] })
  const helm = helmIn(cluster.namespace.name)
  const pods = async () => (await cluster.namespace.pods()).map(({ metadata }) => metadata?.uid).sort()
  const before = await pods()
  await helm('install', 'orders', chart, ...SMALL, '--take-ownership', '--wait')
  expect(await pods()).toEqual(before)

  await underWriters(cluster, {
    scenario: 'helm upgrade and helm rollback',
    expected: { maxLost: 0 },
    env: { REDIS_SENTINELS: 'orders-redis-sentinel:26379' },
    doing: async () => {
      await helm('upgrade', 'orders', chart, '--reuse-values', '--set', 'sentinel.downAfterMilliseconds=4000', '--wait')
      await helm('rollback', 'orders', '--wait')
    },
  })
})
