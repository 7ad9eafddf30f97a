import type { Observation } from '../cluster/observation.js'
import { printable } from '../printable.js'
import { wrapped } from '../wrap.js'
import type { Finding, Severity } from './check.js'

const ORDER: readonly Severity[] = ['critical', 'warning', 'note']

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

const byCode = (findings: readonly Finding[]): Array<readonly [Finding, ...Finding[]]> =>
  [...Map.groupBy(findings, ({ code }) => code).values()].map((group) => group as [Finding, ...Finding[]])

const count = (number: number, what: string): string => `${number} ${what}${number === 1 ? '' : 's'}`

/** The worst first. `hint` goes for all the commands, and is said once. */
export const findingsAsText = (
  findings: readonly Finding[],
  observation: Observation,
  columns: number,
  hint?: string,
): string => {
  const causes = byCode(ORDER.flatMap((severity) => findings.filter((finding) => finding.severity === severity)))
  const wrong = causes.filter(([{ severity }]) => severity !== 'note').length
  const checked = `${count(observation.sentinels.length, 'sentinel')} and ${count(observation.nodes.length, 'data node')}`
  const verdict = `${wrong === 0 ? 'No problems' : count(wrong, 'problem')} found: checked ${checked}.\n`
  const last = hint === undefined ? [] : [`${wrapped(hint, columns)}\n`]
  return [...causes.map((group) => asText(group, columns)), verdict, ...last].join('\n')
}

export const findingsAsJson = (findings: readonly Finding[]): string => `${JSON.stringify({ findings }, null, 2)}\n`
