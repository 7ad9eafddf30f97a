import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import type { ScenarioRecording, ScenarioVerdict } from '../../checks/scenario/record.js'
import { count, duration } from '../../terminal/format.js'
import { sentenceOf, wordOf } from '../scenario-verdict.js'
import { element, escaped } from './markup.js'
import { type Cell, CLASSES, pageOf, tableOf } from './page.js'
import { phasesOf } from './phases.js'
import { timelineOf } from './timeline.js'
import { timelineSvg } from './timeline-svg.js'

/** In pixels. The page has a timeline for each kind of screen; the standalone picture must be legible on both. */
const WIDTHS = { wide: 960, narrow: 380, picture: 520 } as const

const nameOf = ({ client, version }: ScenarioRecording['run']): string =>
  version === undefined ? client : `${client} ${version}`

const headlineOf = ({ run }: ScenarioRecording, verdict: ScenarioVerdict): readonly string[] => [
  `${run.title} (${nameOf(run)})`,
  sentenceOf(verdict.figures),
]

/** The timeline of a run as a picture of its own. */
export const pictureOf = (recorded: ScenarioRecording, verdict: ScenarioVerdict): string =>
  timelineSvg(timelineOf(recorded), headlineOf(recorded, verdict), WIDTHS.picture)

const number = (text: string): Cell => ({ number: text })
const latency = (ms: number | null): Cell => number(ms === null ? '-' : ms < 10 ? `${ms.toFixed(1)} ms` : duration(ms))

const phaseTable = (recorded: ScenarioRecording): string =>
  tableOf(
    ['Phase', ...['Duration', 'Acks/s', 'Median', 'p99', 'Not acked', 'Lost'].map(number)],
    phasesOf(recorded).map((phase) => [
      phase.name,
      number(duration(phase.lastsMs)),
      number(count(phase.acknowledgedPerSecond)),
      latency(phase.medianMs),
      latency(phase.p99Ms),
      number(count(phase.notAcknowledged)),
      number(count(phase.lost)),
    ]),
  )

const checkTable = ({ checks }: ScenarioVerdict): string =>
  tableOf(
    ['Result', 'Check', 'Expected', 'Found'],
    checks.map(({ name, passed, expected, found }) => [
      element('span', { class: passed ? 'passed' : 'failed' }, passed ? 'pass' : 'fail'),
      escaped(name),
      escaped(expected),
      escaped(found),
    ]),
  )

/** Everything about a run on one page. */
export const runPage = (recorded: ScenarioRecording, verdict: ScenarioVerdict): string => {
  const { run } = recorded
  const timeline = timelineOf(recorded)
  const word = wordOf(verdict)
  const draw = (kind: 'wide' | 'narrow'): string =>
    element('div', { class: kind }, timelineSvg(timeline, headlineOf(recorded, verdict), WIDTHS[kind]))
  const { nodes, sentinels, redis, node, processors, writers, date } = run
  return pageOf(
    `${run.scenario}: ${nameOf(run)}`,
    element(
      'p',
      {},
      element('strong', { class: CLASSES[word] }, word),
      verdict.unjudged === undefined ? '' : `: ${escaped(verdict.unjudged)}`,
    ),
    draw('wide'),
    draw('narrow'),
    element('h2', {}, 'Writes by phase'),
    phaseTable(recorded),
    element('h2', {}, 'Checks'),
    checkTable(verdict),
    element(
      'p',
      { class: 'faint' },
      escaped(
        `${nodes.length} data nodes and ${sentinels.length} sentinels, Redis ${redis}, ${writers} writers, ` +
          `Node.js ${node}, ${processors} CPUs, ${date.slice(0, 16).replace('T', ' ')} UTC`,
      ),
    ),
  )
}

/** Leaves `timeline.svg` and `report.html` beside what a run was recorded in. */
export const writeReport = async (
  folder: string,
  recorded: ScenarioRecording,
  verdict: ScenarioVerdict,
): Promise<void> => {
  await Promise.all([
    writeFile(join(folder, 'timeline.svg'), pictureOf(recorded, verdict)),
    writeFile(join(folder, 'report.html'), runPage(recorded, verdict)),
  ])
}
