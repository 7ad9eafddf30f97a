import { expect, test } from 'vitest'
import { judgeRun } from '../../../src/checks/scenario/judge-run.js'
import { phasesOf } from '../../../src/reports/html/phases.js'
import { rolesOf } from '../../../src/reports/html/roles.js'
import { pictureOf, runPage } from '../../../src/reports/html/run-page.js'
import { timelineOf } from '../../../src/reports/html/timeline.js'
import { recorded, run } from '../checks/scenario/recorded.js'
import { A } from '../evidence.js'
import { sample } from '../samples.js'

test('a master that goes on after another one has been promoted is stale, and silent where it does not answer', () => {
  const samples = [
    ...[0, 100, 200].map((at) => sample('redis-0', at)),
    sample('redis-1', 800),
    ...[900, 1_000].map((at) => sample('redis-0', at)),
    sample('redis-0', 1_100, 'slave'),
  ]
  expect(rolesOf('redis-0', samples, 1_200).map(({ role, at, until }) => [role, at, until])).toEqual([
    ['master', 0, 200],
    ['silent', 200, 900],
    ['stale', 900, 1_100],
    ['replica', 1_100, 1_200],
  ])
})

test('a timeline counts from the fault, and has each step of the failover once', () => {
  const { from, to, nodes, sentinels } = timelineOf(recorded())
  expect([from, to]).toEqual([-1, 4])
  expect(sentinels).toEqual([{ at: 1.4, text: 'promotion confirmed' }])
  expect(nodes.map(({ name, roles }) => [name, ...roles.map(({ role }) => role)])).toEqual([
    ['redis-0', 'master', 'silent'],
    ['redis-1', 'replica', 'master'],
  ])
})

test('a lost write is marked on the node that acknowledged it', () => {
  const good = recorded()
  const ops = good.ops.map((op, index) => (index === 150 ? { ...op, server: A } : op))
  const survivors = good.final.survivors.filter((id) => id !== '0-150')
  const lossy = { ...good, ops, final: { ...good.final, survivors } }
  expect(timelineOf(lossy).nodes.map(({ lost }) => lost.length)).toEqual([1, 0])
})

test('the traffic is told before, during and after', () => {
  const phases = phasesOf(recorded())
  expect(phases.map(({ name }) => name)).toEqual(['before', 'during', 'after'])
  expect(phases.map(({ lastsMs }) => lastsMs)).toEqual([2_000, 1_450, 2_550])
})

test('the page needs no script and nothing beside itself, and a name is text in it', () => {
  const hostile = { ...recorded(), run: { ...run, client: '<script>alert(1)</script>' } }
  const verdict = judgeRun(hostile)
  for (const markup of [runPage(hostile, verdict), pictureOf(hostile, verdict)]) {
    expect(markup).not.toMatch(/<script|<link|src=|@import|https?:\/\/(?!www\.w3\.org\/2000\/svg)/)
    expect(markup).toContain('Downtime 1.46 s (1.41 s without a master). 0 of 454 acknowledged writes lost.')
  }
})

test('the picture explains the events that it knows, and leaves room for its last time label', () => {
  const states = ['fenced', 'reconnecting'].map((state) => ({ at: run.stoppedAt, state }))
  const picture = pictureOf({ ...recorded(), states }, judgeRun(recorded()))
  expect(picture).toMatch(/>writes held<.*>reconnecting</)
  const width = Number(/ width="(\d+)"/.exec(picture)?.[1])
  const middle = Number(/<text x="([\d.]+)"[^>]*>4 s</.exec(picture)?.[1])
  expect(width - middle).toBeGreaterThanOrEqual(20)
})

test('the page marks each check as pass or fail', () => {
  const checks = [true, false].map((passed) => ({ name: 'stale reads', passed, expected: '0', found: '0' }))
  const page = runPage(recorded(), { ...judgeRun(recorded()), checks })
  expect(page.match(/<span class="(passed|failed)">\w+/g)).toEqual([
    '<span class="passed">pass',
    '<span class="failed">fail',
  ])
})
