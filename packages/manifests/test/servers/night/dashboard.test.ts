import { channel } from 'node:diagnostics_channel'
import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { Redis } from '../../../../client/dist/import.mjs'
import { until } from '../../../../e2e/src/base/wait.js'
import type { ClusterNode } from '../../../../e2e/src/clusters/cluster.js'
import { isPromotion } from '../../../../e2e/src/clusters/events.js'
import { startLocal } from '../../../../e2e/src/clusters/local/start.js'
import { type Labels, NO_MONITORING, startMonitoring } from './monitoring.js'

const COMPONENT = new URL('../../../kustomize/components/metrics/', import.meta.url)

/** What the panels ask Prometheus for, with what Grafana puts in where a target is read each second. */
const queries = (): readonly { readonly title: string; readonly query: string; readonly legend: string }[] => {
  const { panels } = JSON.parse(readFileSync(new URL('dashboard.json', COMPONENT), 'utf8')) as {
    panels: readonly { title: string; targets?: readonly { expr: string; legendFormat: string }[] }[]
  }
  return panels.flatMap(({ title, targets = [] }) =>
    targets.map(({ expr, legendFormat }) => ({
      title,
      legend: legendFormat,
      query: expr.replaceAll('$namespace', 'shop').replaceAll('$__rate_interval', '4s'),
    })),
  )
}

/** What Grafana's legend calls a series. Without a format that is its labels: a name where there is one, else too long to read. */
const nameIn = (legend: string, labels: Labels): string => {
  if (legend !== '__auto') return legend.replace(/{{(\w+)}}/g, (_, label) => labels[label] ?? '')
  expect(Object.keys(labels).length, `labels in a legend: ${JSON.stringify(labels)}`).toBeLessThan(2)
  return Object.values(labels).join()
}

/** A program that writes, and reads more keys than its cache can keep. */
const startProgram = (sentinels: readonly ClusterNode[]) => {
  const redis = new Redis({ sentinels: sentinels.map(({ host, port }) => ({ host, port })), cache: { maxEntries: 2 } })
  redis.on('error', () => {})
  const writes = setInterval(
    () =>
      void redis
        .incr('visits')
        .then((visits) => Promise.all([redis.get('visits'), redis.get(`page:${visits}`)]))
        .catch(() => {}),
    10,
  )
  return {
    async [Symbol.asyncDispose]() {
      clearInterval(writes)
      await redis.close()
    },
  }
}

test('every panel of the dashboard shows figures of a failover, and a healthy cluster raises no alert', async (context) => {
  if (NO_MONITORING) return context.skip(NO_MONITORING)
  await using cluster = await startLocal({ replicas: 2, sentinels: 3 })
  await using monitoring = await startMonitoring(cluster, { namespace: 'shop' })
  await using _program = startProgram(cluster.sentinels)
  const start = String(Date.now() / 1000)
  const { ask } = monitoring

  /** The series of a graph since the start. */
  const graph = async (query: string) => {
    const range = { query, start, end: String(Date.now() / 1000), step: '1' }
    type Graph = { result: { metric: Labels; values: [number, string][] }[] }
    return (await ask<Graph>('query_range', range)).result
  }
  /** Whether a graph would show anything but zeros. */
  const shown = async (query: string): Promise<true | undefined> => {
    const result = await graph(query)
    return result.some(({ values }) => values.some(([, value]) => Number(value) > 0)) || undefined
  }
  const wait = { timeoutMs: 30_000, everyMs: 500 }
  // An increase is one to those who saw what was there before.
  for (const query of ['count(switchmaster_failovers_total)', 'count(redis_up) == 6'])
    await until(() => shown(query), { ...wait, what: `Prometheus to know ${query}` })

  await cluster.failover()
  await cluster.events.waitFor(isPromotion)
  await cluster.waitHealthy({ hurry: true })
  const untilShown = async (wanted: (query: string) => boolean) => {
    const panels = queries().filter(({ query }) => wanted(query))
    expect(panels).not.toEqual([])
    for (const { title, query } of panels)
      await until(() => shown(query), { ...wait, what: `figures for "${title}": ${query}` })
  }
  await untilShown((query) => !/switchmaster_(writes|loss|lease|outage)_|_lag_seconds/.test(query))
  for (const { title, query, legend } of queries()) {
    const names = (await graph(query)).map(({ metric }) => nameIn(legend, metric))
    expect(names, `the legend of "${title}" tells the series apart`).toEqual([...new Set(names)])
  }
  // What is offered above the panels.
  expect(await ask('label/namespace/values', { 'match[]': 'redis_up' })).toEqual(['shop'])

  const areQuiet = async () => {
    const { groups } = await ask<{ groups: { rules: { health: string; state: string }[] }[] }>('rules')
    const rules = groups.flatMap((group) => group.rules)
    expect(rules.length).toBeGreaterThan(5)
    return rules.every(({ health, state }) => health === 'ok' && state === 'inactive') || undefined
  }
  await until(areQuiet, { ...wait, what: 'every alert to be quiet on a healthy cluster' })

  await cluster.command(cluster.master, 'CONFIG', 'SET', 'maxmemory', '1')
  await untilShown((query) => query.includes('writes_blocked'))
  await cluster.command(cluster.master, 'CONFIG', 'SET', 'maxmemory', '0')
  await cluster.pause(cluster.replicas[0] as ClusterNode)
  // A planned failover loses nothing and needs no lease, so the test publishes these events itself.
  const report = { atLeast: 1, atMost: 3, unreplicated: 2, reason: 'replication-offset' }
  channel('switchmaster:writes-lost').publish({ masterName: cluster.masterName, ...report })
  channel('switchmaster:lease-expired').publish({ masterName: cluster.masterName })
  channel('switchmaster:lease-waived').publish({ masterName: cluster.masterName, tookMs: 15_000 })
  await untilShown(() => true)
})
