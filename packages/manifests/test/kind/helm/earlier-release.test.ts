import { mkdir, symlink, writeFile } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import { expect, inject, test } from 'vitest'
import { openApi } from '../../../../e2e/src/clusters/kind/api.js'
import { openNamespace } from '../../../../e2e/src/clusters/kind/namespace.js'
import { checkoutOf, STORED_KEYS, snapshot, writeEveryType } from '../overlays/stored-data.js'
import { CHART, HELMS, helmIn, ROOT, SMALL, WAIT } from './helm.js'
import { expectNoLoss, masterOf, serversOf } from './writes.js'

const kubeconfig = inject('kubeconfig')

/** Runs the chart generator of an earlier checkout, and returns the chart's folder. */
const chartOf = async (checkout: string): Promise<string> => {
  const manifests = join(checkout, 'packages/manifests')
  await symlink(join(ROOT, 'packages/manifests/node_modules'), join(manifests, 'node_modules'))
  const { chart } = await import(join(manifests, 'src/chart/chart.ts'))
  const folder = join(checkout, 'switchmaster')
  for (const [path, text] of chart('0.0.0')) {
    await mkdir(dirname(join(folder, path)), { recursive: true })
    await writeFile(join(folder, path), text)
  }
  return folder
}

test.for(HELMS)(
  'Helm $major: a release of 8d0a972 upgrades in place under writers, and keeps keys of every type',
  { timeout: 1_200_000 },
  async ({ program }) => {
    await using old = await checkoutOf('8d0a972')
    await using space = await openNamespace(openApi(kubeconfig), kubeconfig, { name: 'helm-earlier' })
    const helm = helmIn(space, program)
    const cluster = { space, prefix: 'orders', password: 'stored' }
    // That chart ignored global.storageClass, so its claim templates have no class.
    const values =
      'auth.password=stored,commonLabels.team=a,global.storageClass=standard,sentinel.downAfterMilliseconds=10000'
    await helm('install', 'orders', await chartOf(old.folder), ...SMALL, '--set', values, ...WAIT)
    await writeEveryType(await masterOf(cluster))
    const stored = await snapshot(await masterOf(cluster))
    expect(stored).toHaveLength(STORED_KEYS + 1)

    const uids = async (kinds: string) =>
      (
        await space.kubectl(
          'get',
          kinds,
          '-l',
          'app.kubernetes.io/instance=orders',
          '-o',
          'jsonpath={.items[*].metadata.uid}',
        )
      ).split(' ')
    const [objects, pods] = [await uids('statefulsets,services,pvc'), await uids('pods')]
    await expectNoLoss([cluster], async () => {
      const notes = await helm('upgrade', 'orders', CHART, '--reuse-values', ...WAIT)
      expect(notes).toContain('The global StorageClass standard is not applied')
    })
    expect(await uids('statefulsets,services,pvc')).toEqual(objects)
    expect((await uids('pods')).filter((uid) => pods.includes(uid))).toEqual([])
    for (const server of serversOf(cluster)) expect(await snapshot(server)).toEqual(stored)
  },
)

const RELEASES = [
  { commit: '41971480', hadHook: false },
  { commit: '0a7be955', hadHook: true },
  { commit: '49e84382', hadHook: true },
]

test.for(RELEASES.flatMap((release) => HELMS.map((helm) => ({ ...release, ...helm }))))(
  'Helm $major: a release of $commit upgrades and rolls back, under writers and with all its data',
  { timeout: 1_800_000 },
  async ({ program, commit, hadHook }) => {
    await using old = await checkoutOf(commit)
    await using space = await openNamespace(openApi(kubeconfig), kubeconfig, { name: 'helm-rollback' })
    const helm = helmIn(space, program)
    const cluster = { space, prefix: 'orders', password: 'stored' }
    const values = 'auth.password=stored,sentinel.downAfterMilliseconds=10000'
    await helm('install', 'orders', join(old.folder, 'charts/switchmaster'), ...SMALL, '--set', values, ...WAIT)
    await writeEveryType(await masterOf(cluster))
    const stored = await snapshot(await masterOf(cluster))
    expect(stored).toHaveLength(STORED_KEYS + 1)

    const expectRelease = async ({ hasHook }: { readonly hasHook: boolean }): Promise<void> => {
      for (const set of ['sentinel', 'redis'])
        await space.rolledOut('StatefulSet', `orders-${set}`, { timeoutMs: 400_000 })
      const ask =
        '. /scripts/lib.sh && ask_sentinel "$SELF" SENTINEL MASTER "$MASTER_NAME" && ask_sentinel "$SELF" CLIENT LIST'
      for (const pod of [0, 1, 2].map((index) => `orders-sentinel-${index}`)) {
        const { stdout } = await space.exec(pod, ['env', 'ASK_TIMEOUT=10', 'sh', '-c', ask])
        expect(stdout).toContain('config-epoch')
        expect(/\/scripts\/failover-hook\.sh| name=switchmaster-hook /.test(stdout), pod).toBe(hasHook)
        expect(await space.kubectl('logs', pod)).not.toContain('-script-error')
      }
      for (const server of serversOf(cluster)) expect(await snapshot(server)).toEqual(stored)
    }
    await expectNoLoss([cluster], async () => {
      await helm('upgrade', 'orders', CHART, '--reuse-values', ...WAIT)
      await expectRelease({ hasHook: true })
      await helm('rollback', 'orders', '1', ...WAIT)
      await expectRelease({ hasHook: hadHook })
    })
  },
)
