import { readFile } from 'node:fs/promises'
import { fileURLToPath } from 'node:url'
import { expect } from 'vitest'
import type { KindCluster } from '../../../../e2e/src/kind.js'
import { test } from '../../../../e2e/test/kind/kind.js'
import { withPreloadedExporter } from '../exporter-image.js'

const COMPONENT = fileURLToPath(new URL('../../../kustomize/components/metrics/', import.meta.url))

/** What the exporter of a pod tells, asked from the pod of a client. */
const metricsOf = async (it: KindCluster, podIp: string): Promise<string> => {
  const client = await it.client({ name: 'prometheus', labels: { 'redis-monitoring': 'true' } })
  const program = `fetch('http://${podIp}:9121/metrics').then((it) => it.text()).then((text) => process.stdout.write(text))`
  const { stdout } = await client.exec(['node', '-e', program])
  return stdout
}

test('metrics: every server has an exporter, and every figure of the alerts and of the dashboard is there', async ({
  start,
}) => {
  const cluster = await start({ hint: 'metrics', overlays: ['metrics'], amend: await withPreloadedExporter() })
  const pages = await Promise.all(
    [...cluster.nodes, ...cluster.sentinels].map((node) => metricsOf(cluster, node.podIp ?? '')),
  )
  for (const page of pages) expect(page).toContain('\nredis_up 1\n')
  const texts = ['alerts.yaml', 'dashboard.json'].map((name) => readFile(COMPONENT + name, 'utf8'))
  const wanted = new Set((await Promise.all(texts)).join('\n').match(/\bredis_[a-z_]+/g))
  expect(wanted.size).toBeGreaterThan(5)
  const missing = [...wanted].filter((name) => !pages.some((page) => new RegExp(`^${name}[ {]`, 'm').test(page)))
  expect(missing).toEqual([])
})
