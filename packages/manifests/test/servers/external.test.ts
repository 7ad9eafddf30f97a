import { writeFileSync } from 'node:fs'
import { type AddressInfo, connect, createServer, type Server } from 'node:net'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { Redis } from '../../../client/dist/import.mjs'
import { ScriptedCluster } from './scripted-cluster.js'
import type { ScriptedPod } from './scripted-pod.js'
import { restarted, waiting } from './waiting.js'

/** A load balancer in front of one pod. */
const balancer = async (port: number): Promise<Server> => {
  const server = createServer((outer) => {
    const inner = connect(port, '127.0.0.1')
    outer.pipe(inner).pipe(outer)
    for (const [one, other] of [
      [outer, inner],
      [inner, outer],
    ] as const)
      one.on('error', () => other.destroy()).on('close', () => other.destroy())
  })
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
  return server
}

/** Gives each pod one, and tells those that start from now on; resolves with their ports, in the order of the pods. */
const opened = async (cluster: ScriptedCluster) => {
  const balancers = await Promise.all(cluster.pods.map(({ port }) => balancer(port)))
  const ports = balancers.map((server) => (server.address() as AddressInfo).port)
  for (const [index, { name }] of cluster.pods.entries())
    writeFileSync(join(cluster.config, `${name}-external`), `127.0.0.1:${ports[index]}`)
  return {
    ports,
    [Symbol.dispose]: () => {
      for (const server of balancers) server.close()
    },
  }
}

test('a cluster gets addresses for programs outside while it hibernates, and they follow it there', async () => {
  await using cluster = await ScriptedCluster.prepare({}, 'for-all')
  for (const pod of cluster.pods) pod.start()
  const first = await cluster.healthy()
  await first.ask('SET', 'kept', 'yes')

  const set = (name: string, value: string): void => writeFileSync(join(cluster.config, name), value)
  set('hibernate', 'true')
  for (const pod of cluster.pods) await pod.terminate()
  set('hibernate', 'false')
  using outside = await opened(cluster)
  for (const pod of cluster.pods) pod.start()

  const redis = new Redis({
    sentinels: outside.ports.slice(3).map((port) => ({ host: '127.0.0.1', port })),
    password: 'for-all',
    sentinelPassword: 'for-all',
    timing: { discoveryTimeoutMs: 60_000 },
  })
  redis.on('error', () => {})
  const masterOutside = (): number => outside.ports.indexOf(redis.topology.master?.port ?? 0)
  expect(await redis.get('kept')).toBe('yes')
  expect(cluster.pods[masterOutside()]).toBe(first)
  const { output } = await first.run('switchmaster.sh', 'switchover')
  expect(output).toContain('switched over to')
  await redis.set('kept', 'still')
  await redis.wait(2, 5_000)
  const second = cluster.pods[masterOutside()]
  expect(second).not.toBe(first)
  await second?.kill()
  expect(await redis.get('kept')).toBe('still')
  expect(cluster.nodes).toContain(cluster.pods[masterOutside()])
  expect(cluster.pods[masterOutside()]).not.toBe(second)
  await redis.close()
})

test('pods that are to announce other addresses than those that live wait, and the cluster goes on', async () => {
  await using cluster = await ScriptedCluster.prepare({}, 'for-all')
  for (const pod of cluster.pods) pod.start()
  const master = await cluster.healthy()
  const replica = cluster.nodes.find((node) => node !== master) as ScriptedPod
  using _outside = await opened(cluster)
  for (const pod of [replica, cluster.sentinels[2] as ScriptedPod]) await waiting(pod, await restarted(pod))
  expect(await master.ask('SET', 'goes', 'on')).toBe('OK')
})
