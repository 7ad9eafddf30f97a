import { afterAll, describe, expect, it } from 'vitest'
import { chart } from '../../../src/chart/chart.js'
import { SWITCHES } from '../../../src/chart/switches.js'
import { losesData } from '../../../src/cluster/data-formats.js'
import { REFUSALS } from '../../../src/cluster/refusals.js'
import type { JsonObject } from '../../../src/kustomize/json.js'
import { inOrder } from '../../../src/kustomize/order.js'
import type { RenderOptions } from '../../../src/options/options.js'
import { knownOverlays } from '../../../src/options/overlays.js'
import { manifestsFolder, readFolder } from '../../../src/render/manifests-folder.js'
import { render } from '../../../src/render/render.js'
import { fakeKubernetes } from '../fake-kubernetes.js'
import { helmMissing, openChart } from './helm.js'

const files = helmMissing === undefined ? chart('1.2.3') : new Map<string, string>()
const charted = openChart(files)
afterAll(() => charted[Symbol.dispose]())

/** What the values of the chart are for each overlay. */
const VALUES: Readonly<Record<string, JsonObject>> = {
  tls: { tls: { enabled: true } },
  hostnames: { useHostnames: true },
  metrics: { metrics: { enabled: true } },
  haproxy: { haproxy: { enabled: true } },
  'role-labels': { roleLabels: { enabled: true } },
  'ha-zones': { podAntiAffinityPreset: 'hard' },
  cache: { cache: { enabled: true } },
  'user-assigned': { userAssigned: { enabled: true } },
  backup: { backup: { enabled: true } },
  'backup-s3': { backup: { s3: { enabled: true } } },
  valkey: { image: { repository: 'valkey/valkey', tag: '8.1' } },
  kind: {
    replica: { resources: { requests: { cpu: '20m', memory: '96Mi' }, limits: { memory: '256Mi' } } },
    sentinel: { resources: { requests: { cpu: '10m', memory: '32Mi' }, limits: { memory: '64Mi' } } },
  },
}

/** No password, unless there is one in the values. */
const OPEN = { enabled: false }

/** The objects as Helm and as the loader make them, both in the order of the latter. */
const both = (values: JsonObject, options: RenderOptions) => ({
  helm: inOrder(charted.template('orders', { auth: OPEN, ...values }) as JsonObject[]),
  loader: render({ name: 'orders', namespace: 'shop', noPassword: values.auth === undefined, ...options }),
})

describe('the chart', { timeout: 60_000 }, () => {
  it('has a value for every overlay', () => {
    const overlays = knownOverlays(readFolder(manifestsFolder()))
    expect(overlays.filter((name) => VALUES[name] === undefined)).toEqual([])
    expect(Object.keys(SWITCHES).filter((name) => !overlays.includes(name))).toEqual([])
  })

  it('is clean for helm lint', (context) => {
    if (helmMissing) context.skip(helmMissing)
    expect(charted.lint({ auth: OPEN })).toContain('0 chart(s) failed')
  })

  it('tests a release with a user that the namespace allows', (context) => {
    if (helmMissing) context.skip(helmMissing)
    const users = (values: JsonObject) =>
      JSON.stringify(charted.tests('orders', { auth: OPEN, ...values })).match(/"runAsUser":\d+/g)
    expect(users({})).toEqual(['"runAsUser":999'])
    expect(users(VALUES['user-assigned'] ?? {})).toBeNull()
  })

  for (const overlays of [[], ...Object.keys(VALUES).map((name) => [name])])
    it(`makes the same objects as the loader with ${overlays.join() || 'no overlay'}`, (context) => {
      if (helmMissing) context.skip(helmMissing)
      const { helm, loader } = both(VALUES[overlays.join()] ?? {}, { overlays })
      expect(helm).toEqual(loader)
    })

  it.for<[string, JsonObject, RenderOptions]>([
    [
      'overlays beside each other',
      { ...VALUES.tls, ...VALUES.metrics, ...VALUES['ha-zones'], ...VALUES.cache, ...VALUES.backup, ...VALUES.valkey },
      { overlays: ['tls', 'metrics', 'ha-zones', 'cache', 'backup', 'valkey'] },
    ],
    [
      'sizes, times and names',
      {
        replica: { replicaCount: 7 },
        sentinel: { replicaCount: 5, masterSet: 'one', downAfterMilliseconds: 1000, failoverTimeout: 3_600_000 },
        persistence: { size: '1Gi', storageClass: 'fast' },
        commonLabels: { team: 'a' },
      },
      {
        replicas: 7,
        sentinels: 5,
        masterName: 'one',
        downAfterMs: 1000,
        failoverTimeoutMs: 3_600_000,
        storageSize: '1Gi',
        storageClass: 'fast',
        labels: { team: 'a' },
      },
    ],
    [
      'lines for redis.conf',
      { commonConfiguration: 'maxmemory 1gb\nsave ""' },
      { redisConf: 'maxmemory 1gb\nsave ""' },
    ],
    ['a password', { auth: { password: 'p"\\ :#' } }, { password: 'p"\\ :#' }],
    [
      'a Secret of the user and everything that reads it',
      { auth: { existingSecret: 'mine' }, ...VALUES.metrics, ...VALUES.haproxy, ...VALUES['role-labels'] },
      { secret: 'mine', overlays: ['metrics', 'haproxy', 'role-labels'] },
    ],
  ])('makes the same objects as the loader with %s', ([, values, options], context) => {
    if (helmMissing) context.skip(helmMissing)
    const { helm, loader } = both(values, options)
    expect(helm).toEqual(loader)
  })

  it.for<[JsonObject, RegExp]>([
    [{ replica: { replicaCount: 12 } }, /'\/replica\/replicaCount': maximum: got 12, want 10/],
    [{ sentinel: { replicaCount: 4 } }, /'\/sentinel\/replicaCount': value must be one of 3, 5, 7, 9/],
    [{ sentinel: { quorum: 1 } }, /\n- sentinel\.quorum is 1: of 3 sentinels it is always 2, so leave it out\n/],
    [{ replicas: 5 }, /\n- replicas is a value of another chart: write replica\.replicaCount\n/],
    [
      { master: { count: 1 }, replica: { replicacount: 1 } },
      /\n- master is .*\n- there is no value replica\.replicacount: /,
    ],
    [
      { ...VALUES.tls, ...VALUES.haproxy },
      /\n- haproxy\.enabled and tls\.enabled exclude each other: the health checks of HAProxy/,
    ],
    [{ image: { tag: 'latest' } }, /\n- image\.tag is "latest": .* write one with a version, like 8\.0\n/],
    [{ persistence: { size: 8 } }, /\n- persistence\.size is "8": write a quantity with its unit, like 10Gi\n/],
    [{}, /\n- there is no password: name a Secret .* or set auth\.enabled to false\n/],
    [{ auth: { enabled: false, password: 'x' } }, /\n- auth\.enabled is false, and there is a password: /],
    [{ auth: { existingSecret: 'mine', password: 'x' } }, /\n- auth has an existingSecret and a password: /],
    [{ commonLabels: { 'redis-client': 'x' } }, /\n- the label redis-client is the chart's own/],
    [{ fullnameOverride: 'a'.repeat(44) }, /\n- a+ has 44 characters, 43 at most/],
  ])('refuses %j in a sentence', ([values, sentence], context) => {
    if (helmMissing) context.skip(helmMissing)
    expect(() => charted.template('orders', values)).toThrow(sentence)
  })

  describe('beside a cluster that runs', () => {
    const secret = (data: JsonObject) => ({ apiVersion: 'v1', kind: 'Secret', data })
    const spec = {
      template: {
        spec: {
          containers: [{ name: 'redis', image: 'valkey/valkey:9.0' }],
          volumes: [{ name: 'auth', secret: { secretName: 'mine' } }],
        },
      },
      volumeClaimTemplates: [{ spec: { storageClassName: 'fast', resources: { requests: { storage: '8Gi' } } } }],
    }
    const status = { replicas: 3, readyReplicas: 3, currentRevision: 'a', updateRevision: 'a' }
    const running = () =>
      fakeKubernetes({
        '/apis/apps/v1/namespaces/shop/statefulsets/orders-redis': {
          apiVersion: 'apps/v1',
          kind: 'StatefulSet',
          metadata: { name: 'orders-redis' },
          spec,
          status,
        },
        '/api/v1/namespaces/shop/secrets/mine': secret({ password: 'eA==', 'sentinel-password': 'eA==' }),
        '/api/v1/namespaces/shop/secrets/half': secret({ password: 'eA==' }),
      })
    const same = {
      auth: { existingSecret: 'mine' },
      persistence: { storageClass: 'fast' },
      image: { repository: 'valkey/valkey', tag: '9.0' },
    }

    it.for<[string, JsonObject, string | undefined]>([
      ['nothing that changes', {}, undefined],
      ['another password', { auth: { password: 'other' } }, undefined],
      [
        'an image that cannot read the data',
        { image: { repository: 'valkey/valkey', tag: '8.1' } },
        REFUSALS.dataUnreadable('orders-redis', 'valkey/valkey:9.0', 'valkey/valkey:8.1'),
      ],
      [
        'another StorageClass',
        { persistence: { storageClass: 'slow' } },
        REFUSALS.storageClassChanges('orders-redis', 'StorageClass fast', 'StorageClass slow'),
      ],
      ['another size', { persistence: { storageClass: 'fast', size: '9Gi' } }, 'persistence.size is 9Gi, the volumes'],
      [
        'no password where there is one',
        { auth: OPEN },
        REFUSALS.passwordComesOrGoes('shop', 'orders-redis-auth', 'leave auth as it was'),
      ],
      [
        'a Secret without a key',
        { auth: { existingSecret: 'half' } },
        REFUSALS.secretLacksKeys('half', 'shop', 'sentinel-password'),
      ],
    ])('says what the loader says of %s', async ([, changed, sentence], context) => {
      if (helmMissing) context.skip(helmMissing)
      await using kubernetes = await running()
      const said = await charted.refusal(kubernetes.kubeConfig, 'orders', { ...same, ...changed })
      expect(said.split('\n- ').slice(1)).toEqual(sentence === undefined ? [] : [expect.stringContaining(sentence)])
    })
  })

  it('agrees with the loader on every image that may follow another', (context) => {
    if (helmMissing) context.skip(helmMissing)
    const images = ['redis:7.0', 'redis:7', 'redis:8.6.1-alpine', 'valkey:8', 'mirror:5000/valkey/valkey:9.0', 'own:1']
    const pairs = images.flatMap((before) => images.map((after) => [before, after]))
    const asks =
      '{{ range .Values.pairs }}\n---\nmetadata: {}\nloses: {{ include "switchmaster.losesData" . | quote }}{{ end }}'
    using alone = openChart(
      new Map([...files].filter(([path]) => /\.tpl$|^Chart/.test(path)).concat([['templates/asks.yaml', asks]])),
    )
    expect(alone.template('orders', { pairs })).toEqual(
      pairs.map(([before, after]) => ({ metadata: {}, loses: losesData(before, after) ? 'yes' : '' })),
    )
  })
})
