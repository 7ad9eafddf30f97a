import { expect, it } from 'vitest'
import { ManifestsError } from '../../../src/errors.js'
import { buildKustomization } from '../../../src/kustomize/build.js'
import { filesWith } from './fixture.js'

const refusal = (top: string): string => {
  try {
    buildKustomization(filesWith(`resources: [../base]\n${top}\n`), 'top')
  } catch (error) {
    if (error instanceof ManifestsError) return `${error.code} ${error.message}`
    throw error
  }
  return 'built'
}

it.each([
  ['commonLabels: { a: b }', /the field commonLabels is not supported by the built-in kustomize/],
  ['constructor: {}', /the field constructor is not supported/],
  ['configMapGenerator: [{ name: x, envs: [y] }]', /the field configMapGenerator\[0\]\.envs is not supported/],
  ['patches: [{ patch: x, options: { allowNameChange: true } }]', /the field patches\[0\]\.options is not supported/],
  ['components: ["https://example.com/x"]', /a remote resource or component is not supported/],
  ['replacements: []', /the field replacements is not supported by the built-in kustomize/],
  ['kind: Other', /the kind is Other/],
  ['replicas: [{ name: nobody, count: 2 }]', /no workload has that name/],
  ['replicas: [{ name: store, count: many }]', /replicas\[0\]\.count must be a number, not "many"/],
  ['configMapGenerator: [{ name: config, literals: [a=b] }]', /ConfigMap config already exists/],
  ['configMapGenerator: [{ name: absent, behavior: merge, literals: [a=b] }]', /there is no ConfigMap absent to merge/],
  ['configMapGenerator: [{ name: x, files: [absent.txt] }]', /there is no file top\/absent\.txt/],
  ['configMapGenerator: [{ name: x, literals: [a=b, a=c] }]', /has the key a twice/],
  ['components: [../base]', /\.\.\/base is not a component/],
  [
    'patches: [{ patch: "{apiVersion: v1, kind: Service, metadata: {name: absent}}" }]',
    /Service absent, which does not exist/,
  ],
  [
    'patches: [{ target: { kind: Service }, patch: "[{op: remove, path: /spec/absent}]" }]',
    /fails at remove \/spec\/absent: .* does not exist\.$/,
  ],
  [
    'patches: [{ target: { kind: Service }, patch: "[{op: test, path: /kind, value: Pod}]" }]',
    /fails at test \/kind: Test operation failed\.$/,
  ],
  [
    'patches: [{ target: { kind: Service }, patch: "{spec: {$setElementOrder: []}}" }]',
    /\$setElementOrder is not supported/,
  ],
  [
    'patches: [{ target: { kind: Nothing }, patch: "[{op: remove, path: /spec}]" }]',
    /the patch target \{"kind":"Nothing"\} matches no object/,
  ],
  [
    'patches: [{ target: { name: absent }, patch: "{apiVersion: v1, kind: Any, metadata: {name: any}}" }]',
    /the patch target \{"name":"absent"\} matches no object/,
  ],
  ['patches: [{ patch: "" }]', /a patch is empty/],
  ['patches: [{ patch: "{metadata: *nobody}" }]', /invalid YAML: Unresolved alias .*nobody/],
  [
    'patches: [{ target: { kind: Service }, patch: "{metadata: &a {x: *a}}" }]',
    /invalid YAML: an alias refers to a node that contains it\./,
  ],
  ['patches: [}', /^KUSTOMIZATION_INVALID top\/kustomization\.yaml: invalid YAML/],
])('%s is refused with the place and the reason', (top, reason) => {
  expect(refusal(top)).toMatch(reason)
  expect(refusal(top)).toMatch(/^KUSTOMIZATION_INVALID top\//)
})
