import { count, duration } from '@switchmaster/e2e/internal'
import { BOUND_MS, type Metric, type Sample } from './benchmark.js'

const MEBIBYTE = 2 ** 20

/** A value the way people say it. A time below zero lies before the moment it is counted from. */
export const showValue = (value: number | null, unit: Metric['unit']): string => {
  if (value === null) return `not within ${BOUND_MS / 1000} s`
  switch (unit) {
    case 'count':
      return count(value)
    case 'bytes':
      return Math.abs(value) < MEBIBYTE ? `${count(value)} B` : `${count(value / MEBIBYTE)} MiB`
    case 'cores':
      return `${count(value * 1_000)} mCPU`
    case 'times':
      return `${value.toFixed(2)} times`
    case 'ms':
      if (value > -0.05) return value < 99.95 ? `${Math.max(0, value).toFixed(1)} ms` : duration(value)
      return `${showValue(-value, unit)} before`
    default:
      return unit satisfies never
  }
}

/** What was found, in a line, while more is being measured. */
export const inWords = (samples: readonly Sample[], metrics: readonly Metric[]): string =>
  samples
    .map(({ metric: name, client, value }) => {
      const metric = metrics.find((candidate) => candidate.name === name)
      return [client, name, metric ? showValue(value, metric.unit) : value]
        .filter((part) => part !== undefined)
        .join(' ')
    })
    .join(', ')
