import { expect, it } from 'vitest'
import { openDisplay } from '../../../cli/live/display.js'
import { withPrintableOutput } from '../../../cli/printable.js'
import { run } from '../../../cli/run.js'
import type { Surroundings } from '../../../cli/surroundings.js'
import { table } from '../../../cli/table.js'

const RAW = 'a\x1b]0;title\x07\u009b\u202eb'
const ESCAPED = 'a\\u001b]0;title\\u0007\\u009b\\u202eb'

const recording = () => {
  const output: string[] = []
  const write = (text: string) => void output.push(text)
  const ending = () => new AbortController().signal
  const surroundings: Surroundings = {
    env: {},
    readFile: () => '',
    stdout: write,
    stderr: write,
    ending,
    columns: 80,
    screen: undefined,
  }
  return { surroundings, text: () => output.join('') }
}

it('a table cell cannot start a row', () => {
  expect(table([['a\nb', 'c']])).toBe('a\\u000ab  c\n')
})

it('JSON is printable and keeps its value', () => {
  const { surroundings, text } = recording()
  withPrintableOutput(surroundings).stdout(`${JSON.stringify([RAW])}\n`)
  expect(text()).toBe(`["${ESCAPED}"]\n`)
  expect(JSON.parse(text())).toEqual([RAW])
})

it('an error escapes what was typed', async () => {
  const { surroundings, text } = recording()
  expect(await run([RAW], surroundings)).toBe(2)
  expect(text().trimEnd()).not.toMatch(/[\p{Cc}\u202e]/u)
})

it.each([
  ['lines', undefined],
  ['a screen', { size: () => ({ columns: 200, rows: 20 }), hasColours: false, onResize: () => () => {} }],
])('watch escapes what it shows on %s', (_, screen) => {
  const { surroundings, text } = recording()
  openDisplay({ ...surroundings, screen }).show({
    name: RAW,
    at: 0,
    seen: { problem: RAW },
    roundTrips: [],
    happenings: [],
  })
  expect(text()).toContain(ESCAPED)
  expect(text()).not.toContain('\x07')
})
