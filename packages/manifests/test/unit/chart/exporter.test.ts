import { describe, expect, it } from 'vitest'
import { valueAt } from '../../../src/chart/places.js'
import type { JsonObject } from '../../../src/kustomize/json.js'
import { find, helmMissing, objectsOf, releaseOf } from './helm.js'

const auth = { password: 'x' }

const listIn = (objects: readonly JsonObject[], set: string, path: string): JsonObject[] =>
  valueAt(find(objects, 'StatefulSet', `orders-${set}`), `spec/template/spec/${path}`.split('/')) as JsonObject[]

describe.skipIf(helmMissing)('the exporter', { timeout: 60_000 }, () => {
  it('shares one volume with its server, and gets no Secret', async () => {
    const objects = await objectsOf({ auth, metrics: { enabled: true }, tls: { enabled: true } })
    for (const set of ['redis', 'sentinel']) {
      const volumes = (container: string) => listIn(objects, set, `${container}/volumeMounts`).map(({ name }) => name)
      expect(volumes('containers/exporter')).toEqual(['exporter'])
      expect(volumes('initContainers/exporter-password')).toEqual(['exporter', 'scripts'])
      const mount = { name: 'exporter', mountPath: '/run/exporter', readOnly: true }
      expect(listIn(objects, set, `containers/${set}/volumeMounts`)).toContainEqual(mount)
      const env = listIn(objects, set, 'containers/exporter/env')
      expect(env).toContainEqual({ name: 'REDIS_EXPORTER_DISABLE_SCRAPE_ENDPOINT', value: 'true' })
      expect(env.filter(({ valueFrom }) => valueFrom)).toEqual([])
    }
  })

  it("takes a variable of the values instead of the chart's own", async () => {
    const name = 'REDIS_EXPORTER_EXCLUDE_LATENCY_HISTOGRAM_METRICS'
    const objects = await objectsOf({ auth, metrics: { enabled: true, extraEnvVars: [{ name, value: false }] } })
    const env = listIn(objects, 'redis', 'containers/exporter/env')
    expect(env.filter((variable) => variable.name === name)).toEqual([{ name, value: 'false' }])
  })

  it.for([
    ['v1.69.0', 1],
    ['v1.100.0-alpine', 0],
    ['build-7', 0],
  ] as const)('gets a warning only if its version cannot turn off /scrape: %s', async ([tag, count]) => {
    const { warnings } = await releaseOf({ auth, metrics: { enabled: true, image: { tag } } })
    expect(warnings.filter((warning) => warning.includes('/scrape'))).toHaveLength(count)
  })
})
