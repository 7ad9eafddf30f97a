import { formatAddress } from '#library/base/address.js'
import { printable } from '../printable.js'
import { duration } from '../quantities.js'
import { wrapped } from '../wrap.js'
import type { Finding } from './check.js'
import { reasonsOf } from './checks/next-failure.js'
import { type Diagnosis, problemsIn } from './diagnosis.js'
import { LOSS } from './prediction/loss.js'
import type { Prediction } from './prediction/predict.js'

const INDENT = '  '

/** What was found at several servers is explained once. */
const asText = (findings: readonly [Finding, ...Finding[]], columns: number): string => {
  const [{ severity, code, means, cure }] = findings
  const lines = [...findings.map(({ at, found }) => printable(`${at}: ${found}`)), means, cure]
  // Never wrapped: they are there to be copied.
  const commands = new Set(
    findings.flatMap(({ command }) => command.split('\n')).map((line) => `${INDENT}${INDENT}${line}`),
  )
  const text = lines.map((line) => `${INDENT}${wrapped(line, columns, INDENT)}`)
  return `${[`${severity}: ${code}`, ...text, ...commands].join('\n')}\n`
}

const byAdvice = (findings: readonly Finding[]): Array<readonly [Finding, ...Finding[]]> =>
  [...Map.groupBy(findings, ({ code, cure }) => `${code} ${cure}`).values()].map(
    (group) => group as [Finding, ...Finding[]],
  )

const count = (number: number, what: string): string => `${number} ${what}${number === 1 ? '' : 's'}`

/** Redis' default is three times this. A long timeout is no finding, because a large data set needs one. */
const MAX_USUAL_RETRY_MS = 120_000

const failoverOf = ({
  candidates,
  downtimeMs = 0,
  retryMs = 0,
  stallMs,
  detectionMs,
  lossKind,
}: Prediction): string => {
  const late = detectionMs ? ` If the supervisor is too late, the sentinels need ${duration(detectionMs)} more.` : ''
  const advice =
    retryMs > MAX_USUAL_RETRY_MS ? ' Lower failover-timeout to 10 s unless a full resync takes longer.' : ''
  const stall = stallMs
    ? ` A replica that cannot follow may add ${duration(stallMs)}, unless you raise parallel-syncs.`
    : ''
  return (
    `${candidates.join(' or ')} is promoted. Writes pause for about ${duration(downtimeMs)}, and for ` +
    `${duration(retryMs)} more if the first election fails.${advice}${stall}${late} Possible loss: ${LOSS[lossKind]}.`
  )
}

const resultOf = (prediction: Prediction): string => {
  const { outcome, lossKind, downtimeMs = 0, stallMs } = prediction
  if (outcome === 'unaffected') return 'Writes continue, and none is lost.'
  if (outcome === 'failover') return failoverOf(prediction)
  if (outcome === 'resumes' && prediction.obstacles.length > 0)
    return `Writes pause for about ${duration(downtimeMs)}, and none is lost. ${reasonsOf(prediction)}`
  if (outcome === 'resumes')
    return (
      `Writes resume on the same master after about ${duration(downtimeMs)}, plus the time to load and copy the data. ` +
      (stallMs ? `A client's retryStrategy may add ${duration(stallMs)}. ` : '') +
      `Possible loss: ${LOSS[lossKind]}.`
    )
  const verdict = { down: 'WRITES STOP.', 'at-risk': 'WRITES MAY STOP.', unknown: 'Unknown.' }[outcome]
  return `${verdict} ${reasonsOf(prediction)} Possible loss: ${LOSS[lossKind]}.`
}

const paragraph = (heading: string, text: string, columns: number): string[] => [
  `${INDENT}${wrapped(printable(`${heading}:`), columns, INDENT)}`,
  `${INDENT}${INDENT}${wrapped(printable(text), columns, INDENT + INDENT)}`,
]

/** Failures with the same result share a paragraph. An assumed host is left out if it is no worse than the master alone. */
const paragraphs = (predictions: readonly Prediction[], event: string, rest: string, columns: number): string[] => {
  const [master] = predictions
  if (master === undefined) return []
  const shown = predictions.filter((one) => !one.isAssumed || resultOf(one) !== resultOf(master))
  const groups = [...Map.groupBy(shown, resultOf)].map(([result, group]) => {
    const isRest = group[0]?.outcome === 'unaffected'
    const names = group.filter(({ kind }) => !isRest || kind === 'host').map(({ name }) => name)
    const heading = `${event} of ${(isRest ? [rest, ...names] : names).join(', or ')}`
    return { isRest, lines: paragraph(heading, result, columns) }
  })
  const ordered = groups.sort((a, b) => Number(a.isRest) - Number(b.isRest))
  return ordered.flatMap(({ lines }) => lines)
}

const HIDDEN_HOSTS = 'Unknown. Writes can stop if it runs several data nodes or several sentinels.'

const outlook = ({ observation, predictions, restarts }: Diagnosis, columns: number): string[] => {
  if (predictions.length === 0) return []
  const durable = observation.once?.durable
  const lines = [
    `At the next failure${durable ? `, for durable writes (replicas: ${durable.replicas})` : ''}:`,
    ...paragraphs(predictions, 'Loss', 'any other single server', columns),
    ...(predictions.some(({ isAssumed }) => isAssumed) ? paragraph('Loss of a machine', HIDDEN_HOSTS, columns) : []),
    ...paragraphs(restarts, 'Crash and restart', 'any other data node', columns),
  ]
  return [`${lines.join('\n')}\n`]
}

const listOf = (heading: string, items: readonly string[], columns: number): string[] => {
  const lines = items.map((item) => `${INDENT}${wrapped(printable(item), columns, INDENT + INDENT)}`)
  return lines.length === 0 ? [] : [`${[heading, ...lines].join('\n')}\n`]
}

const verdictOf = (diagnosis: Diagnosis): string => {
  const { observation, predictions } = diagnosis
  const problems = problemsIn(diagnosis).length
  const checked = `${count(observation.sentinels.length, 'sentinel')} and ${count(observation.nodes.length, 'data node')}`
  const isUnknown = problems === 0 && predictions.some(({ outcome }) => outcome === 'unknown')
  const caveat = isUnknown ? ' It is unknown whether the cluster survives every failure.' : ''
  return `${problems === 0 ? 'No problems' : count(problems, 'problem')} found: checked ${checked}.${caveat}`
}

/** `hint` applies to all the commands. */
export const diagnosisAsText = (diagnosis: Diagnosis, columns: number, hint?: string): string => {
  const { findings, suggestions, unchecked } = diagnosis
  const open = findings.filter(({ accepted }) => !accepted)
  const accepted = findings.filter(({ accepted }) => accepted).map(({ code, at, found }) => `${code}: ${at}: ${found}`)
  const gaps = unchecked.map(({ check, reason }) => `${check}: ${reason}`)
  return [
    ...[...byAdvice(open), ...byAdvice(suggestions)].map((group) => asText(group, columns)),
    ...listOf('Accepted warnings:', accepted, columns),
    ...outlook(diagnosis, columns),
    ...listOf('Not checked:', gaps, columns),
    ...[verdictOf(diagnosis), ...(hint === undefined ? [] : [hint])].map((text) => `${wrapped(text, columns)}\n`),
  ].join('\n')
}

const predictionAsJson = ({ obstacles, ...prediction }: Prediction): object => ({
  ...prediction,
  loss: LOSS[prediction.lossKind],
  servers: prediction.servers.map(formatAddress),
  reasons: obstacles.map(({ reason }) => reason),
})

export const diagnosisAsJson = (diagnosis: Diagnosis): string => {
  const { findings, suggestions, unchecked } = diagnosis
  const [failures, restarts] = [diagnosis.predictions, diagnosis.restarts].map((list) => list.map(predictionAsJson))
  return `${JSON.stringify({ findings, failures, restarts, unchecked, suggestions }, null, 2)}\n`
}
