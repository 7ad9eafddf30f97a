import { expect } from 'vitest'
import { accountFor } from '../../../../e2e/src/checks/writers/lost-writes.js'
import type { FinalState, KindCluster } from '../../../../e2e/src/kind.js'
import { test } from '../../../../e2e/test/kind/kind.js'

const KEY = 'ids'
const SETS = ['redis', 'sentinel'] as const

/** What the master has, by its own password of today, which the harness does not know. */
const finalState = async ({ namespace }: KindCluster): Promise<FinalState> => {
  const ask = 'REDISCLI_AUTH=$(cat /auth/password) redis-cli'
  for (const index of [0, 1, 2]) {
    const script = `[ "$(${ask} ROLE | head -n 1)" = master ] && ${ask} LRANGE ${KEY} 0 -1`
    const master = `redis-${index}`
    const { code, stdout } = await namespace.exec(master, ['sh', '-c', script])
    if (code === 0) return { master, survivors: stdout.split('\n'), byNode: {} }
  }
  throw new Error('No pod is master.')
}

test('another password in the Secret, and kubectl rollout restart, under twenty writers: nothing is lost', {
  timeout: 600_000,
}, async ({ start }) => {
  const cluster = await start({ hint: 'secret', password: 'before', sentinelPassword: 'before' })
  const { namespace } = cluster
  // As a mounted Secret: it changes under the program that has it.
  const client = await cluster.client({ env: [] })
  const tell = (password: string) => client.exec(['sh', '-c', `printf %s ${password} > /tmp/password`])
  await tell('before')
  const env = { REDIS_PASSWORD_FILE: '/tmp/password', REDIS_SENTINEL_PASSWORD_FILE: '/tmp/password' }
  const writers = await client.write({ key: KEY, env })
  await writers.acknowledge(1_000)
  const data = { password: btoa('after'), 'sentinel-password': btoa('after') }
  await namespace.kubectl('patch', 'secret', 'redis-auth', '--patch', JSON.stringify({ data }))
  await tell('after')
  await namespace.kubectl('rollout', 'restart', ...SETS.map((name) => `statefulset/${name}`))
  for (const name of SETS) await namespace.rolledOut('StatefulSet', name, { timeoutMs: 400_000 })
  await writers.acknowledge(1_000)
  const history = await writers.stop()
  expect(accountFor(history, await finalState(cluster)).lost).toEqual([])
})

const PODS = ['pods', '-l', 'app.kubernetes.io/name=switchmaster']

/** Orders after which nothing runs any more, each with the time that a pod has to end. */
const ENDS: ReadonlyArray<readonly [what: string, end: (it: KindCluster) => Promise<void>]> = [
  ['all pods are deleted at once', async ({ namespace }) => void (await namespace.kubectl('delete', ...PODS))],
  [
    'both sets are scaled to nothing, and back',
    async ({ namespace }) => {
      const scale = (count: number) =>
        namespace.kubectl('scale', `--replicas=${count}`, ...SETS.map((name) => `statefulset/${name}`))
      await scale(0)
      await namespace.kubectl('wait', '--for=delete', ...PODS, '--timeout=120s')
      await scale(3)
    },
  ],
]

test.for(ENDS)('%s, under twenty writers: nothing is lost', { timeout: 600_000 }, async ([, end], { start }) => {
  const cluster = await start({ hint: 'orderly' })
  const writers = await (await cluster.client()).write({ key: KEY })
  await writers.acknowledge(1_000)
  await end(cluster)
  await cluster.waitHealthy({ timeoutMs: 240_000 })
  await writers.acknowledge(1_000, { timeoutMs: 60_000 })
  const history = await writers.stop()
  expect(accountFor(history, await finalState(cluster)).lost).toEqual([])
})
