import { expect, inject } from 'vitest'
import { openApi } from '../../../../e2e/src/clusters/kind/api.js'
import { type KindNamespace, openNamespace } from '../../../../e2e/src/clusters/kind/namespace.js'
import { run } from '../../../../e2e/src/clusters/kind/run-tool.js'
import { test } from '../../../../e2e/test/kind/kind.js'
import { underWriters } from '../hold/under-writers.js'
import { CHART, HELMS, helmIn, plugin, SMALL, WAIT } from './helm.js'

const kubeconfig = inject('kubeconfig')
const OPEN = [...SMALL, '--set', 'auth.enabled=false']

const podsIn = async (space: KindNamespace) => (await space.pods()).map(({ metadata }) => metadata?.uid).sort()

test.for(HELMS)(
  'Helm $major: a release is installed, tested, scaled, hibernated, upgraded and uninstalled, and the next one has its data',
  { timeout: 900_000 },
  async ({ program }) => {
    await using space = await openNamespace(openApi(kubeconfig), kubeconfig, { name: 'helm' })
    const helm = helmIn(space, program)
    const install = (...more: string[]) => helm('install', 'orders', CHART, ...OPEN, ...more)
    const upgrade = (change: string) => helm('upgrade', 'orders', CHART, '--reuse-values', '--set', change, ...WAIT)
    const cli = async (...command: string[]) =>
      (await space.exec('orders-redis-0', ['redis-cli', ...command])).stdout.trim()
    // Without --wait, so that the test has to wait for the cluster itself.
    await install()
    expect(await helm('test', 'orders')).toMatch(/quorum: OK .*role: master/s)
    await space.podGone('orders-test', (await space.pod('orders-test'))?.metadata?.uid ?? '')
    for (const set of ['orders-redis', 'orders-sentinel']) await space.rolledOut('StatefulSet', set)
    expect(await cli('SET', 'key', 'kept')).toBe('OK')

    const input = await helm('get', 'manifest', 'orders')
    const { code, stdout } = await run('kubectl', ['--kubeconfig', kubeconfig, '-n', space.name, 'diff', '-f', '-'], {
      input,
    })
    expect({ code, stdout }).toEqual({ code: 0, stdout: '' })

    await expect(install()).rejects.toThrow(/cannot re-?use a name that is still in use/)
    await expect(upgrade('persistence.size=16Gi')).rejects.toThrow(/persistence\.size is 16Gi, the volumes have 8Gi/)

    const pods = await podsIn(space)
    await plugin(space, 'scale', '4')
    await upgrade('replica.replicaCount=5')
    expect(await podsIn(space)).toEqual(expect.arrayContaining(pods))
    expect(await podsIn(space)).toHaveLength(8)

    await expect(upgrade('sentinel.masterSet=shop')).rejects.toThrow('kubectl switchmaster hibernate')
    await plugin(space, 'hibernate')
    await upgrade('sentinel.masterSet=shop')
    expect(await helm('test', 'orders')).toContain('role: master')

    await helm('uninstall', 'orders', '--wait')
    await expect.poll(() => podsIn(space), { timeout: 120_000 }).toEqual([])
    await install('--set', 'sentinel.masterSet=shop,replica.replicaCount=5', ...WAIT)
    expect(await cli('GET', 'key')).toBe('kept')
  },
)

test.for(HELMS)(
  'Helm $major: a cluster that kubectl has applied is taken over without a restart, upgraded and rolled back without loss',
  { timeout: 900_000 },
  async ({ program, major }, { start }) => {
    const cluster = await start({ hint: 'helm', name: 'orders', overlays: ['kind'] })
    const helm = helmIn(cluster.namespace, program)
    const before = await podsIn(cluster.namespace)
    await helm('install', 'orders', CHART, ...OPEN, '--take-ownership', ...WAIT)
    expect(await podsIn(cluster.namespace)).toEqual(before)

    // Helm 4 applies on the server, where the earlier manager still owns its fields.
    const force = major < 4 ? [] : ['--force-conflicts']
    await underWriters(cluster, {
      scenario: 'helm upgrade and helm rollback',
      expected: { maxLost: 0 },
      env: { REDIS_SENTINELS: 'orders-redis-sentinel:26379' },
      doing: async () => {
        await helm(
          'upgrade',
          'orders',
          CHART,
          '--reuse-values',
          '--set',
          'sentinel.downAfterMilliseconds=4000',
          ...force,
          ...WAIT,
        )
        await helm('rollback', 'orders', ...WAIT)
      },
    })
  },
)
