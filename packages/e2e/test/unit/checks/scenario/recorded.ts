import type { ScenarioRecording, ScenarioRun } from '../../../../src/checks/scenario/record.js'
import { A, B, fault, final, ok, promoted } from '../../evidence.js'
import { sample } from '../../samples.js'

export const run: ScenarioRun = {
  scenario: 'master-killed',
  title: 'The master is killed',
  driver: 'local',
  client: 'mine',
  version: '1.2.3',
  date: '2026-12-18T05:00:00.000Z',
  redis: '7.0.15',
  node: '24.0.0',
  processors: 2,
  writers: 20,
  nodes: [
    { name: 'redis-0', address: A },
    { name: 'redis-1', address: B },
  ],
  sentinels: [{ name: 'sentinel-0', address: '10.0.0.9:26379' }],
  expected: { switches: 1, maxLost: 0, maxGapMs: 3_600 },
  startedAt: 0,
  stoppedAt: 6_000,
}

const every10 = (from: number, to: number) => Array.from({ length: (to - from) / 10 }, (_, index) => from + index * 10)

/** A run in which the master dies after 2 s and another one follows 1.4 s later, with nothing lost. */
export const recorded = (): ScenarioRecording => {
  const ops = [...every10(10, 2_000), ...every10(3_450, 6_000)].map((at, index) => ok(`0-${index}`, at))
  const ids = ops.map(({ id }) => id)
  return {
    run,
    ops,
    reads: [],
    messages: [],
    jobs: [],
    states: [],
    evidence: [
      fault(2_000),
      { kind: 'exit', at: 2_001, node: 'redis-0', code: null, signal: 'SIGKILL' },
      promoted(3_400, A, B),
      ...every10(50, 2_000).map((at) => sample('redis-0', at)),
      ...every10(50, 3_400).map((at) => sample('redis-1', at, 'slave')),
      ...every10(3_400, 6_000).map((at) => sample('redis-1', at)),
    ],
    final: { ...final(ids), gone: { 'redis-0': [], 'redis-1': [] } },
  }
}
