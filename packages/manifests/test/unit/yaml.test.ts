import { execFileSync } from 'node:child_process'
import { fileURLToPath } from 'node:url'
import { describe, expect, it } from 'vitest'
import { parse } from 'yaml'
import { buildKustomization } from '../../src/kustomize/build.js'
import { readFolder } from '../../src/render/manifests-folder.js'
import { toYaml } from '../../src/yaml.js'
import { kubectlKustomize, kubectlMissing } from './kubectl.js'

const TEXTS = [
  ...'y Y n N yes Yes YES no No NO on On ON off Off OFF true False null NULL ~ = <<'.split(' '),
  ...'0 -1 +1 0440 089 0o17 0O17 0x1F 0X1F -0x1 0b101 0B1 1_000 +_1 1_0e3 1e3 1E+3 .5 1. .inf -.Inf .NaN e5'.split(' '),
  ...'1:30 190:20:30.15 2026-12-26 2026-1-2 2026-12-26T04:55:33Z a?b a:b *a &a !a %a @a #a - -- --- ...'.split(' '),
  ...['', ' ', '\n', '2026-12-26 04:55:33', 'a: b', 'a #b', '\ta\nb\n', ' a\nb', 'a\n---\nb\n', 'a\r\nb', 'a\n \n'],
  ...['a\u0085b', 'a\u2028b\nc\n', 'a\u2029', '\ufeffa', 'a\u007f', 'a\u0001', 'ünï 😀'],
]
const SPEC = { keys: Object.fromEntries(TEXTS.map((text) => [text, text])), list: TEXTS, others: [1, true, 0.5] }
const OBJECT = { apiVersion: 'example.com/v1', kind: 'Texts', metadata: { name: 'texts' }, spec: SPEC }

describe.each([false, true])('with flow: %s, strings stay strings as keys and as values', (flow) => {
  it.each(['1.1', '1.2'] as const)('for a parser of YAML %s', (version) => {
    expect(parse(toYaml(OBJECT, { flow }), { version })).toEqual(OBJECT)
  })

  it.skipIf(kubectlMissing)("for Kubernetes' parser", () => {
    const args = ['patch', '--local', '-f', '-', '--type', 'merge', '-p', '{}', '-o', 'json']
    const json = execFileSync('kubectl', args, { input: `---\n${toYaml(OBJECT, { flow })}`, encoding: 'utf8' })
    expect(JSON.parse(json)).toEqual(OBJECT)
  })
})

it('leaves ordinary text unquoted and scripts readable', () => {
  const value = { memory: '512Mi', image: 'redis:8.0', script: 'a\n\tb\n' }
  expect(toYaml(value)).toBe('memory: 512Mi\nimage: redis:8.0\nscript: |\n  a\n  \tb\n')
})

it('is the only writer of YAML in the package', () => {
  const sources = [...readFolder(fileURLToPath(new URL('../../src', import.meta.url)))]
  const writers = sources.filter(([, text]) => /import \{[^}]*\bstringify\b[^}]*\} from 'yaml'/.test(text))
  expect(writers.map(([path]) => path)).toEqual([])
})

it.skipIf(kubectlMissing)('reads the YAML 1.1 forms in merge patches and JSON patches as kubectl does', () => {
  const list = '[yes, Off, y, "no", 0440, -0440, 089, 1_000, 1_0.5, 1e3, 0X1F, 0o17, 0b11, +1, 1:30, =, 1.2.3]'
  const value = `{ list: ${list}, first: &first { a: 1 }, second: { <<: *first, b: 2 } }`
  const patches = [
    { patch: `apiVersion: v1\nkind: Pod\nmetadata: { name: a }\nspec: { merged: ${value} }` },
    { target: { kind: 'Pod' }, patch: `- { op: add, path: /spec/added, value: ${value} }` },
  ]
  const files = new Map([
    ['top/pod.yaml', toYaml({ apiVersion: 'v1', kind: 'Pod', metadata: { name: 'a' }, spec: { x: 1 } })],
    ['top/kustomization.yaml', toYaml({ resources: ['pod.yaml'], patches })],
  ])
  expect(buildKustomization(files, 'top')).toEqual(kubectlKustomize(files, 'top'))
})
