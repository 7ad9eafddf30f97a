import { readdirSync } from 'node:fs'
import { expect, test } from 'vitest'
import { buildKustomization } from '../../../src/kustomize/build.js'
import { readManifests } from '../../../src/render/manifests-folder.js'
import type { ManifestObject } from '../../../src/render/objects.js'
import { render } from '../../../src/render/render.js'
import { SCRIPTS } from './shells.js'

const objects = render({ overlays: ['backup', 'metrics'], noPassword: true })

const podsOf = (all: readonly ManifestObject[]) =>
  all.flatMap((object) => {
    if (object.kind === 'CronJob') return object.spec?.jobTemplate.spec?.template.spec ?? []
    return object.kind === 'StatefulSet' ? (object.spec?.template.spec ?? []) : []
  })

/** The files of /scripts in each pod. As in the kubelet, a later source replaces the files of an earlier one. */
const foldersOf = (all: readonly ManifestObject[]): Record<string, string>[] =>
  podsOf(all).map(({ volumes }) => {
    const sources = volumes?.find(({ name }) => name === 'scripts')?.projected?.sources ?? []
    const found = sources.map(({ configMap }) => all.find(({ metadata }) => metadata.name === configMap?.name))
    return Object.assign({}, ...found.map((object) => object?.kind === 'ConfigMap' && object.data))
  })

test("the servers, the sentinels and the backup Jobs mount every script except the supervisor's", () => {
  const wanted = readdirSync(SCRIPTS).filter((name) => !/^(supervise(-.+)?\.sh|kustomization\.yaml)$/.test(name))
  expect(foldersOf(objects).map((folder) => Object.keys(folder).sort())).toEqual(Array(4).fill(wanted.sort()))
})

test('the mounted scripts are exactly those that pods run', () => {
  const [folder = {}] = foldersOf(objects)
  const namedIn = (text: string) =>
    text.replace(/^\s*#.*$/gm, '').match(/(?<=(\$SCRIPTS|\/scripts)\/)[\w-]+\.\w+/g) ?? []
  // Operators run switchmaster.sh with `kubectl exec`.
  const used = new Set(['switchmaster.sh', ...namedIn(JSON.stringify(podsOf(objects)))])
  for (const name of used) for (const next of namedIn(folder[name] ?? '')) used.add(next)
  expect(Object.keys(folder).sort()).toEqual([...used].sort())
})

test('Sentinel may execute the hook', () => {
  const sentinel = podsOf(objects).find(({ containers }) => containers.some(({ name }) => name === 'sentinel'))
  expect(sentinel?.volumes?.find(({ name }) => name === 'scripts')?.projected?.defaultMode).toBe(0o555)
})

test('a core script that a kustomization merges into redis-scripts replaces the shipped one', () => {
  const kustomization = {
    resources: ['../overlays/backup'],
    configMapGenerator: [{ name: 'redis-scripts', behavior: 'merge', literals: ['core.sh=mine'] }],
  }
  const files = new Map(readManifests()).set('own/kustomization.yaml', JSON.stringify(kustomization))
  const own = buildKustomization(files, 'own') as unknown as ManifestObject[]
  expect(foldersOf(own).map((folder) => folder['core.sh'])).toEqual(Array(4).fill('mine'))
})

test("each ConfigMap leaves a quarter of a client-side apply's annotation free, for users' files and annotations", () => {
  for (const object of objects.filter(({ kind }) => kind === 'ConfigMap')) {
    // Go writes each of these characters as a six-byte escape.
    const annotation = JSON.stringify(object).replace(/[<>&]/g, '\\u0000')
    expect(Buffer.byteLength(annotation), object.metadata.name).toBeLessThan(0.75 * 256 * 1024)
  }
})
