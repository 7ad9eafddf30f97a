import { cp, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, inject, onTestFinished, test } from 'vitest'
import { openApi } from '../../../../e2e/src/clusters/kind/api.js'
import { openNamespace } from '../../../../e2e/src/clusters/kind/namespace.js'
import { output } from '../../../../e2e/src/clusters/kind/run-tool.js'
import { preloadedExporterTag } from '../exporter-image.js'
import { HELMS, helmIn, plugin, ROOT, WAIT } from './helm.js'
import { expectNoLoss } from './writes.js'

const kubeconfig = inject('kubeconfig')

const REFUSED_CHANGES = [
  ['cache.fullnameOverride=basket', /would be deleted and replaced by an empty one/],
  ['cache.namespaceOverride=default', /would be deleted and replaced by an empty one/],
  ['queue.cache.enabled=true', /cache\.enabled cannot change/],
  ['cache.sentinel.masterSet=shop', /sentinel\.masterSet cannot change from mymaster to shop/],
  ['queue.sentinel.replicaCount=5', /sentinel\.replicaCount cannot change from 3 to 5/],
  ['cache.auth.existingSecret=next', /the passwords cannot change together with the Secret/],
  ['global.storageClass=fast', /StorageClass fast/],
  ['queue.backup.size=2Gi', /resize the claim first/],
] as const

test.for(HELMS)(
  'Helm $major: a parent chart with two aliases installs from a clone, makes a backup, upgrades and rolls back without loss',
  { timeout: 1_500_000 },
  async ({ program }) => {
    const folder = await mkdtemp(join(tmpdir(), 'switchmaster-helm-'))
    onTestFinished(() => rm(folder, { recursive: true, force: true }))
    const shop = join(folder, 'shop')
    await output('git', ['clone', '--quiet', '--shared', ROOT, join(folder, 'clone')])
    await cp(new URL('shop', import.meta.url), shop, { recursive: true })
    const [values, tag] = [join(shop, 'values.yaml'), await preloadedExporterTag()]
    if (tag)
      await writeFile(
        values,
        (await readFile(values, 'utf8')).replace(/^ {2}metrics:\n/m, `$&    image: { tag: ${tag} }\n`),
      )
    await using space = await openNamespace(openApi(kubeconfig), kubeconfig, { name: 'helm-parent' })
    const helm = helmIn(space, program)
    await space.kubectl('create', 'secret', 'generic', 'shop-redis', '--from-literal=redis-password=cache-password')
    await space.kubectl('create', 'secret', 'generic', 'next', '--from-literal=redis-password=another')
    await helm('dependency', 'update', '--skip-refresh', shop)
    await helm('install', 'shop', shop, ...WAIT)

    const generations = () => space.kubectl('get', 'statefulsets', '-o', 'jsonpath={.items[*].metadata.generation}')
    for (const [change, reason] of REFUSED_CHANGES)
      await expect(helm('upgrade', 'shop', shop, '--set', change), change).rejects.toThrow(reason)
    expect(await generations()).toBe('1 1 1 1')

    const stages = async () =>
      (await space.pods('app.kubernetes.io/component in (redis, sentinel)')).map(
        ({ metadata }) => metadata?.annotations?.revision,
      )
    const clusters = ['cache', 'queue'].map((alias) => ({
      space,
      prefix: `shop-${alias}`,
      password: `${alias}-password`,
    }))
    await expectNoLoss(clusters, async () => {
      expect(await plugin(space, 'backup', '--name', 'shop-queue')).toMatch(
        /backed up redis-\d: redis-\w+\.rdb, 1 keys/,
      )
      await helm(
        'upgrade',
        'shop',
        shop,
        '--set',
        'cache.commonAnnotations.revision=2,queue.commonAnnotations.revision=2',
        ...WAIT,
      )
      expect(await stages()).toEqual(Array(12).fill('2'))
      await helm('rollback', 'shop', ...WAIT)
      expect(await stages()).toEqual(Array(12).fill(undefined))
    })
  },
)
