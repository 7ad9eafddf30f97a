import { execFile, spawnSync } from 'node:child_process'
import { cpSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { delimiter, dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import type { KubeConfig } from '@kubernetes/client-node'
import { parseAllDocuments } from 'yaml'
import type { JsonObject } from '../../../src/kustomize/json.js'
import { readFolder } from '../../../src/render/manifests-folder.js'

/** The committed chart. */
export const CHART = fileURLToPath(new URL('../../../../../charts/switchmaster', import.meta.url))

/** The Helm programs that the set-up has installed, or else the one on PATH. */
export const HELMS: readonly string[] = (process.env.SWITCHMASTER_HELMS ?? 'helm').split(delimiter)

/** Whether the chart's tests have to be skipped. */
export const helmMissing = process.env.SWITCHMASTER_HELMS === undefined && spawnSync('helm', ['version']).status !== 0

/** How to run Helm. */
export interface HelmRun {
  readonly helm?: string
  readonly chart?: string
  /** Lets `lookup` see this cluster, and makes the release an upgrade. */
  readonly cluster?: KubeConfig
  readonly command?: readonly string[]
}

/** A temporary folder with these files. */
export const folderWith = (files: Iterable<readonly [string, string]>): Disposable & { readonly path: string } => {
  const path = mkdtempSync(join(tmpdir(), 'chart-'))
  for (const [name, text] of files) {
    mkdirSync(dirname(join(path, name)), { recursive: true })
    writeFileSync(join(path, name), text)
  }
  return { path, [Symbol.dispose]: () => rmSync(path, { recursive: true, force: true }) }
}

/** A parent chart that depends on the chart under these aliases. */
export const parentOf = (...aliases: string[]): ReturnType<typeof folderWith> => {
  const dependencies = aliases.map((alias) => ({
    name: 'switchmaster',
    version: '*',
    alias,
    condition: `${alias}.enabled`,
  }))
  const parent = folderWith([
    ['Chart.yaml', JSON.stringify({ apiVersion: 'v2', name: 'shop', version: '1.0.0', dependencies })],
  ])
  cpSync(CHART, join(parent.path, 'charts/switchmaster'), { recursive: true })
  return parent
}

/** Runs `helm template` for the release orders in the namespace shop, or another command. Rejects with Helm's message. */
export const runHelm = async (values: JsonObject, options: HelmRun = {}): Promise<string> => {
  const { helm = HELMS[0] ?? '', chart = CHART, cluster, command = ['template', 'orders'] } = options
  using folder = folderWith([
    ['values.json', JSON.stringify(values)],
    ['kubeconfig', cluster?.exportConfig() ?? ''],
  ])
  const args = [...command, chart, '--namespace', 'shop', '--kube-version', 'v1.34.0']
  args.push('--values', join(folder.path, 'values.json'), '--kubeconfig', join(folder.path, 'kubeconfig'))
  if (cluster) args.push('--dry-run=server', '--is-upgrade')
  const env = { ...process.env, KUBECACHEDIR: folder.path }
  const { stdout } = await promisify(execFile)(helm, args, { maxBuffer: 2 ** 24, env }).catch(({ stderr, stdout }) => {
    throw new Error(`${stderr}${stdout}`)
  })
  return stdout
}

/** The objects of a release, read as Kubernetes reads YAML. A duplicate key is an error. */
export const objectsOf = async (values: JsonObject, options?: HelmRun): Promise<JsonObject[]> =>
  parseAllDocuments(await runHelm(values, options), { version: '1.1' }).flatMap((document) => {
    if (document.errors.length > 0) throw document.errors[0]
    return document.toJS() ?? []
  })

/** The objects of a release with its notes and their warnings. `helm template` prints no notes, so they become an object. */
export const releaseOf = async (
  values: JsonObject,
  options?: HelmRun,
): Promise<{ objects: JsonObject[]; notes: string; warnings: string[] }> => {
  const files = new Map(readFolder(CHART))
  const notes = `{{ define "notes" }}${files.get('templates/NOTES.txt')}{{ end }}{{ include "switchmaster.init" . }}
{ kind: Notes, metadata: {}, text: {{ include "notes" . | toJson }} }`
  using chart = folderWith(files.set('templates/notes.yaml', notes))
  const all = await objectsOf(values, { ...options, chart: chart.path })
  const text = String(all.find(({ kind }) => kind === 'Notes')?.text)
  return {
    objects: all.filter(({ kind }) => kind !== 'Notes'),
    notes: text,
    warnings: [...text.matchAll(/^WARNING: (.*)$/gm)].map(([, warning = '']) => warning),
  }
}

/** The problems for which the chart refuses the values, one per item. */
export const problemsOf = (values: JsonObject, options?: HelmRun): Promise<string[]> =>
  runHelm(values, options).then(
    () => [],
    (error: Error) => {
      if (!error.message.includes('nothing was changed')) throw error
      return [...error.message.matchAll(/^- (.*)$/gm)].map(([, problem = '']) => problem)
    },
  )

/** Builds nested values from paths such as `auth.password`. */
export const nested = (entries: Iterable<readonly [string, unknown]>): JsonObject => {
  const root: JsonObject = {}
  for (const [path, value] of entries) {
    const keys = path.split('.')
    const group = keys
      .slice(0, -1)
      .reduce((at, key) => Object.assign(at, { [key]: at[key] ?? {} })[key] as JsonObject, root)
    Object.assign(group, { [keys.at(-1) ?? '']: value })
  }
  return root
}

/** Finds an object by its kind and name. */
export const find = (objects: readonly JsonObject[], kind: string, name: string): JsonObject | undefined =>
  objects.find((object) => object.kind === kind && (object.metadata as JsonObject).name === name)
