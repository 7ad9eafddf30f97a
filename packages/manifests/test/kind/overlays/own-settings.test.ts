import { render } from '@switchmaster/manifests'
import { expect } from 'vitest'
import { moveMaster } from '../../../../e2e/src/clusters/kind/machines.js'
import { test } from '../../../../e2e/test/kind/kind.js'
import { OF_SHOP, REDIS_CONF } from '../../own-settings.js'
import { underWriters } from '../hold/under-writers.js'
import { allReady } from './own-kustomization.js'

const PASSWORDS = { password: 'for-redis', sentinelPassword: 'for-sentinels' }

/** Of one switchover, on a busy machine. */
const MAX_GAP_MS = 5_000

test('settings and a user of one’s own are applied under twenty writers: they hold beside ours, and nothing is lost', {
  timeout: 900_000,
}, async ({ start }) => {
  const cluster = await start({ hint: 'settings', ...PASSWORDS })
  const { namespace } = cluster
  await underWriters(cluster, {
    scenario: 'another redis.conf',
    expected: { maxLost: 0, maxGapMs: MAX_GAP_MS },
    doing: async () => {
      await namespace.apply(...render({ namespace: namespace.name, ...PASSWORDS, redisConf: REDIS_CONF }))
      await allReady(namespace)
    },
  })
  const wanted = { maxmemory: String(100 * 2 ** 20), save: '900 1', appendonly: 'yes', 'min-replicas-to-write': '1' }
  for (const node of cluster.nodes) {
    for (const setting of Object.entries(wanted)) {
      expect(await cluster.command(node, 'CONFIG', 'GET', setting[0]), node.name).toEqual(setting)
    }
  }

  const [next = cluster.master] = cluster.replicas
  await underWriters(cluster, {
    scenario: 'a switchover, for the user shop',
    env: { REDIS_USERNAME: 'shop', REDIS_PASSWORD: OF_SHOP },
    expected: { maxLost: 0, switches: 1, maxGapMs: MAX_GAP_MS },
    doing: (it) => moveMaster(it, next.name),
  })
  const asShop = async (password: string, ...command: readonly string[]): Promise<string> => {
    const { stdout, stderr } = await namespace.exec(next.name, [
      'redis-cli',
      '--user',
      'shop',
      '--pass',
      password,
      ...command,
    ])
    return stdout + stderr
  }
  expect(await asShop(OF_SHOP, 'ROLE')).toMatch(/^master/)
  expect(await asShop(OF_SHOP, 'CONFIG', 'GET', 'masterauth')).toContain('NOPERM')
  expect(await asShop(PASSWORDS.password, 'ROLE')).toContain('WRONGPASS')
})
