import { globSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { expect, it } from 'vitest'
import { render } from '../../src/render/render.js'
import { selects } from './fake-kubernetes.js'

const ROOT = fileURLToPath(new URL('../../../../', import.meta.url))
const TEXTS = ['*.md', 'docs/*.md', 'packages/manifests/*.md', 'charts/switchmaster/{*.md,templates/*.{txt,tpl}}']

const deletions = globSync(TEXTS, { cwd: ROOT }).flatMap(
  (path) => readFileSync(join(ROOT, path), 'utf8').match(/kubectl delete [^`#\n]+/g) ?? [],
)
const selectorOf = (command: string): string => /(?:-l|--selector)[ =]'?([^' ]+)/.exec(command)?.[1] ?? ''

const objects = render({ name: 'orders', overlays: ['backup'] })
const backups = objects.filter(({ kind }) => kind === 'PersistentVolumeClaim')

it('the documented commands that delete many claims delete the data and keep the backups', () => {
  const selectors = deletions
    .filter((command) => /\b(pvc|persistentvolumeclaims?)\b.* (-l|--selector|--all)\b/.test(command))
    .map(selectorOf)
  expect(selectors.length).toBeGreaterThan(1)
  // Kubernetes gives the claims of a StatefulSet the labels of its selector.
  const data = objects.flatMap((object) => (object.kind === 'StatefulSet' ? [object.spec?.selector.matchLabels] : []))
  for (const selector of selectors) {
    expect(backups.map(({ metadata }) => selects(selector, metadata.labels))).toEqual([false])
    expect(data.map((labels) => selects(selector, labels))).toEqual([true, true])
  }
})

it('the documented deletion of a kustomization deletes everything but the backups', () => {
  const selectors = deletions.filter((command) => / (-k|--kustomize)\b/.test(command)).map(selectorOf)
  expect(selectors).not.toEqual([])
  for (const selector of selectors)
    expect(objects.filter(({ metadata }) => !selects(selector, metadata.labels))).toEqual(backups)
})
