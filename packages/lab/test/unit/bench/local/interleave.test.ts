import { describe, expect, it } from 'vitest'
import type { LoadSample } from '../../../../src/bench/local/measuring/closed-loop.js'
import { interleave, orderOf, ratioOf } from '../../../../src/bench/local/measuring/interleave.js'
import { showRatio, showTable, verdictOn } from '../../../../src/bench/local/measuring/result-table.js'
import { estimateOf } from '../../../../src/bench/statistics.js'

const rates = (...values: number[]): LoadSample[] =>
  values.map((opsPerSecond) => ({ operations: 1, opsPerSecond, cpuPerOpUs: 1, p50Ms: 1, p99Ms: 1 }))

describe('clients that take turns', () => {
  it('have each place equally often', () => {
    const orders = Array.from({ length: 6 }, (_, round) => orderOf(['a', 'b', 'c'], round).join(''))
    expect(orders.toSorted()).toEqual(['abc', 'acb', 'bac', 'bca', 'cab', 'cba'])
  })

  it('get one result per round, without the warm-up', async () => {
    let calls = 0
    const found = await interleave({ a: 'A', b: 'B' }, 2, async (name) => `${name}${++calls}`)
    expect(found).toEqual({ a: ['A3', 'A6'], b: ['B4', 'B5'] })
  })

  it('continue the order of earlier rounds', async () => {
    const order: string[] = []
    await interleave({ a: 'a', b: 'b', c: 'c' }, 1, async (name) => order.push(name), 2)
    expect(order.slice(-3)).toEqual(['b', 'c', 'a'])
  })

  it('are compared round by round', () => {
    expect(ratioOf(rates(20, 200, 3), rates(10, 100, 30)).median).toBe(2)
  })
})

describe('the margin of a median', () => {
  it('spans the 40th to the 61st of 100 values, whatever the outliers are', () => {
    const values = Array.from({ length: 100 }, (_, n) => n + 1)
    expect(estimateOf(values)).toEqual({ median: 50.5, margin: 10.5 })
    expect(estimateOf([1e9, ...values.slice(0, -1)])).toEqual({ median: 50.5, margin: 10.5 })
  })

  it('spans all of very few values', () => {
    expect(estimateOf([3, 1, 2])).toEqual({ median: 2, margin: 1 })
  })
})

it('an upper limit is met at or below it', () => {
  const verdict = (median: number) => verdictOn({ title: 'a', ratio: { median, margin: 0 }, atMost: 1.5 })
  expect([1.5, 1.6].map(verdict)).toEqual(['a: 1.500, goal at most 1.50: met', 'a: 1.600, goal at most 1.50: missed'])
})

it('a result is a Markdown table, followed by a verdict on each goal', () => {
  const target = (title: string, median: number) => ({ title, ratio: { median, margin: 0.01 }, atLeast: 0.98 })
  const rows = [['SET', showRatio({ median: 0.951, margin: 0.012 })]]
  const targets = [target('a', 0.95), target('b', 0.975), target('c', 1)]
  expect(showTable({ title: 'Title', headings: ['Command', 'Ratio'], rows, targets })).toEqual([
    'Title',
    '',
    '| Command | Ratio |',
    '|---|---|',
    '| SET | 0.95× ± 0.01 |',
    '',
    'a: 0.950, goal 0.98: missed',
    'b: 0.975, goal 0.98: missed, within the noise',
    'c: 1.000, goal 0.98: met',
  ])
})
