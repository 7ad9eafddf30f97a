import { expect } from 'vitest'
import { until } from '../../../../e2e/src/base/wait.js'
import type { KindCluster } from '../../../../e2e/src/kind.js'
import { test } from '../../../../e2e/test/kind/kind.js'
import { BACKWARDS, PRINTABLE } from '../../printable.js'
import { loadNodeImage } from '../node-image.js'

/** What a program that knows nothing of Sentinel is answered by a Service. */
const ask = async (it: KindCluster, service: string, ...command: readonly string[]): Promise<string> => {
  const [pod] = it.sentinels
  const { stdout } = await it.namespace.exec(pod?.name ?? '', ['timeout', '2', 'redis-cli', '-h', service, ...command])
  return stdout.trim()
}

const writes = (it: KindCluster, service: string, value: string): Promise<unknown> =>
  until(async () => (await ask(it, service, 'SET', 'through', value)) === 'OK' || undefined, {
    timeoutMs: 30_000,
    everyMs: 200,
    what: `${service} to take a write`,
  })

const followsTheMaster = async (it: KindCluster, service: string): Promise<void> => {
  await writes(it, service, 'before')
  expect(await it.command(it.master, 'GET', 'through')).toBe('before')
  const old = it.master
  await it.faults.deletePods(old)
  await writes(it, service, 'after')
  await it.start(old)
  await it.waitHealthy()
  expect(it.master).not.toBe(old)
  expect(await it.command(it.master, 'GET', 'through')).toBe('after')
}

test('haproxy: its Service is always the master', async ({ start }) => {
  const cluster = await start({ hint: 'haproxy', overlays: ['haproxy'] })
  await cluster.namespace.rolledOut('Deployment', 'redis-haproxy')
  await followsTheMaster(cluster, 'redis-haproxy')
})

test('role-labels: one Service is always the master, the other one is the replicas', async ({ start }) => {
  await loadNodeImage()
  const cluster = await start({ hint: 'labels', overlays: ['role-labels'] })
  await cluster.namespace.rolledOut('Deployment', 'redis-role-labels')
  await followsTheMaster(cluster, 'redis-rw')
  const labelled = async (role: string): Promise<readonly string[]> =>
    (await cluster.namespace.pods(`switchmaster.dev/role=${role}`)).map(({ metadata }) => metadata?.name ?? '').sort()
  const replicas = cluster.replicas.map(({ name }) => name).sort()
  await until(async () => (await labelled('replica')).join() === replicas.join() || undefined, {
    timeoutMs: 15_000,
    what: 'the replicas to be labelled',
  })
  expect(await labelled('master')).toEqual([cluster.master.name])
  expect(await ask(cluster, 'redis-ro', 'ROLE')).toMatch(/^slave/)
})

test('passwords of all printable characters are changed and the servers restarted: both ways still lead to the master', {
  timeout: 900_000,
}, async ({ start }) => {
  await loadNodeImage()
  const overlays = ['haproxy', 'role-labels']
  const { namespace } = await start({ hint: 'changed', overlays, password: PRINTABLE, sentinelPassword: BACKWARDS })
  for (const name of overlays) await namespace.rolledOut('Deployment', `redis-${name}`)
  /** With the passwords that the pod uses today, which the harness does not know. */
  const inPod = async (script: string): Promise<string> => {
    const { stdout, stderr } = await namespace.exec('sentinel-0', ['sh', '-c', script])
    return stdout + stderr
  }
  const bothWrite = async (): Promise<void> => {
    for (const service of ['redis-haproxy', 'redis-rw']) {
      const write = `REDISCLI_AUTH=$(cat /auth/password) timeout 2 redis-cli -h ${service} SET through it`
      let said = ''
      const look = async (): Promise<true | undefined> => {
        said = await inPod(write)
        return said.trim() === 'OK' || undefined
      }
      await until(look, { timeoutMs: 60_000, everyMs: 500, what: `${service} to take a write`, explain: () => said })
    }
  }
  const helpers = async (): Promise<readonly string[]> =>
    (await namespace.pods(`app.kubernetes.io/component in (${overlays})`)).map(
      ({ metadata, status }) => `${metadata?.name}, restarts: ${status?.containerStatuses?.[0]?.restartCount}`,
    )
  await bothWrite()
  const before = await helpers()

  const data = { password: btoa(BACKWARDS), 'sentinel-password': btoa(PRINTABLE) }
  await namespace.kubectl('patch', 'secret', 'redis-auth', '--patch', JSON.stringify({ data }))
  await namespace.kubectl('rollout', 'restart', 'statefulset/redis', 'statefulset/sentinel')
  for (const name of ['redis', 'sentinel']) await namespace.rolledOut('StatefulSet', name, { timeoutMs: 400_000 })
  await bothWrite()

  // A label that is right may be one that has stayed: only another master shows that the sentinels are still heard.
  await namespace.kubectl('exec', 'sentinel-0', '--', 'sh', '/scripts/switchmaster.sh', 'switchover')
  await bothWrite()
  expect(await helpers()).toEqual(before)
})
