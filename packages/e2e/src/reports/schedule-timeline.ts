import { missingWrites } from '../checks/mixed/loss-rules/missing.js'
import { lossWindows } from '../checks/mixed/loss-rules/windows.js'
import type { NodeSample } from '../clusters/sample.js'
import type { EvidenceLine } from '../recording/format.js'
import type { Acknowledged, Recording } from '../recording/read.js'

/** What sentinels publish all the time and what says nothing about a failover. */
const UNINTERESTING =
  /^([+-](sdown|slave|sentinel|reboot|monitor|set|vote.*|new-epoch|reset-master)|__sentinel__:hello)$/

export type Entry = readonly [at: number, text: string]

/** What a node says of itself, without what changes with every write. */
const stateOf = ({ role, replid, replid2, follows, linked, runId, activity }: NodeSample): string =>
  [
    role === 'master' ? 'is master' : `replicates ${follows}${linked ? '' : ', link down'}`,
    `history ${replid.slice(0, 6)}${/^0*$/.test(replid2) ? '' : ` after ${replid2.slice(0, 6)}`}`,
    ...(activity ? [`in a ${activity}`] : []),
    `process ${runId.slice(0, 4)}`,
  ].join(', ')

const evidenceEntries = (evidence: readonly EvidenceLine[]): readonly Entry[] => {
  const states = new Map<string, string>()
  return evidence.flatMap((line): readonly Entry[] => {
    switch (line.kind) {
      case 'sample': {
        const state = stateOf(line)
        if (states.get(line.node) === state) return []
        states.set(line.node, state)
        return [[line.at, `${line.node} ${state}, offset ${line.offset}`]]
      }
      case 'sentinel':
        return UNINTERESTING.test(line.channel) ? [] : [[line.at, `${line.sentinel} ${line.channel} ${line.payload}`]]
      case 'played': {
        const where = line.on.length === 0 ? 'no effect' : line.on.join(', ')
        const detail = line.detail === undefined ? '' : ` (${line.detail})`
        return [
          [line.at, `FAULT ${line.fault}: ${where}${detail}`],
          [line.until, `OVER  ${line.fault}`],
        ]
      }
      case 'exit':
        return [[line.at, `${line.node} exited (${line.signal ?? line.code})`]]
      case 'health':
        return [[line.at, `cluster health: ${line.problems.join('; ') || 'healthy'}`]]
      case 'client-exit':
        return [[line.at, `the client's process ${line.by === 'itself' ? 'exited' : 'was killed'}`]]
      case 'paused':
        return [[line.at, `${line.node} has been paused for ${Math.round(line.at - line.since)} ms`]]
      case 'fault':
        return []
      default:
        return line satisfies never
    }
  })
}

const clientEntries = (reports: Recording['reports'], name: string): readonly Entry[] =>
  reports.flatMap((line): readonly Entry[] => {
    if (line.kind === 'message' || line.kind === 'slow-turn') return []
    if (line.kind === 'topology') return [[line.at, `${name}: ${line.event} ${JSON.stringify(line.detail)}`]]
    if (line.kind === 'writes-lost') {
      const { at, atLeast, atMost, from, to, reason } = line
      return [
        [at, `${name}: writes-lost ${atLeast} to ${atMost}, from ${from} to ${to}${reason ? ` (${reason})` : ''}`],
      ]
    }
    const { kind, at, ...rest } = line
    return [[at, `${name}: ${kind} ${JSON.stringify(rest)}`]]
  })

/** What one server acknowledged and is lost, as a span: there can be thousands. */
const lossEntries = (losses: readonly Acknowledged[]): readonly Entry[] =>
  [...Map.groupBy(losses, (call) => call.settled.server)].flatMap(([server, lost]): readonly Entry[] => {
    const times = lost.map((call) => call.settled.at).sort((one, other) => one - other)
    return [
      [times[0] ?? 0, `LOST  the first of ${times.length} that ${server} acknowledged`],
      [times.at(-1) ?? 0, `LOST  the last of ${times.length} that ${server} acknowledged`],
    ]
  })

const windowEntries = (recording: Recording): readonly Entry[] =>
  (recording.run.cluster ? lossWindows(recording, recording.run.cluster) : []).flatMap(
    ({ cause, node, from, until }) => [
      [from, `WINDOW opens on ${node}: ${cause}`] as const,
      [until, `WINDOW closes on ${node}: ${cause}`] as const,
    ],
  )

/** When each call was issued, and how it ended. */
export const callEntries = ({ calls, visitors }: Recording, prefix: string = ''): readonly Entry[] => [
  ...[...(visitors ?? [])].flatMap(([name, visitor]) => callEntries(visitor, `${name}: `)),
  ...calls.flatMap(({ id, traffic, key, issuedAt, settled }): readonly Entry[] => {
    const issued: Entry = [issuedAt, `${prefix}call ${id}: ${traffic} ${key}`]
    if (!('at' in settled)) return [issued]
    const result =
      settled.how === 'rejected'
        ? `${settled.code}, ${settled.outcome}: ${settled.message}`
        : JSON.stringify(settled.answer)
    return [issued, [settled.at, `${prefix}call ${id}: ${settled.how}, ${result}`]]
  }),
]

/** A played schedule as lines to read: seconds since its first command, and what happened. */
export const timeline = (recording: Recording, more: readonly Entry[] = []): readonly string[] => {
  const { run, evidence, reports, calls } = recording
  const servers = [...run.nodes, ...run.sentinels].map(({ name, address }) => [name, ...address.split(':')] as const)
  const withNames = (text: string): string =>
    servers.reduce(
      (named, [name, host, port]) =>
        named
          .replaceAll(`${host} ${port}`, name)
          .replaceAll(`${host}:${port}`, name)
          .replaceAll(`{"host":"${host}","port":${port}`, `{"${name}"`),
      text,
    )
  const first = calls[0]?.issuedAt ?? 0
  return [
    ...evidenceEntries(evidence),
    ...clientEntries(reports, 'client'),
    ...[...(recording.visitors ?? [])].flatMap(([name, visitor]) => clientEntries(visitor.reports, name)),
    ...lossEntries(missingWrites(recording)),
    ...windowEntries(recording),
    ...more,
  ]
    .sort(([one], [other]) => one - other)
    .map(([at, text]) => `${((at - first) / 1000).toFixed(3).padStart(8)}  ${withNames(text)}`)
}
