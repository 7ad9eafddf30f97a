import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { render } from '@switchmaster/manifests'
import { afterAll, beforeAll, expect, inject, test } from 'vitest'
import { openApi } from '../../../e2e/src/clusters/kind/api.js'
import { type KindNamespace, openNamespace } from '../../../e2e/src/clusters/kind/namespace.js'
import { output, run } from '../../../e2e/src/clusters/kind/run-tool.js'
import { toYaml } from '../../dist/yaml.js'
import { CHART, HELMS, ROOT } from './helm/helm.js'

const kubeconfig = inject('kubeconfig')

let space: KindNamespace
beforeAll(async () => {
  space = await openNamespace(openApi(kubeconfig), kubeconfig, { name: 'dry-run' })
  // The API server admits the chart's test pod only if its ServiceAccount exists.
  for (const name of ['default', 'x-redis'])
    await space.apply({ apiVersion: 'v1', kind: 'ServiceAccount', metadata: { name } })
})
afterAll(() => space.close())

/** Sends YAML documents through the API server's dry run, each distinct one once, and returns its errors. */
const errorsOf = async (documents: readonly string[]): Promise<string> => {
  const distinct = [...new Set(documents)]
  const args = [
    '--kubeconfig',
    kubeconfig,
    '-n',
    space.name,
    'apply',
    '--server-side',
    '--dry-run=server',
    '-o',
    'name',
    '-f',
    '-',
  ]
  const { code, stdout, stderr } = await run('kubectl', args, { input: distinct.join('\n---\n'), timeoutMs: 240_000 })
  if (code === 0) expect(stdout.trim().split('\n')).toHaveLength(distinct.length)
  return code === 0 ? '' : stderr
}

/** Each item alone, and the largest sets that go together. Both of those in `conflicting` exclude some others. */
const combinations = (items: readonly string[], conflicting: RegExp, others: RegExp): string[][] => [
  [],
  ...items.map((item) => [item]),
  items.filter((item) => !conflicting.test(item)),
  items.filter((item) => !others.test(item)),
]

const backup = (): string[] => render({ overlays: ['backup'], secret: 'x' }).map((object) => toYaml(object))

test('the dry run refuses a string that Kubernetes reads as a boolean', async () => {
  const planted = backup()
    .filter((text) => text.includes('value: "no"'))
    .map((text) => text.replace('value: "no"', 'value: no'))
  expect(await errorsOf(planted)).toMatch(/expected string|cannot unmarshal bool/)
})

test('Kubernetes accepts every overlay, alone and all together', async () => {
  const overlays = readdirSync(join(ROOT, 'packages/manifests/kustomize/overlays'))
  const common = { noPassword: true, labels: { legacy: 'yes' }, masterName: 'on' }
  const all = combinations(overlays, /^tls$/, /^(haproxy|role-labels)$/).flatMap((some) =>
    render({ overlays: some, ...common }),
  )
  expect(await errorsOf([...all, ...render({ classic: true })].map((object) => toYaml(object)))).toBe('')
})

interface Schema {
  readonly type?: string
  readonly default?: unknown
  readonly properties?: Readonly<Record<string, Schema>>
}

/** Every boolean value of the chart, set to the opposite of its default. */
const switchesIn = (schema: Schema, path: readonly string[] = []): string[] =>
  schema.type === 'boolean'
    ? [`${path.join('.')}=${!schema.default}`]
    : Object.entries(schema.properties ?? {}).flatMap(([key, child]) => switchesIn(child, [...path, key]))

test('Kubernetes accepts every switch of the chart, alone and all together', async ({ skip }) => {
  if (HELMS.length === 0) skip('helm is not on the PATH')
  const schema = JSON.parse(readFileSync(join(CHART, 'values.schema.json'), 'utf8'))
  // The kinds of the Prometheus Operator do not exist in this cluster.
  const switches = [...switchesIn(schema), 'podAntiAffinityPreset=hard', 'join=old:26379'].filter(
    (one) => !/prometheusRule|honorLabels/.test(one),
  )
  const together = switches.filter((one) => !one.endsWith('=false'))
  const sets = [
    ...switches.filter((one) => !together.includes(one)).map((one) => [one]),
    ...combinations(together, /^(tls|externalAccess)\./, /^(haproxy|roleLabels)\./),
  ]
  const template = (some: readonly string[], index: number): Promise<string> => {
    const needed = [
      some.includes('auth.enabled=false') ? [] : ['auth.password=x'],
      /metrics/.test(some.join()) ? ['metrics.enabled=true'] : [],
      'externalAccess.service.loadBalancerSourceRanges[0]=203.0.113.0/24',
      'networkPolicy.externalFrom[0].ipBlock.cidr=203.0.113.0/24',
      'networkPolicy.joinFrom[0].podSelector.matchLabels.app=old',
    ]
    const values = [...some, ...needed.flat(), 'commonLabels.cost=1234', 'commonAnnotations.legacy=yes'].join()
    const { program = '' } = HELMS[index % HELMS.length] ?? {}
    return output(
      program,
      ['template', 'x', CHART, '--namespace', space.name, '--kube-version', '1.34.0', '--set', values],
      { timeoutMs: 240_000 },
    )
  }
  const texts = await Promise.all(sets.map(template))
  const documents = texts.flatMap((text) => text.split(/^---\n/m)).map((text) => `${text.trim()}\n`)
  expect(switches.length).toBeGreaterThan(20)
  expect(await errorsOf(documents.filter((text) => /^kind: (?!ServiceMonitor)/m.test(text)))).toBe('')
})
