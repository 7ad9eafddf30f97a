import { readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { PrometheusExporter } from '@opentelemetry/exporter-prometheus'
import { MeterProvider } from '@opentelemetry/sdk-metrics'
import { recordMetrics } from '../../../../client/dist/otel/index.js'
import { until } from '../../../../e2e/src/base/wait.js'
import { freePorts } from '../../../../e2e/src/clusters/local/ports.js'
import type { LocalCluster, LocalNode } from '../../../../e2e/src/index.js'
import { EXPORTER, findProgram, serve, startExporters } from './served.js'

const PROMETHEUS = findProgram('prometheus')
const RULES = new URL('../../../kustomize/components/metrics/alerts.yaml', import.meta.url)
const PAGE = new URL('../../../../../docs/monitoring.md', import.meta.url)

/** The reason to skip a test that needs Prometheus, if there is one. */
export const NO_MONITORING = PROMETHEUS && EXPORTER ? undefined : 'prometheus or redis_exporter is not installed'

export type Labels = Readonly<Record<string, string>>

export interface Monitoring extends AsyncDisposable {
  ask<T>(path: string, query?: Labels): Promise<T>
  /** The labels of each series that an expression has now. */
  query(expression: string): Promise<Labels[]>
  stopExporter(server: LocalNode): Promise<void>
}

/** Each alert fires after a tenth of its time. alerts.test.ts checks the real times. */
const shortened = (rules: string): string =>
  rules.replace(/for: (\d+)([sm])/g, (_, count, unit) => `for: ${count * (unit === 'm' ? 6000 : 100)}ms`)

/** The configuration on the page about monitoring, with these targets. */
const configuration = async (targets: object[][]): Promise<string> => {
  const [, text = ''] = /```yaml\n(scrape_configs:[^`]*)```/.exec(await readFile(PAGE, 'utf8')) ?? []
  return `
global: { scrape_interval: 1s, evaluation_interval: 1s }
rule_files: [alerts.yaml]
${text.replace(/\[\{ targets: .*\}\]/g, () => JSON.stringify(targets.shift()))}`
}

/** Starts a Prometheus with the shipped alerts, which scrapes the clients of this process and an exporter for each server. */
export const startMonitoring = async (cluster: LocalCluster, { node, ...labels }: Labels = {}): Promise<Monitoring> => {
  await using stack = new AsyncDisposableStack()
  const servers = [...cluster.nodes, ...cluster.sentinels]
  const { served } = stack.use(await startExporters(EXPORTER ?? '', servers))
  const [port = 0, clientPort = 0] = await freePorts('127.0.0.1', 2)
  const provider = new MeterProvider({ readers: [new PrometheusExporter({ host: '127.0.0.1', port: clientPort })] })
  stack.defer(() => provider.shutdown())
  stack.defer(recordMetrics(provider.getMeter('@switchmaster/client')))

  const path = (name: string): string => join(cluster.folder, name)
  const exporters = served.map(({ address }, i) => ({
    targets: [address],
    // A cluster with all its servers on one node raises no alert.
    labels: i < cluster.nodes.length ? { ...labels, node } : labels,
  }))
  const targets = [[{ targets: [`127.0.0.1:${clientPort}`], labels }], exporters]
  await writeFile(path('alerts.yaml'), shortened(await readFile(RULES, 'utf8')))
  await writeFile(path('prometheus.yaml'), await configuration(targets))
  const args = [`--config.file=${path('prometheus.yaml')}`, `--storage.tsdb.path=${path('figures')}`]
  const prometheus = stack.use(serve(PROMETHEUS ?? '', port, args))
  const ask = async <T>(path: string, query: Labels = {}): Promise<T> =>
    (JSON.parse(await prometheus.text(`/api/v1/${path}?${new URLSearchParams(query)}`)) as { data: T }).data
  const query = async (expression: string): Promise<Labels[]> =>
    (await ask<{ result: { metric: Labels }[] }>('query', { query: expression })).result.map(({ metric }) => metric)

  // RedisNoMaster fires until the first scrape.
  const isReady = `count(up == 1) == ${servers.length + 1} unless on () ALERTS{alertname="RedisNoMaster"}`
  await until(async () => (await query(isReady))[0], { timeoutMs: 60_000, everyMs: 250, what: 'the first scrapes' })
  const running = stack.move()
  return {
    ask,
    query,
    stopExporter: async (server) => served[servers.indexOf(server)]?.[Symbol.asyncDispose](),
    [Symbol.asyncDispose]: () => running.disposeAsync(),
  }
}
