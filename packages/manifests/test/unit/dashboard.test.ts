import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { recordMetrics } from '../../../client/dist/otel/index.js'

const DASHBOARD = new URL('../../kustomize/components/metrics/dashboard.json', import.meta.url)

/** The names that Prometheus has for the client's metrics; some exporters add the unit to that of a histogram. */
const namesOfMetrics = (): string[] => {
  const names: string[] = []
  const instrument = (suffix: string) => (name: string) => {
    names.push(name.replaceAll('.', '_') + suffix)
    return { add() {}, record() {} }
  }
  const meter = {
    createCounter: instrument('_total'),
    createHistogram: instrument('(_seconds)?_bucket'),
    createGauge: instrument(''),
    createUpDownCounter: instrument(''),
  }
  recordMetrics(meter as unknown as Parameters<typeof recordMetrics>[0])()
  return names
}

it('the dashboard shows every metric of the client, and none that does not exist', () => {
  const { panels } = JSON.parse(readFileSync(DASHBOARD, 'utf8')) as {
    panels: Array<{ targets?: Array<{ expr: string }> }>
  }
  const queries = panels.flatMap(({ targets = [] }) => targets.map(({ expr }) => expr)).join('\n')
  const asked = queries.match(/\bswitchmaster_[\w()?]+(?=[{"])/g)
  expect([...new Set(asked)].sort()).toEqual(namesOfMetrics().sort())
})
