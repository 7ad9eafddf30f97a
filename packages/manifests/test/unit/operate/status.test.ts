import type { Writable } from 'node:stream'
import { describe, expect, it } from 'vitest'
import { systemClock } from '../../../src/cluster/clock.js'
import { whereaboutsOf } from '../../../src/operate/forward/whereabouts.js'
import type { LiveCluster } from '../../../src/operate/live-cluster.js'
import { masterOf, statusOf } from '../../../src/operate/status.js'
import { withFullNames } from '../../../src/operate/status-report.js'

const PODS = ['redis-0', 'redis-1', 'sentinel-0', 'sentinel-1', 'sentinel-2']
const HEALTHY = [
  'redis redis-0 10.0.0.1:6379 serves slave 0 9 up 10.0.0.2:6379',
  'redis redis-1 10.0.0.2:6379 serves master 0 9 - -',
  'redis redis-2 10.0.0.3:6379 silent',
  'sentinel sentinel-0 names 10.0.0.2:6379 1',
  'master: redis-1 10.0.0.2:6379',
  'exit code 0',
].join('\n')

/** The cluster `orders`. Each pod prints the next of its `outputs`, then keeps printing the last one. */
const clusterWith = (
  outputs: Record<string, (string | Error)[]>,
  running = PODS,
  commands: string[] = [],
): LiveCluster => {
  const items = running.map((pod) => {
    const name = pod.replace(/-\d$/, '')
    return {
      metadata: { name: `orders-${pod}`, labels: { 'app.kubernetes.io/component': name } },
      status: {
        conditions: [{ type: 'Ready', status: 'True' }],
        containerStatuses: [{ name, state: { running: {} } }],
      },
    }
  })
  const exec = async (_: string, pod: string, __: string, command: string[], sink: Writable, ...rest: unknown[]) => {
    commands.push(command.join(' '))
    const queue = outputs[pod.replace('orders-', '')] ?? [HEALTHY]
    const output = queue.length > 1 ? queue.shift() : queue[0]
    if (output instanceof Error) throw output
    sink.write(output, rest.at(-1) as () => void)
    return { on: () => {}, close: () => {} }
  }
  const core = {
    listNamespacedPod: async () => ({ items }),
    listNamespacedService: async () => ({
      items: ['orders-redis-0', 'orders-redis-sentinel', 'basket-redis-0', 'orders-sentinel-1'].map((name, index) => ({
        metadata: { name },
        spec: { clusterIP: `10.0.1.${index}` },
      })),
    }),
    listNamespacedPersistentVolumeClaim: async () => ({ items: [] }),
  }
  return {
    connection: { core, exec: { exec }, clock: systemClock, retryForMs: 0 },
    prefix: 'orders-',
    configured: { redis: 2, sentinel: 3 },
    redis: { metadata: { name: 'orders-redis' }, spec: { replicas: 2 } },
    sentinel: { metadata: { name: 'orders-sentinel' }, spec: { replicas: 3 } },
    subject: { workloads: [{ labels: {} }] },
    signal: new AbortController().signal,
  } as unknown as LiveCluster
}

describe('status', () => {
  it('prints pod names that kubectl accepts', async () => {
    const text = await statusOf(clusterWith({}))
    expect(text).toMatch(/^master: orders-redis-1 /m)
    expect(text).toMatch(/^sentinel orders-sentinel-0 names /m)
    expect(withFullNames('redis-0 a-redis-0.shop.svc:1 to redis-1.', 'a-')).toBe(
      'a-redis-0 a-redis-0.shop.svc:1 to a-redis-1.',
    )
  })

  it.each([
    ['PROBLEM: no majority\nexit code 1', 'PROBLEM: orders-sentinel-2: no majority'],
    ['sh: cannot fork\nexit code 2', 'orders-sentinel-2: sh: cannot fork'],
    [new Error('node is gone'), 'Cannot run a command in orders-sentinel-2: node is gone'],
  ])('fails if only the last sentinel reports %j', async (output, problem) => {
    await expect(statusOf(clusterWith({ 'sentinel-2': [output] }))).rejects.toMatchObject({
      code: 'NOT_READY',
      message: expect.stringContaining(problem),
    })
  })

  it('lists a problem that every pod reports once', async () => {
    const full = 'master: redis-1 10.0.0.2:6379\nPROBLEM: the master redis-1 does not accept writes: OOM\nexit code 1'
    const message = await statusOf(clusterWith(Object.fromEntries(PODS.map((pod) => [pod, [full]])))).catch(String)
    expect(message.match(/^PROBLEM.*/gm)).toEqual(['PROBLEM: the master orders-redis-1 does not accept writes: OOM'])
  })

  it("passes the live addresses of the pods' Services to the script", async () => {
    const commands: string[] = []
    await statusOf(clusterWith({}, PODS, commands))
    expect(commands[0]).toContain("SERVICE_ADDRESSES='redis-0=10.0.1.0 sentinel-1=10.0.1.3'")
  })

  it('fails if a pod is not running', async () => {
    await expect(statusOf(clusterWith({}, PODS.slice(1)))).rejects.toThrow('orders-redis-0 is not running')
  })

  it('passes if a peer misses only one timeout', async () => {
    const slowOnce = { 'redis-0': [`sentinel sentinel-1 silent\n${HEALTHY}`, HEALTHY] }
    expect(await statusOf(clusterWith(slowOnce))).toContain('master: ')
  })
})

it('the master is found in a degraded cluster, so that a switchover remains possible', async () => {
  const degraded = {
    'sentinel-0': ['PROBLEM: no majority\nexit code 1'],
    'sentinel-1': ['master: redis-0 10.0.0.1:6379\nPROBLEM: sentinel-0 refuses\nexit code 1'],
  }
  expect(await masterOf(clusterWith(degraded))).toBe('orders-redis-0')
  await expect(masterOf(clusterWith(degraded, ['sentinel-0']))).rejects.toThrow('No pod can name the master')
})

it.each([
  ['another sentinel', ['sentinel-0', 'sentinel-1']],
  ['a Redis pod', ['sentinel-0', 'sentinel-1', 'sentinel-2', 'redis-0']],
])('forward asks %s for the addresses if pods on lost nodes are still listed as running', async (_, lost) => {
  const outputs = PODS.map((pod) => [
    pod,
    [lost.includes(pod) ? new Error('no route to host') : 'redis-0 10.0.0.1 6379 6379\nexit code 0'],
  ])
  expect((await whereaboutsOf(clusterWith(Object.fromEntries(outputs)))).servers).toHaveLength(1)
})
