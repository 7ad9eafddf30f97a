import { describe, expect, it } from 'vitest'
import { valueAt } from '../../../src/chart/places.js'
import type { Json, JsonObject } from '../../../src/kustomize/json.js'
import { readFolder } from '../../../src/render/manifests-folder.js'
import { CHART, find, folderWith, HELMS, helmMissing, objectsOf, parentOf, problemsOf, runHelm } from './helm.js'

const auth = { password: 'x' }

/** Returns a reader for places such as `StatefulSet/orders-redis/spec/replicas`. */
const placesIn = (objects: readonly JsonObject[]) => (place: string) => {
  const [kind = '', name = '', ...path] = place.split('/')
  return valueAt(find(objects, kind, name), path)
}
const REDIS = 'StatefulSet/orders-redis/spec/template'
const SENTINEL = 'StatefulSet/orders-sentinel/spec/template'

describe.skipIf(helmMissing)('the values of the chart', { timeout: 60_000 }, () => {
  it.for(HELMS)("keep users' text as text with %s", async (helm) => {
    const texts = {
      word: 'yes',
      octal: '0123',
      quotes: `it's "quoted": #1 \\`,
      lines: ' a\n\n---\nb: c\n',
      vault: '{{- with secret "db" -}}{{ .Data.password }}{{- end }}',
    }
    const given = {
      ...texts,
      number: 12_345_678,
      flag: true,
      tpl: '{{ .Release.Name }}: "on"',
      escaped: '{{ "{{" }} x }}',
    }
    const wanted = { ...texts, number: '12345678', flag: 'true', tpl: 'orders: "on"', escaped: '{{ x }}' }
    const extraEnvVars = Object.entries(given).map(([name, value]) => ({ name, value }))
    const values = {
      auth: { password: '{{ .Release.Name }}' },
      commonLabels: { cost: 1234, on: 'no' },
      commonAnnotations: given,
      replica: { podLabels: { cost: 'y' }, extraEnvVars, priorityClassName: 'off' },
      sentinel: { masterSet: 'on' },
      extraDeploy: [
        { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'a' }, data: texts },
        'apiVersion: v1\nkind: Secret\nmetadata: { name: {{ .Release.Name }} }',
        ['b', 'c'].map((name) => `--- # ${name}\napiVersion: v1\nkind: Secret\nmetadata: { name: ${name} }\n`).join(''),
      ],
    }
    const at = placesIn(await objectsOf(values, { helm }))
    expect(at('Service/orders-redis-0/metadata')).toMatchObject({
      annotations: wanted,
      labels: { cost: '1234', on: 'no' },
    })
    expect(at(`${REDIS}/metadata`)).toMatchObject({ annotations: wanted, labels: { cost: 'y' } })
    for (const [name, value] of Object.entries(wanted))
      expect(at(`${REDIS}/spec/containers/redis/env/${name}/value`)).toBe(value)
    expect(at(`${REDIS}/spec/priorityClassName`)).toBe('off')
    expect(at('Secret/orders-redis-auth/data/password')).toBe(btoa('{{ .Release.Name }}'))
    expect(at('ConfigMap/a/data')).toEqual(texts)
    for (const name of ['orders', 'b', 'c']) expect(at(`Secret/${name}/kind`)).toBe('Secret')
  })

  it('fit the defaults to what is given, and follow the precedence of global values', async () => {
    const nodeAffinity = { requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms: [] } }
    const at = placesIn(
      await objectsOf({
        auth: { existingSecret: 'theirs', existingSecretPasswordKey: 'redis-password' },
        global: {
          storageClass: 'fast',
          defaultStorageClass: 'slow',
          imageRegistry: 'mirror/',
          imagePullSecrets: ['a', { name: 'b' }],
        },
        image: { registry: 'other', pullSecrets: ['a'], pullPolicy: 'Always' },
        replica: {
          resources: { limits: { memory: '256Mi' } },
          affinity: { nodeAffinity },
          pdb: { minAvailable: '50%' },
        },
        sentinel: {
          resources: { requests: { memory: '1Gi' } },
          persistence: { storageClass: '-', size: '1Gi' },
          pdb: { create: false },
        },
        metrics: { enabled: true },
        networkPolicy: {
          ingressNSMatchLabels: { team: 'a' },
          allowExternalEgress: true,
          metrics: { allowExternal: true },
        },
      }),
    )
    expect(at(`${REDIS}/spec/containers/redis`)).toMatchObject({
      image: 'mirror/redis:8.0',
      imagePullPolicy: 'Always',
      resources: { requests: { cpu: '100m', memory: '256Mi' }, limits: { memory: '256Mi' } },
    })
    expect(at(`${SENTINEL}/spec/containers/sentinel/resources/limits`)).toEqual({ memory: '1Gi' })
    expect(at(`${REDIS}/spec/imagePullSecrets`)).toEqual([{ name: 'a' }, { name: 'b' }])
    expect(at(`${REDIS}/spec/affinity`)).toEqual({ nodeAffinity, podAntiAffinity: expect.anything() })
    expect(at(`${SENTINEL}/spec/volumes/auth/secret/items`)).toEqual(
      expect.arrayContaining(['password', 'sentinel-password'].map((path) => ({ key: 'redis-password', path }))),
    )
    expect(at('StatefulSet/orders-redis/spec/volumeClaimTemplates/data/spec/storageClassName')).toBe('fast')
    expect(at('StatefulSet/orders-sentinel/spec/volumeClaimTemplates/data/spec')).toMatchObject({
      storageClassName: '',
      resources: { requests: { storage: '1Gi' } },
    })
    expect(at('PodDisruptionBudget/orders-redis/spec/minAvailable')).toBe('50%')
    expect(at('PodDisruptionBudget/orders-redis/spec/maxUnavailable')).toBeUndefined()
    expect(at('PodDisruptionBudget/orders-sentinel')).toBeUndefined()
    expect(at('NetworkPolicy/orders-redis-extra/spec')).toMatchObject({
      ingress: [
        { from: [{ namespaceSelector: { matchLabels: { team: 'a' } } }], ports: [{ port: 6379 }, { port: 26379 }] },
        { ports: [{ port: 9121 }] },
      ],
      egress: [{}],
    })
  })

  it('name, place and expose the objects', async () => {
    const pods = ['redis-0', 'redis-1', 'sentinel-0', 'sentinel-1', 'sentinel-2']
    const addresses = Object.fromEntries(pods.map((pod, index) => [pod, `203.0.113.${index}:6379`]))
    const objects = await objectsOf({
      auth,
      nameOverride: 'cart',
      namespaceOverride: 'data',
      secretAnnotations: { a: 'b' },
      global: { defaultStorageClass: 'slow' },
      networkPolicy: { enabled: false },
      replica: { replicaCount: 2 },
      externalAccess: { enabled: true, addresses, service: { type: 'NodePort' } },
    })
    const at = placesIn(objects)
    const outside = objects.filter((object) => valueAt(object, ['metadata', 'namespace']) !== 'data')
    expect(outside).toMatchObject([{ kind: 'ConfigMap', data: { namespace: 'data' } }])
    expect(objects.filter(({ kind }) => kind === 'NetworkPolicy')).toEqual([])
    expect(pods.map((pod) => at(`Service/orders-cart-${pod}-external/spec/type`))).toEqual(pods.map(() => 'NodePort'))
    expect(at('Service/orders-cart-redis-2-external')).toBeUndefined()
    expect(JSON.stringify(objects)).toContain('"sentinel-2-external":"203.0.113.4:6379"')
    expect(at('Secret/orders-cart-redis-auth/metadata/annotations')).toEqual({ a: 'b' })
    expect(at('StatefulSet/orders-cart-redis/spec/volumeClaimTemplates/data/spec/storageClassName')).toBe('slow')
  })

  it('let every pod run on tainted nodes', async () => {
    const tolerations = [{ key: 'pool', operator: 'Exists' }]
    const on = { enabled: true }
    const objects = await objectsOf({ auth, tolerations, backup: on, haproxy: on, roleLabels: on })
    const pods = objects
      .flatMap((object) =>
        ['spec', 'spec/template/spec', 'spec/jobTemplate/spec/template/spec'].map((at) =>
          valueAt(object, at.split('/')),
        ),
      )
      .filter((spec) => valueAt(spec, ['containers']))
    expect(pods).toMatchObject(Array(8).fill({ tolerations }))
  })

  it('are refused if Kubernetes would reject an object halfway through an upgrade', async () => {
    const problems = await problemsOf({
      auth,
      replica: {
        nodeSelector: { pool: 'a b' },
        pdb: { minAvailable: '101%' },
        extraVolumeMounts: [{ name: 'tls', mountPath: '/x' }],
      },
      backup: { s3: { enabled: true, existingSecret: '{{ .Values.global.missing }}' } },
    })
    expect(problems).toEqual([
      expect.stringContaining('replica.nodeSelector.pool is "a b"'),
      expect.stringContaining('replica.pdb.minAvailable is "101%"'),
      expect.stringContaining('backup.s3.existingSecret is empty'),
      expect.stringContaining('exists only with tls.enabled'),
    ])
  })

  it("use a parent's global.redis.password only in a subchart without auth values", async () => {
    using parent = parentOf('plain', 'own', 'secret', 'open')
    const values = {
      global: { redis: { password: 'shared' } },
      own: { auth },
      secret: { auth: { existingSecret: 'mine' } },
      open: { auth: { enabled: false } },
    }
    const at = placesIn(await objectsOf(values, { chart: parent.path }))
    const passwords = ['plain', 'own', 'secret', 'open'].map((name) =>
      at(`Secret/orders-${name}-redis-auth/data/password`),
    )
    expect(passwords).toEqual([btoa('shared'), btoa('x'), undefined, ''])
  })

  it('scale without changing a pod template', async () => {
    const [three, five] = [
      placesIn(await objectsOf({ auth })),
      placesIn(await objectsOf({ auth, replica: { replicaCount: 5 } })),
    ]
    expect([five(REDIS), five(SENTINEL)]).toEqual([three(REDIS), three(SENTINEL)])
    expect(five('StatefulSet/orders-redis/spec/replicas')).toBe(5)
  })

  it('have their defaults even if values.yaml lacks them, as with --reuse-values after an older chart', async () => {
    const old =
      'replica: { resources: { requests: { cpu: 100m, memory: 512Mi }, limits: { memory: 512Mi } } }\nsentinel: { resources: { requests: { cpu: 50m, memory: 64Mi }, limits: { memory: 64Mi } } }'
    using bare = folderWith(new Map(readFolder(CHART)).set('values.yaml', old))
    const values = { auth, metrics: { enabled: true }, backup: { enabled: true } }
    expect(await runHelm(values, { chart: bare.path })).toBe(await runHelm(values))
  })

  it.for(HELMS)('work for several aliases in one parent chart with %s', async (helm) => {
    using parent = parentOf('redis', 'cache', 'job_queue', 'unused')
    const one = { enabled: true, auth: { existingSecret: '{{ .Release.Name }}-{{ .Values.global.stage }}' } }
    const global = { stage: 'prod', imagePullSecrets: ['regcred'], redis: { host: 'for the parent' } }
    const values = { global, redis: one, cache: one, job_queue: one, unused: { enabled: false } }
    const objects = await objectsOf(values, { helm, chart: parent.path })
    const names = objects.map((object) => `${object.kind}/${valueAt(object, ['metadata', 'name'])}`)
    expect(new Set(names).size).toBe(names.length)
    expect(names.filter((name) => /^StatefulSet.*redis$/.test(name)).sort()).toEqual(
      ['orders-cache', 'orders-job-queue', 'orders'].map((prefix) => `StatefulSet/${prefix}-redis`),
    )
    expect(placesIn(objects)(`${REDIS}/spec/volumes/auth/secret/secretName`)).toBe('orders-prod')
    const clash = { ...values, cache: { ...one, fullnameOverride: 'orders' } }
    expect(await problemsOf(clash, { helm, chart: parent.path })).toEqual([
      expect.stringContaining('both use the name prefix orders'),
    ])
  })
})

describe.skipIf(helmMissing)('awaitSeconds', { timeout: 60_000 }, () => {
  it.for<[Json, string | undefined]>([
    ['', undefined],
    [null, undefined],
    [0, '0'],
    ['90', '90'],
    [3_600_000, '3600000'],
  ])('%j gives the setting %j', async ([awaitSeconds, expected]) => {
    const objects = await objectsOf({ auth: { password: 'x' }, awaitSeconds })
    const config = objects.find((object) => valueAt(object, ['data', 'master-name']) !== undefined)
    expect(valueAt(config, ['data', 'await-seconds'])).toBe(expected)
  })

  it.for([-1, 1.5, '5m', '010', true])('%j is refused', async (awaitSeconds) => {
    await expect(objectsOf({ auth: { password: 'x' }, awaitSeconds })).rejects.toThrow('awaitSeconds')
  })
})
