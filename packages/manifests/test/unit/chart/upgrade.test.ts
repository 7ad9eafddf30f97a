import { describe, expect, it } from 'vitest'
import { valueAt } from '../../../src/chart/places.js'
import { REFUSALS } from '../../../src/cluster/refusals.js'
import type { JsonObject } from '../../../src/kustomize/json.js'
import { fakeKubernetes } from '../fake-kubernetes.js'
import { find, helmMissing, objectsOf, parentOf, problemsOf, releaseOf } from './helm.js'

const OWNER = { 'meta.helm.sh/release-name': 'orders', 'meta.helm.sh/release-namespace': 'shop' }

/** The release orders as the API server shows it. Without `chart`, an earlier version of the chart has installed it. */
const running = ({
  chart = 'root' as string | null,
  storageClassName = 'fast' as string | null,
  replicas = 3,
  memory = '512Mi',
  redisConf = '',
  request = '64Mi',
  updateRevision = 'a',
  scripts = 'orders-redis-scripts-abc',
} = {}) => {
  const set = (component: string, storage: string) => ({
    apiVersion: 'apps/v1',
    kind: 'StatefulSet',
    metadata: {
      name: `orders-${component}`,
      namespace: 'shop',
      labels: {
        'app.kubernetes.io/name': 'switchmaster',
        'app.kubernetes.io/instance': 'orders',
        'app.kubernetes.io/component': component,
      },
      annotations: { ...OWNER, ...(chart && { 'switchmaster.dev/chart': chart }) },
    },
    spec: {
      replicas,
      template: {
        spec: {
          containers: [
            {
              name: component,
              image: 'valkey/valkey:9.0',
              env: [{ name: 'ANNOUNCE', value: 'clusterip' }],
              resources: { requests: { memory: request }, limits: { memory } },
            },
          ],
          volumes: [
            { name: 'auth', secret: { secretName: 'mine' } },
            { name: 'scripts', configMap: { name: scripts } },
            { name: 'config', projected: { sources: [{ configMap: { name: 'orders-redis-config-abc' } }] } },
          ],
        },
      },
      volumeClaimTemplates: [
        { spec: { ...(storageClassName && { storageClassName }), resources: { requests: { storage } } } },
      ],
    },
    status: { replicas, readyReplicas: replicas, updatedReplicas: replicas, currentRevision: 'a', updateRevision },
  })
  const object = (kind: string, data: JsonObject) => ({ apiVersion: 'v1', kind, metadata: { name: 'any' }, data })
  const [x, y] = [btoa('x'), btoa('y')]
  return fakeKubernetes({
    '/apis/apps/v1/namespaces/shop/statefulsets/orders-redis': set('redis', '8Gi'),
    '/apis/apps/v1/namespaces/shop/statefulsets/orders-sentinel': set('sentinel', '64Mi'),
    '/api/v1/namespaces/shop/configmaps/orders-redis-config-abc': object('ConfigMap', {
      'master-name': 'mymaster',
      sentinels: '3',
      'redis.conf': redisConf,
    }),
    '/api/v1/namespaces/shop/secrets/mine': object('Secret', { password: x, 'sentinel-password': x, next: y }),
    '/api/v1/namespaces/shop/secrets/copy': object('Secret', { 'redis-password': x }),
    '/api/v1/namespaces/shop/secrets/other': object('Secret', { password: y, 'sentinel-password': y }),
    '/api/v1/namespaces/shop/secrets/half': object('Secret', { password: x }),
  })
}

const SAME = {
  auth: { existingSecret: 'mine' },
  persistence: { storageClass: 'fast' },
  image: { repository: 'valkey/valkey', tag: '9.0' },
}
const NEW_PASSWORD = 'the passwords cannot change together with the Secret or its keys'
const classChanges = (set: string) =>
  REFUSALS.storageClassChanges(`orders-${set}`, 'StorageClass fast', 'StorageClass slow')

describe.skipIf(helmMissing)('an upgrade of a running release', { timeout: 60_000 }, () => {
  it.for([
    { from: 3, to: 1, jobs: 1 },
    { from: 3, to: 2, jobs: 0 },
    { from: 1, to: 1, jobs: 0 },
  ])('from $from pods to $to has $jobs Jobs that let the last pod write', async ({ from, to, jobs }) => {
    await using kubernetes = await running({ replicas: from })
    const objects = await objectsOf({ ...SAME, replica: { replicaCount: to } }, { cluster: kubernetes.kubeConfig })
    expect(objects.filter(({ kind }) => kind === 'Job')).toHaveLength(jobs)
  })

  it.for<[string, JsonObject, string[]]>([
    ['no change', {}, []],
    [
      'another Secret with the same password, and more pods',
      { auth: { existingSecret: 'copy', existingSecretPasswordKey: 'redis-password' }, replica: { replicaCount: 5 } },
      [],
    ],
    [
      'an image that cannot read the data, another StorageClass, and no password',
      {
        image: { repository: 'valkey/valkey', tag: '8.1' },
        persistence: { storageClass: 'slow' },
        auth: { enabled: false },
      },
      [
        classChanges('sentinel'),
        classChanges('redis'),
        REFUSALS.dataUnreadable('orders-redis', 'valkey/valkey:9.0', 'valkey/valkey:8.1'),
        REFUSALS.passwordComesOrGoes('shop', 'orders-redis-auth', 'leave auth as it was'),
      ],
    ],
    [
      'other sizes, TLS, and a Secret without a key',
      {
        persistence: { storageClass: 'fast', size: '9Gi' },
        sentinel: { persistence: { size: '1Gi' } },
        tls: { enabled: true },
        auth: { existingSecret: 'half' },
      },
      [
        REFUSALS.secretLacksKeys('half', 'shop', 'sentinel-password'),
        'sentinel.persistence.size is 1Gi, the volumes have 64Mi',
        'persistence.size is 9Gi, the volumes have 8Gi',
        'tls.enabled cannot change',
      ],
    ],
    [
      'cache, other sentinels, another master name, host names, and another Secret with a new password',
      {
        cache: { enabled: true },
        sentinel: { replicaCount: 5, masterSet: 'shop' },
        useHostnames: true,
        auth: { existingSecret: 'other' },
      },
      [
        'cache.enabled cannot change',
        'sentinel.replicaCount cannot change from 3 to 5',
        'sentinel.masterSet cannot change from mymaster to shop',
        NEW_PASSWORD,
        'useHostnames cannot change',
      ],
    ],
    ['a new password in the values instead of the Secret', { auth: { password: 'other' } }, [NEW_PASSWORD]],
    [
      'another key with a new password',
      { auth: { existingSecret: 'mine', existingSecretPasswordKey: 'next' } },
      [NEW_PASSWORD],
    ],
    [
      'a Secret that does not exist',
      { auth: { existingSecret: 'typo' } },
      ['names the Secret typo, which does not exist'],
    ],
    ['another name', { fullnameOverride: 'basket' }, ['would change from shop/orders to shop/basket']],
    ['another namespace', { namespaceOverride: 'data' }, ['would change from shop/orders to data/orders']],
  ])('with %s', async ([, changed, problems]) => {
    await using kubernetes = await running()
    expect(await problemsOf({ ...SAME, ...changed }, { cluster: kubernetes.kubeConfig })).toEqual(
      problems.map((problem) => expect.stringContaining(problem)),
    )
  })

  it("keeps the applications' passwords when it moves to another Secret", async () => {
    await using kubernetes = await running()
    const mine = kubernetes.objects.get('/api/v1/namespaces/shop/secrets/mine') as { data: Record<string, string> }
    mine.data['program-password'] = btoa('kept')
    const problems = (auth: JsonObject) => problemsOf({ ...SAME, auth }, { cluster: kubernetes.kubeConfig })
    expect(await problems({ password: 'x' })).toEqual([expect.stringContaining('must have the same program-password')])
    expect(await problems({ password: 'x', users: { program: { password: 'kept' } } })).toEqual([])
  })

  it('may change passwords, addresses and the master name while the cluster is hibernated', async () => {
    await using kubernetes = await running({ replicas: 0 })
    const changed = { auth: { enabled: false }, useHostnames: true, sentinel: { masterSet: 'shop' } }
    expect(await problemsOf({ ...SAME, ...changed }, { cluster: kubernetes.kubeConfig })).toEqual([])
  })

  it('gets a warning for unsafe memory settings that it already has, and a refusal for new ones', async () => {
    await using kubernetes = await running({ memory: '1Gi', redisConf: 'maxmemory 4gb' })
    const options = { cluster: kubernetes.kubeConfig }
    const values = (memory: string, commonConfiguration: string) => ({
      ...SAME,
      replica: { resources: { limits: { memory } } },
      commonConfiguration,
    })
    const { warnings } = await releaseOf(values('1024Mi', 'maxmemory 4096mb\nhz 20'), options)
    expect(warnings).toEqual([expect.stringContaining('maxmemory (4096Mi) must stay')])
    expect(await problemsOf(values('1Gi', 'maxmemory 4gb\nrepl-backlog-size 4gb'), options)).toEqual([
      expect.stringMatching(/^repl-backlog-size/),
    ])
    expect(await problemsOf(values('512Mi', 'maxmemory 4gb'), options)).toEqual([expect.stringMatching(/^maxmemory/)])
  })

  it('gets a warning for a misread request or a refused line that it already has', async () => {
    await using kubernetes = await running({ request: '512m', redisConf: 'hz2 1' })
    const values = { ...SAME, replica: { resources: { requests: { memory: '512m' } } }, commonConfiguration: 'hz2 1' }
    expect((await releaseOf(values, { cluster: kubernetes.kubeConfig })).warnings).toEqual([
      expect.stringContaining('requests.memory is 512m'),
      expect.stringContaining('hz2 in redis.conf'),
    ])
  })

  it.for([
    {
      rollout: 'a finished',
      updateRevision: 'a',
      kept: ['core-scripts-ffffffffff', 'scripts-bbbbbbbbbb'],
      previous: /\nhz 30$/,
    },
    {
      rollout: 'a reverted',
      updateRevision: 'a',
      scripts: 'orders-redis-scripts-eeeeeeeeee',
      kept: ['core-scripts-ffffffffff', 'scripts-bbbbbbbbbb', 'scripts-eeeeeeeeee'],
      previous: /\nhz 30$/,
    },
    {
      rollout: 'a stuck',
      updateRevision: 'b',
      kept: ['config-aaaaaaaaaa', 'core-scripts-ffffffffff', 'scripts-bbbbbbbbbb', 'scripts-eeeeeeeeee'],
      previous: /^hz 20$/,
    },
  ])('keeps what pods may still need after $rollout rollout', async ({ kept, previous, rollout: _, ...live }) => {
    await using kubernetes = await running({ ...live, redisConf: 'hz 30' })
    const configMaps = async () =>
      (await objectsOf(SAME, { cluster: kubernetes.kubeConfig })).filter(({ kind }) => kind === 'ConfigMap')
    const nameOf = (object: JsonObject) => String(valueAt(object, ['metadata', 'name']))
    const store = (name: string, annotations: JsonObject, data: JsonObject = { key: name }) =>
      kubernetes.objects.set(`/api/v1/namespaces/shop/configmaps/${name}`, {
        apiVersion: 'v1',
        kind: 'ConfigMap',
        metadata: { name, namespace: 'shop', labels: { 'app.kubernetes.io/instance': 'orders' }, annotations },
        data,
      })
    const own = (await configMaps()).map(nameOf)
    for (const name of own) store(name, OWNER, { 'previous-redis.conf': 'hz 20' })
    store('orders-redis-config-aaaaaaaaaa', { ...OWNER, 'switchmaster.dev/superseded': 'true' })
    store('orders-redis-scripts-eeeeeeeeee', { ...OWNER, 'switchmaster.dev/superseded': 'true' })
    store('orders-redis-scripts-bbbbbbbbbb', OWNER)
    store('orders-redis-core-scripts-ffffffffff', OWNER)
    store('orders-redis-scripts-cccccccccc', {})
    store('orders-extra-dddddddddd', OWNER)

    const objects = await configMaps()
    const names = kept.map((name) => `orders-redis-${name}`)
    expect(objects.map(nameOf).sort()).toEqual([...own, ...names].sort())
    for (const name of names) expect(find(objects, 'ConfigMap', name)?.data).toEqual({ key: name })
    expect(JSON.stringify(objects.map(({ metadata }) => metadata))).not.toContain('resource-policy')
    const switches = find(objects, 'ConfigMap', 'orders-redis-switches')
    expect(valueAt(switches, ['data', 'previous-redis.conf'])).toMatch(previous)
  })

  it('keeps the names and claim templates of an alias that an earlier version installed', async () => {
    await using kubernetes = await running({ chart: null, storageClassName: null })
    using parent = parentOf('cache')
    const values = { global: { storageClass: 'ignored-before' }, cache: { ...SAME, persistence: {} } }
    const objects = await objectsOf(values, { chart: parent.path, cluster: kubernetes.kubeConfig })
    const set = find(objects, 'StatefulSet', 'orders-redis')
    expect(valueAt(set, ['spec', 'volumeClaimTemplates', 'data', 'spec'])).not.toHaveProperty('storageClassName')
    expect(valueAt(set, ['metadata', 'annotations'])).toEqual({
      'switchmaster.dev/chart': 'charts/cache',
      'switchmaster.dev/ignores-global-storage-class': 'true',
      'switchmaster.dev/template-hash': expect.any(String),
    })
  })

  it('may add a second alias beside the first', async () => {
    await using kubernetes = await running({ chart: 'charts/cache' })
    using parent = parentOf('cache', 'queue')
    const objects = await objectsOf(
      { cache: SAME, queue: SAME },
      { chart: parent.path, cluster: kubernetes.kubeConfig },
    )
    expect(['orders-redis', 'orders-queue-redis'].filter((name) => !find(objects, 'StatefulSet', name))).toEqual([])
  })
})
