import type { V1Job } from '@kubernetes/client-node'
import { describe, expect, it } from 'vitest'
import { connect } from '../../../src/cluster/connection.js'
import { ManifestsError } from '../../../src/errors.js'
import { failureIn } from '../../../src/operate/backup.js'
import { findCluster, redisPod } from '../../../src/operate/live-cluster.js'
import { inTime, linesOf } from '../../../src/operate/logs.js'
import { OPERATIONS, type OperationName } from '../../../src/operate/operations.js'
import { patchSet } from '../../../src/operate/patches.js'
import { doing, rehearsing } from '../../../src/operate/steps.js'
import { render } from '../../../src/render/render.js'
import { type FakeKubernetes, fakeKubernetes } from '../fake-kubernetes.js'

const SETS = '/apis/apps/v1/namespaces/shop/statefulsets'
const FLAGS = { dryRun: false, acceptDataLoss: false }
const signal = new AbortController().signal

/** The StatefulSets of clusters of these names; `''` is one without. */
const clusters = (names: readonly string[], replicas = 3) =>
  fakeKubernetes({
    '/api/v1/namespaces/shop': {},
    ...Object.fromEntries(
      names
        .flatMap((name) => render({ name: name || undefined }))
        .filter((object) => object.kind === 'StatefulSet')
        .map((set) => [`${SETS}/${set.metadata.name}`, { ...set, spec: { ...set.spec, replicas } }]),
    ),
  })

const find = async (kubernetes: FakeKubernetes, name?: string) =>
  findCluster(await connect(kubernetes.kubeConfig), 'shop', name, signal)

const refusal = (promise: Promise<unknown>): Promise<string> =>
  promise.then(
    () => 'done',
    (error) => {
      if (error instanceof ManifestsError) return error.message
      throw error
    },
  )

describe('the cluster that is meant', () => {
  it('is the only one there is, whatever its name', async () => {
    for (const name of ['', 'orders']) {
      await using kubernetes = await clusters([name])
      expect((await find(kubernetes)).prefix).toBe(name && 'orders-')
    }
  })

  it('has to be named where there are several, and has to be there', async () => {
    await using kubernetes = await clusters(['orders', 'carts'])
    expect(await refusal(find(kubernetes))).toMatch(/several clusters .* choose one of carts, orders with --name\.$/)
    expect(await refusal(find(kubernetes, 'users'))).toMatch(/^There is no cluster users .* Found: carts, orders\.$/)
    expect((await find(kubernetes, 'carts')).prefix).toBe('carts-')
    await using empty = await clusters([])
    expect(await refusal(find(empty))).toMatch(/^There is no cluster in the namespace shop/)
  })

  it('has pods that may be called with its name or without', async () => {
    await using kubernetes = await clusters(['orders'])
    const cluster = await find(kubernetes)
    expect([redisPod(cluster, 'redis-1'), redisPod(cluster, 'orders-redis-1')]).toEqual(Array(2).fill('orders-redis-1'))
    for (const other of ['redis-3', 'redis-x', 'sentinel-0', 'carts-redis-0'])
      expect(() => redisPod(cluster, other)).toThrow(/: choose one from orders-redis-0 to orders-redis-2\.$/)
  })
})

describe('an operation', () => {
  const told: string[] = []
  const say = (line: string) => told.push(line)
  const run = async (kubernetes: FakeKubernetes, operation: OperationName, steps = rehearsing(say)) => {
    told.length = 0
    await OPERATIONS[operation].run(await find(kubernetes), steps, [], FLAGS)
    return told
  }

  it('says what it would do and does nothing, where that is asked for', async () => {
    await using kubernetes = await clusters([''])
    expect(await run(kubernetes, 'hibernate')).toEqual([
      'would turn on the hibernate setting',
      expect.stringMatching(/^would wait until every Redis pod has seen/),
      'would scale redis to 0',
      'would scale sentinel to 0',
      'would wait until all pods are gone',
    ])
    expect(kubernetes.changes).toEqual([])
  })

  it('hibernates only after the pods were told, and remembers how many there were', async () => {
    await using kubernetes = await clusters(['orders'], 5)
    await run(kubernetes, 'hibernate', doing(say, 0, signal))
    expect(kubernetes.changes).toEqual([
      'PATCH /api/v1/namespaces/shop/configmaps/orders-redis-switches',
      `PATCH ${SETS}/orders-redis`,
      `PATCH ${SETS}/orders-sentinel`,
    ])
    expect(kubernetes.objects.get(`${SETS}/orders-redis`)).toMatchObject({
      metadata: { annotations: { 'switchmaster.dev/replicas-before': '5' } },
      spec: { replicas: 0 },
    })
  })

  it('that restores starts a Job as the CronJob has it, and tells it which backup, and whether it replaces data', async () => {
    await using kubernetes = await clusters(['orders'])
    const cluster = await find(kubernetes)
    const steps = doing(say, 0, signal)
    expect(await refusal(OPERATIONS.restore.run(cluster, steps, [], FLAGS))).toMatch(
      /^There is no CronJob orders-redis-restore: /,
    )
    for (const object of render({ name: 'orders', namespace: 'shop', overlays: ['backup-s3'] }))
      if (object.kind === 'CronJob')
        kubernetes.objects.set(`/apis/batch/v1/namespaces/shop/cronjobs/${object.metadata.name}`, object as never)
    expect(await refusal(OPERATIONS.replace.run(cluster, steps, ['redis-1.rdb'], FLAGS))).toMatch(
      /^Timed out after 0 s .* it is running/,
    )
    const [job] = [...kubernetes.objects]
      .filter(([path]) => path.includes('/jobs/'))
      .map(([, object]) => object as V1Job)
    const { containers = [], initContainers = [] } = job?.spec?.template.spec ?? {}
    expect([...initContainers, ...containers].map(({ name }) => name)).toEqual(['download', 'restore'])
    for (const { env } of [...initContainers, ...containers])
      expect(env).toEqual(
        expect.arrayContaining([
          { name: 'BACKUP', value: 'redis-1.rdb' },
          { name: 'REPLACE', value: 'yes' },
        ]),
      )
  })

  it('that backs up says why it fails: what the container said that did, though its pod goes on trying', () => {
    const terminated = (exitCode: number, message?: string) => ({
      terminated: { exitCode, ...(message && { message }) },
    })
    const pod = (upload: object) =>
      ({
        status: {
          initContainerStatuses: [{ name: 'backup', state: terminated(0, 'a backup of 5 keys') }],
          containerStatuses: [{ name: 'upload', ...upload }],
        },
      }) as never
    expect(failureIn(pod({ state: { running: {} } }))).toBeUndefined()
    expect(failureIn(pod({ state: { waiting: {} }, lastState: terminated(1, 'AccessDenied\n') }))).toBe(
      'upload: AccessDenied',
    )
    expect(failureIn(pod({ state: terminated(137) }))).toBe('upload: exit code 137')
  })

  it('gives up the fields that it changed, even if a controller moves its entry meanwhile', async () => {
    await using kubernetes = await clusters([''])
    const cluster = await find(kubernetes)
    let managers = ['helm', 'kube-controller-manager']
    const patchNamespacedStatefulSet = async ({ body, fieldManager }: { body: object; fieldManager: string }) => {
      if (Array.isArray(body)) {
        const index = Number(body[0].path.split('/')[3])
        if (managers[index] !== body[0].value) throw Object.assign(new Error('test failed'), { code: 422 })
        managers.splice(Number(body[1].path.split('/')[3]), 1)
      } else if ('spec' in body) managers.push(fieldManager)
      const managedFields = managers.map((manager) => ({ manager }))
      if ('spec' in body) managers = ['helm', fieldManager, 'kube-controller-manager']
      return { metadata: { managedFields } }
    }
    Object.assign(cluster.connection.apps, { patchNamespacedStatefulSet })
    await patchSet(cluster, 'redis', { spec: { replicas: 4 } })
    expect(managers).toEqual(['helm', 'kube-controller-manager'])
  })

  it('is refused where the cluster hibernates', async () => {
    await using kubernetes = await clusters([''], 0)
    expect(await refusal(run(kubernetes, 'hibernate'))).toBe('The cluster is already hibernating.')
    expect(await refusal(run(kubernetes, 'status'))).toMatch(/^The cluster is hibernating/)
  })
})

describe('logs', () => {
  it('of all pods are in the order in which they were written', () => {
    const one = linesOf('redis-0', '2026-01-01T00:00:01.5Z a b\n2026-01-01T00:00:03.000000000Z c\n')
    const other = linesOf('sentinel-0', '2026-01-01T00:00:02.000000000Z x\n')
    expect(inTime([...one, ...other]).map((line) => line.replace(/^\S+ /, ''))).toEqual([
      'redis-0    a b',
      'sentinel-0 x',
      'redis-0    c',
    ])
  })
})
