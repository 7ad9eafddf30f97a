import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { readOptions } from '../../../../src/suites/explore/options.js'
import { drawPlan, drawPlanWithHooks } from '../../../../src/suites/explore/plan/draw.js'
import { checkPlan, readPlan } from '../../../../src/suites/explore/plan/read-plan.js'

/** In the format of the first release. */
const PLAN = {
  seed: 5,
  class: 'crash',
  client: {
    failover: { promote: 'early', fence: 'writes', isolation: 'serve' },
    resend: 'safe',
    joinWrites: true,
    enableAutoPipelining: false,
  },
  finds: 'sentinels',
  cluster: { replicas: 2, sentinels: 3, downAfterMs: 1000, failoverTimeoutMs: 4000, persists: true },
  steps: [{ atMs: 500, fault: { kind: 'kill', target: 'master', signal: 'SIGKILL', backAfterMs: 100 } }],
  lastsMs: 2000,
}

const withFault = (fault: unknown) => ({ ...PLAN, steps: [{ atMs: 500, fault }] })
const block = { kind: 'block', forMs: 1 }

test.each([drawPlan, drawPlanWithHooks])('every plan that is drawn is valid: %#', (draw) => {
  for (let seed = 1; seed <= 1000; seed++) {
    const plan = JSON.parse(JSON.stringify(draw(seed)))
    expect(checkPlan(plan, 'plan.json')).toBe(plan)
  }
})

test.each([
  [5, 'expected the content to be Object, got 5'],
  [withFault({ kind: 'Kill' }), 'expected steps[0].fault.kind to be ("failover" | "switchover" | "kill"'],
  [withFault({ kind: 'constructor' }), 'steps[0].fault.kind'],
  [withFault({ kind: 'script', target: 'replica-2' }), '"sentinel-2"), got "replica-2"'],
  [withFault({ kind: 'failover', by: 'master' }), 'steps[0].fault.by'],
  [withFault({ kind: 'block', forMS: 1 }), 'unknown key steps[0].fault.forMS'],
  [withFault({ kind: 'block', forMs: '1s' }), 'steps[0].fault.forMs to be number, got "1s"'],
  [withFault({ kind: 'block', forMs: -1 }), 'to be >=0, got -1'],
  [withFault({ kind: 'reset', one: 'master', other: 'master' }), 'master at both ends'],
  [withFault({ kind: 'delay-hook', afterMs: 1 }), 'set cluster.hooks'],
  [{ ...PLAN, seed: 1.5 }, 'expected seed to be an integer, got 1.5'],
  [{ ...PLAN, client: { ...PLAN.client, durable: { replicas: 1, timeoutMs: '1s' } } }, 'client.durable.timeoutMs'],
  [{ ...PLAN, lastsMs: undefined }, 'lastsMs is missing'],
  [{ ...PLAN, client: { ...PLAN.client, resend: 'never' } }, 'client.resend'],
  [{ ...PLAN, cluster: { ...PLAN.cluster, sentinels: 0 } }, 'cluster.sentinels'],
  [{ ...PLAN, lastsMs: 400 }, 'steps[0].atMs is after the end'],
  [{ ...PLAN, steps: [900, 100].map((atMs) => ({ atMs, fault: block })) }, 'steps[1].atMs is before the previous step'],
])('an edited plan is refused with the path of the mistake: %#', (plan, problem) => {
  expect(() => checkPlan(plan, 'plan.json')).toThrow(problem)
})

test('a plan file may have a byte order mark, and a broken one is named', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'plan-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const read = (content: Buffer | string) => {
    writeFileSync(join(folder, 'plan.json'), content)
    return readPlan(join(folder, 'plan.json'))
  }
  const text = `\uFEFF${JSON.stringify(PLAN)}\r\n`
  expect(await read(text)).toEqual(PLAN)
  await expect(read(Buffer.from(text, 'utf16le'))).rejects.toThrow('plan.json is not UTF-8 text: save it as UTF-8')
  await expect(read('{"seed": 5,}')).rejects.toThrow('plan.json is not valid JSON')
})

test('flags that --plan would ignore are refused', () => {
  expect(() => readOptions(['--plan', 'plan.json', '--seeds', '3'])).toThrow('leave out --seeds')
})
