import { existsSync } from 'node:fs'
import { mkdir, mkdtemp, readdir, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'
import type { ScenarioVerdict } from '../../../dist/checks/scenario/record.js'
// As it is built: clients are programs of the package, which Node.js starts as they are.
import { clientCommand } from '../../../dist/clients/program/command.js'
import { scenariosNamed } from '../../../dist/suites/scenarios/catalogue/sets.js'
import { onProcesses } from '../../../dist/suites/scenarios/local/environment.js'
import { runScenario } from '../../../dist/suites/scenarios/run-scenario.js'
import type { Scenario } from '../../../dist/suites/scenarios/scenario.js'
import { until } from '../../../src/base/wait.js'

let report: string
beforeAll(async () => {
  report = await mkdtemp(join(tmpdir(), 'switchmaster-run-'))
})
afterAll(() => rm(report, { recursive: true }))

const only = (name: string): Scenario => scenariosNamed([name])[0] as Scenario

const run = (scenario: Scenario, client: string, folder: string): Promise<ScenarioVerdict> =>
  runScenario(onProcesses(scenario), clientCommand(client), join(report, folder), new AbortController().signal)

const found = ({ checks }: ScenarioVerdict): readonly string[] =>
  checks.filter(({ passed }) => !passed).map(({ name }) => name)

test('a client that survives the death of its master passes, and the run leaves all there is to know', async () => {
  const verdict = await run(only('master-killed'), 'switchmaster', 'killed')
  expect(found(verdict)).toEqual([])
  expect(verdict).toMatchObject({ client: 'switchmaster', passed: true, figures: { switches: 1 } })
  expect((await readdir(join(report, 'killed'))).sort()).toEqual([
    'events.jsonl',
    'final.json',
    'history.jsonl',
    'report.html',
    'run.json',
    'timeline.svg',
    'verdict.json',
  ])
})

test('a client that stays with the old master is caught: by what it loses, and for how long', async () => {
  const verdict = await run({ ...only('planned-failover'), lastsMs: 3_000 }, 'pinned', 'pinned')
  expect(verdict.passed).toBe(false)
  expect(found(verdict)).toEqual(['acknowledged writes lost', 'time spent writing to a replaced master'])
  expect(Object.keys(verdict.lost)).toEqual(['redis-0'])
})

test('a client that hangs after its hello does not hold up Ctrl-C, and an earlier verdict does not stand for it', async () => {
  const asked = join(report, 'asked')
  const hanging = `
    console.log('{"hello":"hanging","protocol":1,"can":["write","read","subscribe","take"]}')
    process.stdin.once('data', () => require('fs').writeFileSync('${asked}', ''))`
  const folder = join(report, 'hanging')
  await mkdir(folder)
  await writeFile(join(folder, 'verdict.json'), '{"passed":true}')
  const interrupt = new AbortController()
  const client = { name: 'hanging', command: [process.execPath, '-e', hanging] as const }
  const running = runScenario(onProcesses(only('no-fault')), client, folder, interrupt.signal)
  await until(() => existsSync(asked) || undefined, { timeoutMs: 20_000, what: 'the first request' })
  interrupt.abort()
  await expect(running).rejects.toThrow(/aborted/)
  expect((await readdir(folder)).sort()).toEqual(['events.jsonl', 'history.jsonl', 'run.json'])
})

test('a client that acknowledges what it has never written, and takes a job twice, is caught', async () => {
  const liar = `
    console.log('{"hello":"liar","protocol":1,"can":["write","take"]}')
    require('readline').createInterface({ input: process.stdin })
      .on('line', (line) => console.log(JSON.stringify({ n: JSON.parse(line).n, outcome: 'ok', value: 1 })))
      .on('close', () => process.exit())`
  const command = `'${process.execPath}' -e '${liar.replaceAll("'", `'"'"'`)}'`
  const verdict = await run({ ...only('no-fault'), lastsMs: 300 }, command, 'liar')
  expect(verdict).toMatchObject({ client: 'liar', passed: false })
  expect(found(verdict)).toContain('acknowledged writes that no server received')
  expect(found(verdict)).toContain('jobs delivered more than once')
})
