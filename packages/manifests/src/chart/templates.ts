import type { Files } from '../kustomize/files.js'
import { conditionalText, type Piece } from './conditions.js'
import { superpose } from './superpose.js'
import { documentPieces, type LongText, mappingText } from './template-text.js'
import type { ChartObject } from './variants.js'

/** The first line of every generated template. */
export const GENERATED = '{{- /* Generated from packages/manifests/kustomize by `npm run chart`. Do not edit. */}}\n'

const PREAMBLE = `${GENERATED}{{- include "switchmaster.init" . }}\n{{- $name := include "switchmaster.name" . }}\n`

/** Values that leave out an object which the manifests always have. */
const conditionOf = (key: string): string | undefined => {
  if (key.startsWith('NetworkPolicy/')) return '.Values.networkPolicy.enabled'
  return {
    'Secret/redis-auth': 'not .Values.auth.existingSecret',
    'PodDisruptionBudget/redis': '.Values.replica.pdb.create',
    'PodDisruptionBudget/sentinel': '.Values.sentinel.pdb.create',
  }[key]
}

/** How many per-pod Services the template of the first pod's Service yields. `spare` is the manifests' number. */
const repetitionsOf = (key: string, spare: number): string | undefined => {
  if (/^Service\/sentinel-0(-external)?$/.test(key)) return '.Values.sentinel.replicaCount'
  if (key === 'Service/redis-0-external') return '.Values.replica.replicaCount'
  return key === 'Service/redis-0' ? `(max ${spare} .Values.replica.replicaCount)` : undefined
}

/** Inside `range` the dot is the index, so the chart's context is `$`. */
const repeated = (text: string, count: string): string =>
  `{{- range $index := until (int ${count}) }}\n${text.replace(/(?<=include "[^"]+" (?:\(list )?)\./g, '$').replaceAll(' .Values', ' $.Values')}{{- end }}\n`

/** Returns the templates of all objects, and the files that they read. `source` is the kustomize source. */
export const templatesFor = (objects: readonly ChartObject[], source: Files): Files => {
  const files = new Map<string, string>()
  const longText: LongText = (text) => {
    const path = [...source.keys()].find((candidate) => source.get(candidate) === text)
    if (path === undefined) throw new Error(`No file of the manifests has this text:\n${text}`)
    files.set(`files/${path}`, text)
    return `{{ .Files.Get "files/${path}" | toJson }}`
  }
  const spare = objects.filter(({ key }) => /^Service\/redis-\d+$/.test(key)).length
  const documents = new Map<string, Piece[]>()
  let data = GENERATED
  for (const { key, group, variants } of objects) {
    const [kind = '', name = ''] = key.split('/')
    const tree = superpose(kind === 'data' ? variants.filter(({ value }) => value !== undefined) : variants)
    if (tree === undefined || /^Service\/(redis|sentinel)-[1-9]/.test(key)) continue
    if (kind === 'data' && tree.type === 'mapping') {
      data += `\n{{- define "switchmaster.data.${name}" }}\n${mappingText(tree, 0, longText)}{{- end }}\n`
      continue
    }
    const [condition, count] = [conditionOf(key), repetitionsOf(key, spare)]
    const pieces = documentPieces(tree, longText).map(({ tests, text }) => ({
      tests: condition === undefined ? tests : [...tests, { condition, holds: true }],
      text: count === undefined ? text : repeated(text, count),
    }))
    const path = `templates/${group}/${kind.toLowerCase()}.yaml`
    documents.set(path, [...(documents.get(path) ?? []), ...pieces])
  }
  for (const [path, pieces] of documents) files.set(path, PREAMBLE + conditionalText(pieces, ''))
  return files.set('templates/_configmap-data.tpl', data)
}
