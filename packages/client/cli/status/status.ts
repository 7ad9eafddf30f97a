import { type Address, formatAddress } from '#library/base/address.js'
import { type ErrorCode, SwitchmasterError } from '#library/base/errors.js'
import type { ResolvedSentinel } from '#library/options/resolved.js'
import { translator } from '#library/sentinels/nat.js'
import { entries, gather } from '../cluster/gather.js'
import { masterNames, type Observation, type Probe } from '../cluster/observation.js'
import { keyspaceOf, probe } from '../cluster/probe.js'
import { progressAsText } from '../cluster/progress.js'
import { standingOf } from '../cluster/standing.js'
import type { Layer } from '../cluster/visit.js'
import { askWaiting, COPY_WORDS } from '../cluster/waiting.js'
import type { Flags } from '../flags.js'
import { printable } from '../printable.js'
import { bytes, duration } from '../quantities.js'
import { sentinelsOf, writeOptionsOf } from '../settings.js'
import type { ExitCode, Surroundings } from '../surroundings.js'
import { table } from '../table.js'
import type { NodeReport } from './node-report.js'
import { type Report, report, type SentinelReport } from './report.js'

/** The failures that point to the configuration. Any other one may be temporary. */
const CODES: Readonly<Partial<Record<Layer, ErrorCode>>> = { tls: 'TLS_FAILED', password: 'SENTINEL_AUTH_FAILED' }

/** Why no sentinel has named a master. */
export const noAnswer = (observation: Observation): SwitchmasterError => {
  const { name, sentinels } = observation
  const strangers = sentinels.filter(({ seen }) => seen.type === 'answered').map(formatAddress)
  if (strangers.length > 0) {
    const known = masterNames(observation).map((one) => `'${one}'`)
    const choice = known.length > 0 ? known.join(' or ') : 'a name listed by SENTINEL MASTERS'
    return new SwitchmasterError(
      'MASTER_NAME_UNKNOWN',
      `no master named '${name}' is monitored by ${strangers.join(', ')}: set --name or ` +
        `REDIS_SENTINEL_MASTER_NAME to ${choice}`,
    )
  }
  const problems = sentinels.flatMap(({ host, port, seen }) =>
    seen.type === 'unreached' ? [{ layer: seen.layer, text: `${formatAddress({ host, port })} (${seen.reason})` }] : [],
  )
  return new SwitchmasterError(
    problems.map(({ layer }) => CODES[layer]).find(Boolean) ?? 'SENTINEL_UNREACHABLE',
    `cannot query any sentinel: ${problems.map(({ text }) => text).join(', ')}: run switchmaster doctor to diagnose`,
  )
}

const SHORT_ID = 8

const idOf = (runId: string | null): string => runId?.slice(0, SHORT_ID) ?? '-'

const problemOf = ({ state, problem, downMs, progress }: NodeReport): string => {
  const down = state === 'up' || state === 'other-role' ? 'marked down by a sentinel' : 'down'
  const text = [downMs === null ? '' : `${down} for ${duration(downMs)}`, problem ?? ''].filter(Boolean).join(': ')
  return [progress && progressAsText(progress), text].filter(Boolean).join('; ')
}

const nodeRow = (role: 'master' | 'replica', node: NodeReport): string[] => [
  role,
  formatAddress(node),
  node.state,
  node.lag === null ? '-' : bytes(node.lag),
  node.priority === null ? '-' : String(node.priority),
  node.version ?? '-',
  idOf(node.runId),
  problemOf(node),
]

const isDenied = ({ quorum }: SentinelReport): boolean => quorum?.startsWith('NOPERM') ?? false

const sentinelRow = (sentinel: SentinelReport): string[] => {
  const named = (master: Address | null): string => (master ? formatAddress(master) : '-')
  const { state, version, runId, master, epoch, quorum, problem } = sentinel
  const objection = quorum === null || quorum.startsWith('OK') || isDenied(sentinel) ? '' : quorum
  return [
    'sentinel',
    formatAddress(sentinel),
    state,
    named(master),
    String(epoch ?? '-'),
    version ?? '-',
    idOf(runId),
    problem ?? objection,
  ]
}

export const reportAsText = (report: Report): string => {
  const { name, epoch, master, replicas, sentinels, quorum, missing, waiting, waitsFor } = report
  const nodes = [nodeRow('master', master), ...replicas.map((replica) => nodeRow('replica', replica))]
  const facts = [
    ['name', name],
    ['epoch', String(epoch)],
    ['quorum', `${quorum.status}, ${quorum.reachable} of ${quorum.known} sentinels reachable`],
    ...(sentinels.some(isDenied) ? [['not checked', 'usable votes: this user may not call SENTINEL CKQUORUM']] : []),
    ...missing.map((what) => ['missing', what]),
    ...waiting.map((node) => ['waiting', `${formatAddress(node)} (${COPY_WORDS[node.data]})`]),
    ...waitsFor.map((node) => [
      'waits for',
      `${formatAddress(node)}: start it, or see switchmaster recover if it is lost`,
    ]),
  ]
  return [
    table([['', 'ADDRESS', 'STATE', 'LAG', 'PRIORITY', 'VERSION', 'RUN ID', ''], ...nodes]),
    table([['', 'ADDRESS', 'STATE', 'MASTER', 'EPOCH', 'VERSION', 'RUN ID', ''], ...sentinels.map(sentinelRow)]),
    table(facts),
  ].join('\n')
}

/** It is one line, because the command runs in a loop. */
const readinessAsText = ({ pending, missing }: Report): string => {
  const reasons = [...pending, ...missing.map((what) => `missing ${what}`)]
  return reasons.length > 0 ? `not ready: ${printable(reasons.join('; '))}\n` : 'ready\n'
}

const reportAsJson = (report: Report): string => `${JSON.stringify(report, null, 2)}\n`

/** One frozen server is not worth waiting for as long as the whole command may take. */
export const limitFor = ({ timeoutMs }: Pick<Flags, 'timeoutMs'>): number => timeoutMs / 3

export const entriesFor = (resolved: ResolvedSentinel, flags: Flags): ReturnType<typeof entries> =>
  entries(resolved.readSecrets(), { translate: translator(resolved.ioredis.natMap), limitMs: limitFor(flags) })

const tryWrite = async (
  master: Address,
  resolved: ResolvedSentinel,
  flags: Flags,
): Promise<Probe['write'] | undefined> => {
  const { node } = entriesFor(resolved, flags)
  // A user that is made for monitoring would fill the ACL LOG.
  if (!flags.check && (node.username ?? 'default') !== 'default') return undefined
  return (await probe(master, node, keyspaceOf(resolved)))?.write
}

const UNTESTED =
  'switchmaster: warning: this user may not queue a test write, so --check can miss a paused master, or one with too ' +
  'few replicas. See docs/security.md.\n'

const UNLISTED =
  'switchmaster: warning: no sentinel replies to CLIENT LIST for this user, so the nodes that wait to start are not shown.\n'

/** `switchmaster status` */
export const status = async (flags: Flags, surroundings: Surroundings): Promise<ExitCode> => {
  const resolved = sentinelsOf(flags, surroundings, writeOptionsOf(surroundings))
  const observation: Observation = await gather({ resolved, limitMs: limitFor(flags) })
  const { master } = standingOf(observation)
  if (master === undefined) throw noAnswer(observation)
  const isUp = report(observation, master).master.state === 'up'
  const write = isUp ? await tryWrite(master, resolved, flags) : undefined
  if (flags.check && write?.type.endsWith('denied')) surroundings.stderr(UNTESTED)
  const waiting = isUp ? [] : await askWaiting(observation, entriesFor(resolved, flags).sentinel)
  if (waiting === undefined) surroundings.stderr(UNLISTED)
  const found = report(observation, master, write, waiting)
  const asText = flags.ready ? readinessAsText : reportAsText
  surroundings.stdout(flags.json ? reportAsJson(found) : asText(found))
  return (flags.check && found.missing.length > 0) || (flags.ready && found.pending.length > 0) ? 1 : 0
}
