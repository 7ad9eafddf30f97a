import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { validate } from '../../../../src/base/json-file.js'
import { describeRun } from '../../../../src/reports/scenario-verdict.js'
import { KIND_SCENARIOS } from '../../../../src/suites/scenarios/catalogue/kind.js'
import { SCENARIOS } from '../../../../src/suites/scenarios/catalogue/local.js'
import { judgeRunFolder, RUN, readRun } from '../../../../src/suites/scenarios/folder.js'
import { compareFolder } from '../../../../src/suites/scenarios/report-folder.js'
import { shellQuote } from '../../../../src/terminal/escape.js'
import { recorded, run } from '../../checks/scenario/recorded.js'

const lines = (records: readonly object[]): string => records.map((record) => `${JSON.stringify(record)}\n`).join('')

const folderWith = (changes: object, save: (text: string) => string | Buffer = (text) => text) => {
  const report = mkdtempSync(join(tmpdir(), 'report-'))
  onTestFinished(() => rmSync(report, { recursive: true }))
  const folder = join(report, 'run')
  mkdirSync(folder)
  const { ops, evidence, final } = recorded()
  const files = {
    'run.json': JSON.stringify({ ...run, ...changes }),
    'history.jsonl': lines(ops.map((op) => ({ kind: 'write', ...op }))),
    'events.jsonl': lines(evidence),
    'final.json': JSON.stringify(final),
  }
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), save(text))
  return { report, folder }
}

test.each<[string, (text: string) => string | Buffer]>([
  ['a byte order mark and CRLF', (text) => `\uFEFF${text.replaceAll('\n', '\r\n\r\n')}`],
  ['half a last character', (text) => (text.endsWith('\n') ? Buffer.from(`${text}{"kind":"é`).subarray(0, -1) : text)],
  ['no final newline', (text) => text.trimEnd()],
  ['half a last line', (text) => (text.endsWith('\n') ? `${text}{"kind":` : text)],
])('a run folder saved with %s reads the same', async (_, save) => {
  expect(await readRun(folderWith({}, save).folder)).toEqual(await readRun(folderWith({}).folder))
})

test('a misspelt limit or a damaged line is refused, not skipped', async () => {
  await expect(readRun(folderWith({ expected: { maxlost: 0 } }).folder)).rejects.toThrow('unknown key expected.maxlost')
  const misspelt = folderWith({}, (text) => text.replace('"write"', '"Write"'))
  await expect(readRun(misspelt.folder)).rejects.toThrow(/Line 1 of .*history.jsonl is invalid/)
  const damaged = folderWith({}, (text) => text.replace('\n', '\n}\n'))
  await expect(readRun(damaged.folder)).rejects.toThrow(/Line 2 of .*history.jsonl is not valid JSON/)
})

test('the limits of every scenario are valid in a run.json', () => {
  const limits = [...SCENARIOS.map(({ expected }) => expected), ...KIND_SCENARIOS.map(({ expected }) => expected(2500))]
  for (const expected of limits)
    expect(() => validate(JSON.parse(JSON.stringify({ ...run, expected })), RUN, 'run.json')).not.toThrow()
})

test('text from a client stays text in the terminal, SVG, HTML and Markdown', async () => {
  const text = '\x1b[32ma|b\x1b[0m\0\r\uffff<i>*'
  const { report, folder } = folderWith({ client: text, version: undefined, trouble: text })
  const printed = describeRun(await judgeRunFolder(folder)).join('\n')
  await compareFolder(report)
  const read = (name: string): string => readFileSync(join(report, name), 'utf8')
  expect(printed).toContain('a|b\\u0000\\u000d\\uffff<i>*')
  for (const name of ['run/timeline.svg', 'run/report.html', 'index.html']) {
    expect(read(name)).toContain('a|b\\u0000\\u000d\\uffff&lt;i&gt;*')
    expect(read(name)).not.toMatch(/[^\P{Cc}\n]/u)
  }
  expect(read('summary.md')).toContain('| a\\|b\\\\u0000\\\\u000d\\\\uffff\\<i\\>\\* |')
})

test('a path in a command to paste is quoted for the shell', () => {
  expect(['/opt/go', "/my files/it's $HOME"].map(shellQuote)).toEqual(['/opt/go', "'/my files/it'\\''s $HOME'"])
})
