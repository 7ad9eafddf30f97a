import { lossesOf } from '../../../../src/checks/mixed/diagnosis/diagnose.js'
import type { Explanation } from '../../../../src/checks/mixed/diagnosis/explainer.js'
import type { NodeSample } from '../../../../src/clusters/sample.js'
import type { Call, EvidenceLine, HistoryLine, Settlement, Traffic } from '../../../../src/recording/format.js'
import type { Recording } from '../../../../src/recording/read.js'

/** `redis-0` is master until `redis-1` is promoted at 1000; the client's last call is settled at 2000. */
export const PROMOTION = 1000
export const [OLD, NEW] = ['127.0.0.1:7000', '127.0.0.1:7001'] as const

export const acknowledged = (at: number, server: string, answer: unknown = 'OK'): Settlement => ({
  how: 'acknowledged',
  at,
  answer,
  server,
})

export const rejected = (at: number, outcome: 'not-executed' | 'unknown'): Settlement => ({
  how: 'rejected',
  at,
  code: 'SOME_CODE',
  outcome,
  message: 'no',
})

const KEYS: Partial<Record<Traffic, (id: number) => string>> = {
  set: (id) => `set:${id}`,
  incr: (id) => `count:${id}`,
  overwrite: () => 'own:0',
  read: () => 'own:0',
  watch: () => 'watchers',
  queue: () => 'moved',
  xadd: () => 'stream',
}

export const call = (id: number, traffic: Traffic, issuedAt: number, settled: Settlement, group?: number): Call => ({
  kind: 'call',
  id,
  traffic,
  key: KEYS[traffic]?.(id) ?? traffic,
  value: String(id),
  issuedAt,
  settled,
  ...(group === undefined ? {} : { group }),
})

export const sample = (node: string, at: number, replid: string, more: Partial<NodeSample> = {}): NodeSample => ({
  kind: 'sample',
  askedAt: at - 1,
  at,
  node,
  runId: `process of ${node}`,
  role: 'master',
  replid,
  replid2: '0'.repeat(40),
  secondOffset: -1,
  offset: at,
  ...more,
})

export const selected = (at: number, address: string, channel = '+selected-slave'): EvidenceLine => ({
  kind: 'sentinel',
  at,
  sentinel: 'sentinel-0',
  channel,
  payload: `slave ${address} ${address.replace(':', ' ')} @ mymaster 127.0.0.1 7000`,
})

/** The client hears that `redis-1` was chosen. */
export const hear = (at: number) => {
  const detail = { candidate: { host: '127.0.0.1', port: 7001 } }
  return [{ kind: 'topology', at, event: 'candidate-selected', detail } as const]
}

/** An ordinary failover: `redis-1` follows `redis-0`, has its history up to offset 900, and is promoted. */
const failover: readonly EvidenceLine[] = [
  sample('redis-0', 10, 'first'),
  sample('redis-1', 10, 'first', { role: 'slave', follows: OLD, linked: true }),
  selected(PROMOTION - 50, NEW),
  sample('redis-1', PROMOTION, 'second', { replid2: 'first', secondOffset: 900 }),
  sample('redis-0', 1900, 'second', { role: 'slave', follows: NEW, linked: true }),
  { kind: 'health', since: 2000, at: 3000, problems: [] },
  { kind: 'client-exit', at: 4000, code: 0, by: 'itself' },
]

export const ending: readonly Exclude<HistoryLine, Call>[] = [
  { kind: 'closed', issuedAt: 3000, at: 3100, resources: [], listeners: [] },
]

/** A schedule in which nothing is wrong but what a test adds. */
export const schedule = (own: {
  readonly class?: Recording['run']['class']
  readonly resend?: 'safe' | 'all' | 'none'
  readonly calls?: readonly Call[]
  readonly contents?: Recording['final']['contents']
  readonly reports?: Recording['reports']
  readonly evidence?: readonly EvidenceLine[]
}): Recording => ({
  run: {
    seed: 1,
    class: own.class ?? 'crash',
    client: {
      failover: { promote: 'early', fence: 'writes', isolation: 'serve' },
      resend: own.resend ?? 'safe',
      joinWrites: true,
      enableAutoPipelining: false,
    },
    cluster: { replicas: 1, sentinels: 1, downAfterMs: 1000, failoverTimeoutMs: 4000, persists: true },
    nodes: [
      { name: 'redis-0', address: OLD },
      { name: 'redis-1', address: NEW },
    ],
    sentinels: [{ name: 'sentinel-0', address: '127.0.0.1:8000' }],
  },
  calls: own.calls ?? [],
  reports: own.reports ?? ending,
  evidence: own.evidence ?? failover,
  final: { master: 'redis-1', contents: own.contents ?? {} },
})

/** What the judge says of each write that is lost in such a schedule. */
export const whyOf = (own: Parameters<typeof schedule>[0]): readonly Explanation[] =>
  lossesOf(schedule(own)).map(({ why }) => why)
