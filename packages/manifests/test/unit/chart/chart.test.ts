import { gzipSync } from 'node:zlib'
import { describe, expect, it } from 'vitest'
import { SWITCHES } from '../../../src/chart/switches.js'
import { losesData } from '../../../src/cluster/data-formats.js'
import type { JsonObject } from '../../../src/kustomize/json.js'
import { inOrder } from '../../../src/kustomize/order.js'
import type { RenderOptions } from '../../../src/options/options.js'
import { excludesOf, knownOverlays } from '../../../src/options/overlays.js'
import { readFolder, readManifests } from '../../../src/render/manifests-folder.js'
import { render, renderFiles } from '../../../src/render/render.js'
import { toYaml } from '../../../src/yaml.js'
import { CHART, find, folderWith, HELMS, helmMissing, objectsOf, runHelm } from './helm.js'

/** The chart's values for each overlay. */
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

const FROM = [{ ipBlock: { cidr: '203.0.113.0/24' } }]
const RANGES = ['198.51.100.0/24']
const SOURCES = { networkPolicy: { externalFrom: FROM, joinFrom: FROM } }

/** The values for every switch, including the two components that have no overlay. */
const SWITCHED: typeof VALUES = {
  ...VALUES,
  external: { externalAccess: { enabled: true, service: { loadBalancerSourceRanges: RANGES } }, ...SOURCES },
  join: { join: 'old:26379', ...SOURCES },
}

/** The manifests with an overlay for those two components, and with the setting and the sources that their users add. */
const sourceWithAllOverlays = (): Map<string, string> => {
  const files = new Map(readManifests())
  const join = 'components/join/kustomization.yaml'
  const setting = 'configMapGenerator: [{ name: redis-config, behavior: merge, literals: ["join=old:26379"] }]\n'
  for (const name of ['external', 'join']) files.set(`overlays/${name}/kustomization.yaml`, '')
  for (const [path, text] of files) {
    if (!/^components\/(external|join)\//.test(path)) continue
    const patched = text
      .replace(/(?<=from: )\[.*/, JSON.stringify(FROM))
      .replace(/(?<=loadBalancerSourceRanges: ).*/g, JSON.stringify(RANGES))
    files.set(path, patched)
  }
  return files.set(join, files.get(join) + setting)
}

const goTogether = (names: readonly string[]): boolean =>
  excludesOf(names) === undefined &&
  !(names.includes('external') && (names.includes('haproxy') || names.includes('role-labels')))

const SWITCH_NAMES = [...Object.keys(SWITCHES), 'valkey']
const allBut = (...left: string[]): string[] => SWITCH_NAMES.filter((name) => !left.includes(name))

const LARGEST_SETS = [allBut('tls', 'external'), allBut('haproxy', 'role-labels')]
const PAIRS = SWITCH_NAMES.flatMap((one, at) => SWITCH_NAMES.slice(at + 1).map((other) => [one, other]))
const isInLargestSet = (pair: string[]): boolean => LARGEST_SETS.some((set) => pair.every((name) => set.includes(name)))

/** The two largest sets, and the accepted pairs of switches that neither contains. With ROUNDS=all, every accepted pair. */
const COMBINATIONS = [
  ...PAIRS.filter((pair) => goTogether(pair) && (process.env.ROUNDS === 'all' || !isInLargestSet(pair))),
  ...LARGEST_SETS,
]

/** No password, unless the values have one. */
const OPEN = { enabled: false }

/** The release's objects without what only Helm needs: the test pod, the Job that binds the backup claim, and some annotations. */
const withoutHelmParts = (objects: readonly JsonObject[]): JsonObject[] =>
  objects
    .filter(({ kind }) => kind !== 'Pod' && kind !== 'Job')
    .map((object) => {
      const { annotations, ...metadata } = object.metadata as JsonObject
      const isHelms = [
        '{"switchmaster.dev/chart":"root"}',
        '{"helm.sh/resource-policy":"keep"}',
        '{"argocd.argoproj.io/sync-options":"PruneLast=true","helm.sh/resource-policy":"keep"}',
      ].includes(JSON.stringify(annotations))
      return isHelms ? { ...object, metadata } : object
    })

const expectSame = async (values: JsonObject, options: RenderOptions): Promise<void> => {
  const helm = inOrder(withoutHelmParts(await objectsOf({ auth: OPEN, ...values })))
  expect(helm).toEqual(render({ name: 'orders', namespace: 'shop', noPassword: values.auth === undefined, ...options }))
}

it('the chart has a value for every overlay', () => {
  const overlays = knownOverlays(readManifests())
  expect(overlays.filter((name) => VALUES[name] === undefined)).toEqual([])
  expect(Object.keys(SWITCHES).filter((name) => !overlays.includes(name))).toEqual(['external', 'join'])
})

describe.skipIf(helmMissing)('the chart', { timeout: 60_000 }, () => {
  it.for(HELMS)('passes the lint of %s', async (helm) => {
    expect(await runHelm({ auth: OPEN }, { helm, command: ['lint', '--strict'] })).toContain('0 chart(s) failed')
  })

  it("fits into Helm's release Secret, with the ConfigMaps of three earlier revisions", async () => {
    const objects = await objectsOf(
      Object.assign({ auth: OPEN }, ...allBut('tls', 'external').map((name) => SWITCHED[name])),
    )
    const earlier = Array(3).fill(objects.filter(({ kind }) => kind === 'ConfigMap'))
    // Helm stores the chart's files in base64 beside the manifest, compresses all that, and encodes it again.
    const files = [...readFolder(CHART)].map(([name, text]) => [name, Buffer.from(text).toString('base64')])
    const manifest = [...objects, ...earlier.flat()].map((object) => toYaml(object)).join('---\n')
    expect(gzipSync(JSON.stringify({ files, manifest })).toString('base64').length).toBeLessThan(1024 * 1024)
  })

  it('runs the test pod and the Job that binds the backup claim as a user that the namespace allows', async () => {
    const users = async (values: JsonObject) => {
      const objects = await objectsOf({ auth: OPEN, ...VALUES.backup, ...values })
      const job = objects.find(({ kind }) => kind === 'Job')
      expect(JSON.stringify(job)).toContain('"claimName":"orders-redis-backup"')
      return JSON.stringify([job, find(objects, 'Pod', 'orders-test')]).match(/"runAsUser":\d+/g)
    }
    expect(await users({})).toEqual(['"runAsUser":999', '"runAsUser":999'])
    expect(await users(VALUES['user-assigned'] ?? {})).toBeNull()
  })

  for (const overlays of [[], ...Object.keys(VALUES).map((name) => [name])])
    it(`makes the same objects as the installer with ${overlays.join() || 'no overlay'}`, () =>
      expectSame(VALUES[overlays.join()] ?? {}, { overlays }))

  for (const overlays of COMBINATIONS)
    it.concurrent(`makes the same objects as the components ${overlays.join(', ')}`, async ({ expect }) => {
      const values = Object.assign({ auth: { password: 'x' } }, ...overlays.map((name) => SWITCHED[name]))
      expect(inOrder(withoutHelmParts(await objectsOf(values)))).toEqual(
        renderFiles({ name: 'orders', namespace: 'shop', password: 'x', overlays }, sourceWithAllOverlays()),
      )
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
    ['no failover hook', { sentinel: { failoverHook: false } }, { failoverHook: false }],
    [
      'lines for redis.conf',
      { commonConfiguration: 'maxmemory 256mb\nsave ""' },
      { redisConf: 'maxmemory 256mb\nsave ""' },
    ],
    ['a password', { auth: { password: 'p"\\ :#' } }, { password: 'p"\\ :#' }],
    [
      "the sentinels' and an application's own passwords",
      { auth: { password: 'a', sentinelPassword: 'b', users: { program: { password: 'c' } } } },
      { password: 'a', sentinelPassword: 'b', programPassword: 'c' },
    ],
    [
      'a Secret of the user and everything that reads it',
      { auth: { existingSecret: 'mine' }, ...VALUES.metrics, ...VALUES.haproxy, ...VALUES['role-labels'] },
      { secret: 'mine', overlays: ['metrics', 'haproxy', 'role-labels'] },
    ],
  ])('makes the same objects as the installer with %s', ([, values, options]) => expectSame(values, options))

  it('agrees with the installer on every image that may follow another', async () => {
    const images = ['redis:7.0', 'redis:7', 'redis:8.6.1-alpine', 'valkey:8', 'mirror:5000/valkey/valkey:9.0', 'own:1']
    const pairs = images.flatMap((before) => images.map((after) => [before, after]))
    const asks = `{{ $formats := (.Files.Get "files/rules.yaml" | fromYaml).dataFormats }}{{ range .Values.pairs }}
---
metadata: {}
loses: {{ include "switchmaster.losesData" (prepend . $formats) | quote }}{{ end }}`
    const parts = [...readFolder(CHART)].filter(([path]) => /data-format|^Chart|rules/.test(path))
    using alone = folderWith([...parts, ['templates/asks.yaml', asks]])
    expect(await objectsOf({ pairs }, { chart: alone.path })).toEqual(
      pairs.map(([before, after]) => ({ metadata: {}, loses: losesData(before, after) ? 'yes' : '' })),
    )
  })
})
