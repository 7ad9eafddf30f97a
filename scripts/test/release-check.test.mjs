import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { readOptions } from '../release-check/options.mjs'
import { commandLine, runParts } from '../release-check/run.mjs'
import { root } from '../setup/paths.mjs'

const namesOf = (args) => readOptions(args).parts.map(({ name }) => name)

it('the nightly workflow runs every part of the release check', () => {
  const workflow = readFileSync(join(root, '.github/workflows/nightly.yml'), 'utf8')
  const valuesOf = (key) => new RegExp(`^ +${key}: \\[(.*)\\]`, 'm').exec(workflow)[1].split(', ')
  const names = ['suite', 'client', 'servers']
    .map(valuesOf)
    .reduce((heads, tails) => heads.flatMap((head) => tails.map((tail) => `${head}-${tail}`)))
  expect(names).toEqual(namesOf(['--all']))
})

it('a release runs fewer parts, with every suite and both clients', () => {
  const kindsOf = (args, ignored) => new Set(namesOf(args).map((name) => name.replaceAll(ignored, '')))
  expect(namesOf([])).toHaveLength(16)
  for (const ignored of [/-(default|nondurable)-.*/g, /-(near|distant|plain|scripts)/g])
    expect(kindsOf([], ignored)).toEqual(kindsOf(['--all'], ignored))
})

it("a part's commands have the client and the servers of its name", () => {
  for (const { name, commands } of readOptions(['--all']).parts) {
    for (const line of commands.map((command) => commandLine(command).replace(name, ''))) {
      expect(/durable|faults|harm/.test(line), line).toBe(name.includes('default'))
      expect(line.includes('--down-after 2500'), line).toBe(line.includes(' explore '))
      expect(line.includes('--hooks'), line).toBe(name.endsWith('scripts'))
    }
  }
})

it('the fault fuzzer runs both clients with random options and with the defaults', () => {
  const { parts } = readOptions(['explorer-default-plain', 'explorer-nondurable-plain'])
  expect(parts.map(({ commands }) => commands.map((command) => command.includes('--default-options')))).toEqual([
    [false, true],
    [false, true],
  ])
})

it('each check has new seeds, and --seed repeats a part alone', () => {
  const { seed, parts } = readOptions([])
  expect(readOptions([]).parts[5]).not.toEqual(parts[5])
  expect(readOptions([parts[5].name, '--seed', String(seed)]).parts).toEqual([parts[5]])
  expect(namesOf(['field'])).toHaveLength(8)
})

it.each([
  ['explorer feld', /No part begins with 'feld'/],
  ['--all field', /either --all or the names/],
  ['--seed 17', /--seed to be a whole number/],
  ['--scale 0.5', /--scale to be a whole number/],
  ['--seeds 1', /Unknown option/],
])('the release check refuses %s', (args, message) => {
  expect(() => readOptions(args.split(' '))).toThrow(message)
})

const check = async (execute, signal = new AbortController().signal) => {
  const parts = [
    { name: 'first', commands: [['a', '{}'], ['b']] },
    { name: 'second', commands: [['c']] },
  ]
  const printed = []
  const passed = await runParts(parts, { execute, signal, now: () => 0, print: (text) => printed.push(text) })
  return [passed, ...printed.at(-1).trim().split('\n')]
}

it('a failed command fails the check, which goes on and names it', async () => {
  expect((await check(() => true))[0]).toBe(true)
  expect(await check(([script]) => script !== 'a')).toEqual([
    false,
    'first: FAILED in 0 s',
    "  npm run a -- '{}'",
    'second: ok in 0 s',
    '1 of 2 parts passed',
  ])
})

it('an interrupted check starts nothing more, and does not pass', async () => {
  const interruption = new AbortController()
  const started = []
  const execute = ([script]) => {
    interruption.abort()
    return started.push(script) > 0
  }
  expect(await check(execute, interruption.signal)).toEqual([false, '0 of 2 parts passed before the interruption'])
  expect(started).toEqual(['a'])
})

it('runs whose conditions were not met are counted, and fail nothing', async () => {
  const execute = ([script], onOutput) => {
    if (script !== 'c') for (const text of ['done\nConditions not', ' met: 2\n']) onOutput(text)
    return true
  }
  expect(await check(execute)).toEqual([
    true,
    'first: ok in 0 s, conditions not met: 4',
    'second: ok in 0 s',
    '2 of 2 parts passed',
  ])
})
