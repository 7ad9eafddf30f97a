import { expect, test } from 'vitest'
import { lossWindows } from '../../../../src/checks/mixed/loss-rules/windows.js'
import type { SentinelEvent } from '../../../../src/clusters/events.js'
import { type FaultKind, SCRIPT_FAULTS } from '../../../../src/faults/fault.js'
import type { ClusterSettings, EvidenceLine } from '../../../../src/recording/format.js'
import { switched } from '../../evidence.js'
import { acknowledged, call, NEW, OLD, sample, schedule, selected } from './schedule.js'

const fault = (type: FaultKind, on: string[], at: number, until: number): EvidenceLine => ({
  kind: 'played',
  fault: '',
  type,
  on,
  at,
  until,
})

const adopted = (at: number): EvidenceLine => ({
  kind: 'sentinel',
  at,
  sentinel: 'sentinel-0',
  channel: '+switch-master',
  payload: `mymaster ${OLD} ${NEW}`.replaceAll(':', ' '),
})

/** Sentinel selects `redis-1` at 950 and promotes it at 1000. It acknowledges its first write at 1010. */
const windowsWith = (
  lines: readonly EvidenceLine[],
  own: Parameters<typeof schedule>[0] = {},
  persists = true,
  minReplicasToWrite = 0,
) => {
  const evidence = [...schedule({}).evidence, ...lines].sort((one, other) => one.at - other.at)
  const played = schedule({ calls: [call(1, 'set', 1005, acknowledged(1010, NEW))], evidence, ...own })
  const cluster = { ...played.run.cluster, persists, minReplicasToWrite } as ClusterSettings
  return lossWindows(played, cluster).map(({ cause, node, from, until }) => `${cause}: ${node} ${from}..${until}`)
}

test('a failover opens no window by itself, nor with a fault of the client or of a sentinel that does not lead', () => {
  expect(windowsWith([])).toEqual([])
  expect(windowsWith([fault('block', ['client'], 0, 2000), fault('kill', ['sentinel-1'], 0, 2000)])).toEqual([])
  expect(windowsWith([fault('cut', ['sentinel-1', 'client'], 0, 2000)])).toEqual([])
})

test('a crash', () => {
  const crash: EvidenceLine[] = [
    { kind: 'fault', action: 'kill', node: 'redis-0', at: 500 },
    { kind: 'exit', node: 'redis-0', at: 505, code: null, signal: 'SIGKILL' },
  ]
  expect(windowsWith(crash)).toEqual(['master crash: redis-0 -500..505'])
  expect(windowsWith(crash, {}, false)).toEqual(['master restart without persistence: redis-0 -Infinity..505'])
})

test.each(['freeze', 'cut'] as const)('a %s of the master', (type) => {
  expect(windowsWith([fault(type, ['redis-0'], 300, 800)])).toEqual(['master freeze or partition: redis-0 -700..800'])
})

test('a stale replica, unless a switchover reports success', () => {
  const ahead = [sample('redis-0', 800, 'first'), sample('redis-0', 940, 'first')]
  expect(windowsWith(ahead)).toEqual(['stale replica promoted: redis-0 799..1050'])
  const switchover = { kind: 'switchover', issuedAt: 900, at: 2000, timeoutMs: 1, result: { to: NEW } } as const
  expect(windowsWith(ahead, { reports: [switchover] })).toEqual([])
  // The client has the advance notice by then, so these writes are its own fault.
  expect(windowsWith([sample('redis-0', 990, 'first')])).toEqual([])
})

test('a stale replica that has missed a failover lacks the writes of both masters', () => {
  const stale = '127.0.0.1:7002'
  const choice = selected(3000, stale) as SentinelEvent
  const lines = [
    adopted(1400),
    { ...choice, payload: choice.payload.replace(/7000$/, '7001') },
    sample(stale, 3050, 'third', { replid2: 'first', secondOffset: 11 }),
  ]
  expect(windowsWith(lines)).toEqual([
    'stale replica promoted: redis-1 9..3100',
    'stale replica promoted: redis-0 9..3100',
  ])
})

test('a leader that the client does not hear', () => {
  expect(windowsWith([fault('cut', ['sentinel-0', 'client'], 900, 1400)])).toEqual([
    'leader not heard: redis-0 950..4000',
  ])
  expect(windowsWith([fault('cut', ['sentinel-0', 'client'], 1100, 1400)])).toEqual([])
})

test('a leader that fails after the promotion permits no loss on the old master', () => {
  const killed = fault('kill', ['sentinel-0'], 1500, 6000)
  expect(windowsWith([killed])).toEqual(['promotion interrupted: redis-1 1010..4110'])
  expect(windowsWith([killed, selected(1400, NEW, '+promoted-slave')])).toEqual([
    'promotion interrupted: redis-1 1010..12110',
  ])
  expect(windowsWith([killed, adopted(1400)])).toEqual([])
})

test('a fault counts from when it strikes, and not at all if it had no effect', () => {
  const restart = { kind: 'fault', action: 'start', node: 'sentinel-0', at: 6000 } as const
  expect(windowsWith([fault('crash-leader', ['sentinel-0'], 0, 1500), restart])).toEqual([
    'promotion interrupted: redis-1 1010..4110',
  ])
  expect(windowsWith([fault('cut', [], 0, 2000), fault('crash-leader', [], 0, 2000)])).toEqual([])
})

test('a leader that stays away', () => {
  expect(windowsWith([fault('kill', ['sentinel-0'], 1500, 20_000)])).toContain(
    'leader unreachable: redis-0 11500..22000',
  )
})

test('a manual promotion that a faulty sentinel announces', () => {
  const raised = fault('raise', ['redis-1'], 100, 101)
  expect(windowsWith([raised, fault('lie', ['sentinel-1'], 200, 1200)])).toEqual([
    'promotion interrupted: redis-1 1010..12110',
  ])
  expect(windowsWith([raised])).toEqual([])
})

test('a failover that begins before the previous one has ended', () => {
  const second = { ...selected(1500, '127.0.0.1:7002'), sentinel: 'sentinel-1' }
  expect(windowsWith([second])).toEqual([
    'overlapping failovers: redis-1 950..15500',
    'overlapping failovers: 127.0.0.1:7002 950..15500',
  ])
})

test('an announced failover counts like one that its leader has recorded', () => {
  const stale = { ...selected(1500, '127.0.0.1:7002'), sentinel: 'sentinel-1' } as SentinelEvent
  const next = { ...stale, payload: stale.payload.replace(/7000$/, '7001') }
  const earlier = ['+selected-slave', '+promoted-slave'].map((channel) => selected(100, OLD, channel))
  for (const end of [[adopted(1400)], [selected(1300, NEW, '+promoted-slave'), adopted(1400)]]) {
    expect(windowsWith([...earlier, switched(200, NEW, OLD, 'sentinel-0'), ...end, next])).toEqual([])
    expect(windowsWith([...end, stale])).toHaveLength(2)
  }
})

test.each(SCRIPT_FAULTS)('%s opens no window', (type) => {
  for (const on of ['sentinel-0', 'redis-0', 'redis-1']) expect(windowsWith([fault(type, [on], 0, 20_000)])).toEqual([])
})

test('a loss that only the scripts make possible has no window', () => {
  const killed = fault('kill-leader', ['sentinel-0'], 1500, 6000)
  expect(windowsWith([killed])).toHaveLength(1)
  expect(windowsWith([killed], {}, true, 1)).toEqual([])
  const second = { ...selected(1500, '127.0.0.1:7002'), sentinel: 'sentinel-1' }
  expect(windowsWith([second], { class: 'scripts' })).toEqual([])
})

test('a clean stop opens a window only if the supervisor is killed', () => {
  const stop = { kind: 'fault', action: 'stop', node: 'redis-0', at: 3000 } as const
  const exit = { kind: 'exit', node: 'redis-0', at: 3100 } as const
  expect(windowsWith([stop, { ...exit, code: 0, signal: null }])).toEqual([])
  expect(windowsWith([stop, { ...exit, code: null, signal: 'SIGKILL' }])).toEqual(['master crash: redis-0 2000..3100'])
})
