import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { OWN_VALUES } from '../../../src/chart/bitnami-page.js'
import { ANY, expand, RENAMED, refusedByPath } from '../../../src/chart/bitnami-values.js'
import { valuesOf } from '../../../src/chart/values.js'
import { HELMS, helmMissing, nested, parentOf, problemsOf, releaseOf, runHelm } from './helm.js'

const BITNAMI = readFileSync(new URL('bitnami-paths.txt', import.meta.url), 'utf8')
  .trim()
  .split('\n')
  .slice(1)
  .flatMap(expand)
const OURS = valuesOf({ name: 'redis', tag: '8.0', digest: '' }).map(({ path }) => path)
const REFUSED = refusedByPath()

const isWithin = (path: string, group: string): boolean => `${path}.`.startsWith(`${group}.`)
const isAccepted = (path: string): boolean =>
  [...OURS, ...RENAMED.keys()].some((known) => isWithin(path, known) || isWithin(known, path))
const rowOf = (path: string): string | undefined =>
  Object.keys(REFUSED)
    .filter((row) => isWithin(path, row))
    .sort((a, b) => b.length - a.length)[0]

/** For each value of ours, a setting whose effect can be found in the output by a unique word or number. */
const SAMPLES: Readonly<Record<string, (word: string) => unknown>> = {
  'resources|restoreResources': (word) => ({ limits: { [`example.com/${word}`]: 1 } }),
  '(?<!honor)Labels|[aA]nnotations|nodeSelector': (word) => ({ [word]: 'x' }),
  affinity: (word) => ({ nodeAffinity: { word } }),
  extraDeploy: (word) => [{ apiVersion: 'v1', kind: word, metadata: {} }],
  extraVolumeMounts: (word) => [{ name: 'data', mountPath: `/${word}` }],
  'tolerations|Constraints|hostAliases|extraEnvVars|extraVolumes|[iI]nitContainers|sidecars|[pP]ullSecrets|gress|elabelings|rules':
    (word) => [{ name: word }],
  From: (word) => [{ podSelector: { matchLabels: { word } } }],
  '[cC]onfiguration': (word) => `syslog-ident ${word}`,
  'Secret|CM|Key|Filename|Name|name|Override|Class|namespace|repository|registry|masterSet|tag': (word) => word,
}
const sampleFor = (path: string, word: string): unknown =>
  Object.entries(SAMPLES).find(([names]) => new RegExp(`(${names})$`).test(path))?.[1](word)

/** These give way to another value, and are tested with their precedence in values.test.ts. */
const OVERRIDDEN = /^(nameOverride|secretAnnotations|global\.(storageClass|defaultStorageClass)|.*allowExternal.*)$/
const ON: readonly (readonly [string, unknown])[] = [
  ['join', 'old:26379'],
  ['networkPolicy.joinFrom', [{ podSelector: {} }]],
  ['networkPolicy.externalFrom', [{ ipBlock: { cidr: '10.0.0.0/16' } }]],
  ['externalAccess.service.loadBalancerSourceRanges', ['203.0.113.0/24']],
  ...['tls', 'metrics', 'metrics.serviceMonitor', 'metrics.prometheusRule', 'backup.s3', 'externalAccess'].map(
    (group) => [`${group}.enabled`, true] as const,
  ),
]

it("the table has exactly one row for each of bitnami's values", () => {
  expect(BITNAMI.length).toBeGreaterThan(500)
  expect(BITNAMI.filter((path) => !isAccepted(path) && rowOf(path) === undefined)).toEqual([])
  expect([...RENAMED.keys(), ...Object.keys(REFUSED)].filter((path) => OURS.includes(path))).toEqual([])
  expect([...RENAMED.keys()].filter((path) => path in REFUSED)).toEqual([])
  expect([...RENAMED.values()].flat().filter((path) => !OURS.includes(path))).toEqual([])
  expect(OURS.filter((path) => OWN_VALUES.test(path) === BITNAMI.some((theirs) => isWithin(theirs, path)))).toEqual([])
})

describe.skipIf(helmMissing)('the chart', { timeout: 60_000 }, () => {
  it('refuses every refused value with the reason in the table', async () => {
    const paths = BITNAMI.filter((path) => !isAccepted(path) && !REFUSED[rowOf(path) ?? '']?.notes?.includes(ANY))
    const problems = await problemsOf(
      nested([['auth.password', 'x'], ...ON, ...paths.map((path) => [path, 'set'] as const)]),
    )
    const reported = problems.map((problem) => problem.split(/ is not supported(?: except as \S+)?: /))
    const isReported = (path: string) =>
      reported.some(([name = '', reason]) => isWithin(path, name) && reason === REFUSED[rowOf(path) ?? '']?.reason)
    expect(paths.filter((path) => !isReported(path))).toEqual([])
  })

  it('accepts the settings that the table lists as accepted', async () => {
    const accepted = Object.entries(REFUSED).flatMap(([path, { accepts }]) =>
      accepts ? [[path, accepts[0]] as const] : [],
    )
    expect(await problemsOf(nested([['auth.password', 'x'], ...ON, ...accepted]))).toEqual([])
  })

  it('lists the noted settings in its notes, and applies none of them', async () => {
    const noted = Object.entries(REFUSED).flatMap(([path, { notes }]) => (notes ? [[path, notes[0]] as const] : []))
    const plain = await releaseOf(nested([['auth.password', 'x'], ...ON]))
    const { objects, warnings } = await releaseOf(nested([['auth.password', 'x'], ...ON, ...noted]))
    expect(objects).toEqual(plain.objects)
    expect(warnings).toEqual([expect.stringMatching(/^These values are not applied/)])
    expect(
      warnings[0]
        ?.replace(/^.*: |\.$/g, '')
        .split(', ')
        .sort(),
    ).toEqual(noted.map(([path]) => path).sort())
  })

  it.for(HELMS)('accepts without a word what changes nothing, with %s', async (helm) => {
    const harmless = nested([
      ['auth', { enabled: false, sentinel: false }],
      ['tls', { authClients: true, existingSecret: '' }],
      ['metrics.livenessProbe.periodSeconds', 77],
      ['metrics.image.tag', '1.45.0-debian-11-r1'],
      ['volumePermissions.image.tag', '1'],
      ['replica.persistentVolumeClaimRetentionPolicy.whenDeleted', 'Delete'],
      ['replica.containerSecurityContext', { capabilities: { drop: ['ALL'] }, seLinuxOptions: {} }],
      ['sentinel.podSecurityContext.seccompProfile.type', 'RuntimeDefault'],
      ['sentinel.service', { nodePorts: { sentinel: '' }, headless: { annotations: {} } }],
      ['replica.tolerations', {}],
      ['replica.podLabels', []],
      ['sentinel.affinity', ''],
      ['master.sidecars', {}],
    ])
    expect(await releaseOf(harmless, { helm })).toEqual(await releaseOf({ auth: { enabled: false } }, { helm }))
  })

  it.for(HELMS)('accepts what a switch does only while that switch is on, with %s', async (helm) => {
    const auth = { password: 'x' }
    const on = { auth, cache: { enabled: true }, userAssigned: { enabled: true } }
    const replica = {
      persistence: { enabled: false },
      podSecurityContext: { enabled: false },
      containerSecurityContext: { runAsUser: null, runAsNonRoot: true },
    }
    expect(await releaseOf({ ...on, replica }, { helm })).toEqual(await releaseOf(on, { helm }))
    expect(await problemsOf({ auth, replica }, { helm })).toHaveLength(3)
    expect(await problemsOf({ ...on, replica: { containerSecurityContext: { runAsUser: 0 } } }, { helm })).toHaveLength(
      1,
    )
  })

  it('notes a cluster domain, a disabled startup probe, and replicas that resync one at a time', async () => {
    const { warnings } = await releaseOf({
      auth: { password: 'x' },
      clusterDomain: 'corp.example',
      replica: { startupProbe: { enabled: false } },
      sentinel: { parallelSyncs: 1 },
    })
    expect(warnings).toEqual([
      expect.stringContaining(': clusterDomain, replica.startupProbe, sentinel.parallelSyncs.'),
    ])
  })

  it('lets the defaults under master give way to what is set under replica', async () => {
    const master = { podAntiAffinityPreset: 'soft', persistence: { size: '8Gi' }, resources: { limits: {} } }
    const replica = {
      podAntiAffinityPreset: 'hard',
      persistence: { size: '20Gi' },
      resources: { limits: { memory: '1Gi' } },
    }
    const values = { auth: { password: 'x' }, replica }
    expect(await runHelm({ ...values, master })).toBe(await runHelm(values))
  })

  it('refuses the same values where they would change something', async () => {
    const changes = [
      ['auth.acl', { enabled: true }],
      ['tls.authClients', true],
      ['metrics.livenessProbe', { periodSeconds: 77 }],
      ['volumePermissions', { enabled: true }],
      ['replica.persistentVolumeClaimRetentionPolicy', { enabled: true, whenDeleted: 'Delete' }],
      ['replica.containerSecurityContext', { capabilities: { drop: ['ALL'], add: ['NET_RAW'] } }],
      ['replica.podSecurityContext', { fsGroup: null }],
      ['master.podSecurityContext', { enabled: false }],
      ['master.containerSecurityContext', { runAsUser: 0 }],
      ['sentinel.service.nodePorts.sentinel', 30_000],
    ] as const
    const problems = await problemsOf(nested([['auth.password', 'x'], ...ON, ...changes]))
    expect(problems.map((problem) => problem.split(' ')[0]).sort()).toEqual(changes.map(([path]) => path).sort())
  })

  it('takes tls.certificatesSecret beside an empty tls.existingSecret, and needs one of them', async () => {
    const values = (certificatesSecret: string) => ({
      auth: { password: 'x' },
      tls: { enabled: true, existingSecret: '', certificatesSecret },
    })
    expect(await runHelm(values('theirs'))).toContain('secretName: "theirs"')
    expect(await problemsOf(values(''))).toEqual([expect.stringMatching(/^tls\.existingSecret is empty/)])
  })

  it('refuses `enabled: false` only in a parent chart that has no condition for it', async () => {
    const values = { enabled: false, auth: { password: 'x' } }
    expect((await releaseOf(values)).warnings).toEqual([expect.stringMatching(/not applied.*: enabled\.$/)])
    using parent = parentOf('cache')
    const file = join(parent.path, 'Chart.yaml')
    writeFileSync(file, readFileSync(file, 'utf8').replace(',"condition":"cache.enabled"', ''))
    expect(await problemsOf({ cache: values }, { chart: parent.path })).toEqual([
      expect.stringMatching(/^enabled is not supported except as true: .* add `condition: ALIAS\.enabled`/),
    ])
  })

  it("says that fullnameOverride does not name the Service, as it does in bitnami's chart", async () => {
    const { notes } = await releaseOf({ auth: { password: 'x' }, fullnameOverride: 'cart' })
    expect(notes).toMatch(/Service is cart-redis-sentinel\. .* no Service named cart\./)
  })

  it('puts every text, map and list value into the objects', async () => {
    const samples = OURS.filter((path) => !OVERRIDDEN.test(path))
      .map((path, index) => ({ path, word: `w${index}w`, sample: sampleFor(path, `w${index}w`) }))
      .filter(({ sample }) => sample !== undefined)
    const output = await runHelm(
      nested([...ON, ['serviceAccount.create', true], ...samples.map(({ path, sample }) => [path, sample] as const)]),
    )
    expect(samples.length).toBeGreaterThan(75)
    expect(samples.filter(({ word }) => !output.includes(word)).map(({ path }) => path)).toEqual([])
  })

  it('gives every renamed value the same effect as the values that it sets', async () => {
    const OTHERS: Readonly<Record<string, unknown>> = {
      password: 'x',
      podAntiAffinityPreset: 'hard',
      size: '3Gi',
      type: 'LoadBalancer',
      loadBalancerSourceRanges: ['198.51.100.0/24'],
      minAvailable: 2,
      maxUnavailable: '',
    }
    const sample = (path: string) => sampleFor(path, 'word') ?? OTHERS[path.split('.').at(-1) ?? ''] ?? true
    const base = [
      ...ON.slice(0, -1),
      ['auth.password', 'x'],
      ['serviceAccount.create', true],
      ['externalAccess.enabled', true],
    ] as const
    for (const prefix of [/^master\./, /^(replica|sentinel)\./, /^(?!master\.|replica\.|sentinel\.)/]) {
      const rows = [...RENAMED].filter(([path]) => prefix.test(path))
      const targets = rows.flatMap(([, to]) => to)
      const rest = base.filter(([path]) => !targets.includes(path))
      const theirs = rows.map(([path, [to = '']]) => [path, sample(to)] as const)
      const ours = targets.map((path) => [path, sample(path)] as const)
      expect(await runHelm(nested([...rest, ...theirs]))).toBe(await runHelm(nested([...rest, ...ours])))
    }
  })
})
