import { count, element, escaped } from '@switchmaster/e2e/internal'
import { TIMELINE } from '../local/faults/impact.js'
import { scenarioOf } from '../local/faults/scenarios.js'
import { DURABLE, OURS, PLAIN, POLLING, TUNED, WITH_WAIT } from '../local/setup/clients.js'
import { CONTESTANT_LABELS, PEERS } from '../local/speed/contestants.js'
import { medianTurn, throughputCases } from '../local/speed/throughput-report.js'
import { rowCalled } from '../local/speed/throughput-rows.js'
import { type Figures, figureOf, type LocalResults, labelOf, show } from './results.js'

/** A narrow picture keeps its text readable on a phone. */
const WIDTH = 480
const MARGIN = 12
const ROW = 19

// The opaque background keeps a picture readable where the page's theme differs from the system's.
const STYLE = `
svg { --paper: #fff; --ink: #1c2128; --faint: #5a6473; --peer: #aab3c0; --ours: #2563c9; --lost: #cf1322 }
@media (prefers-color-scheme: dark) {
  svg { --paper: #12161c; --ink: #e4e8ee; --faint: #98a2b1; --peer: #556072; --ours: #7dabf8; --lost: #ff6b66 }
}
text { font: 13px Helvetica, Arial, sans-serif; fill: var(--ink) }
line { stroke: var(--faint); stroke-dasharray: 3 3 }
.paper { fill: var(--paper) } .faint { fill: var(--faint) } .peer { fill: var(--peer) }
.ours { fill: var(--ours) } .lost { fill: var(--lost) }
.bold { font-weight: 700 } .end { text-anchor: end } .middle { text-anchor: middle }
`

const text = (x: number, y: number, content: string, style = ''): string =>
  element('text', { x, y, ...(style && { class: style }) }, escaped(content))

const box = (x: number, y: number, width: number, height: number, style: string): string =>
  element('rect', { x, y, width, height, class: style })

const picture = (title: string, height: number, parts: readonly string[]): string => {
  const size = { viewBox: `0 0 ${WIDTH} ${height}`, width: WIDTH * 1.2, height: height * 1.2 }
  const head = [element('title', {}, escaped(title)), element('style', {}, STYLE), box(0, 0, WIDTH, height, 'paper')]
  const content = ['', ...head, ...parts, ''].join('\n')
  return `${element('svg', { xmlns: 'http://www.w3.org/2000/svg', role: 'img', ...size }, content)}\n`
}

interface Group {
  readonly title: string
  readonly rows: readonly {
    readonly label: string
    readonly isOurs: boolean
    readonly bars: readonly { readonly value: number | null; readonly text: string }[]
  }[]
}

/** Horizontal bars in columns. Each column has one linear scale that starts at zero. */
const barChart = (title: string, columns: readonly string[], groups: readonly Group[]): string => {
  const [left, textWidth] = [160, 60]
  const columnWidth = (WIDTH - left) / columns.length
  const largest = (column: number): number =>
    Math.max(1, ...groups.flatMap(({ rows }) => rows.map(({ bars }) => bars[column]?.value ?? 0)))
  let y = ROW
  const parts = columns.map((heading, column) => text(left + column * columnWidth, y, heading, 'faint'))
  for (const group of groups) {
    y += ROW + 5
    parts.push(text(MARGIN, y, group.title, 'bold'))
    for (const { label, isOurs, bars } of group.rows) {
      y += ROW
      parts.push(text(MARGIN, y, label))
      for (const [column, bar] of bars.entries()) {
        const x = left + column * columnWidth
        const width = ((bar.value ?? 0) / largest(column)) * (columnWidth - textWidth)
        parts.push(box(x, y - 11, width, 13, isOurs ? 'ours' : 'peer'), text(x + width + 4, y, bar.text))
      }
    }
  }
  return picture(title, y + MARGIN, parts)
}

export const failoverChart = (results: Figures): string =>
  barChart(
    'Median lost writes and downtime of each client',
    ['Acknowledged and lost', 'Downtime'],
    (['planned', 'kill-lagging', 'partition'] as const).map((kind) => ({
      title: scenarioOf(kind).title,
      rows: [OURS, DURABLE, PLAIN, TUNED, WITH_WAIT, POLLING].map((client) => {
        const bar = (metric: string, unit: 'count' | 'ms') => {
          const value = figureOf(results, `${kind}-min-replicas-${metric}`, client).median
          return { value, text: show(value, unit) }
        }
        const bars = [bar('lost', 'count'), bar('downtime', 'ms')]
        return { label: labelOf(client), isOurs: client.startsWith(OURS), bars }
      }),
    })),
  )

const CHARTED_ROWS = ['get-64', 'set-64', 'pipeline-64', 'get-1']

export const throughputChart = ({ all }: LocalResults): string =>
  barChart(
    'Median throughput of each client',
    ['Commands a second'],
    throughputCases(all)
      .filter(({ row }) => CHARTED_ROWS.includes(row))
      .map(({ row, turns }) => ({
        title: `${rowCalled(row).title} in flight`,
        rows: (['switchmaster', ...PEERS] as const)
          .filter((name) => turns[name])
          .map((name) => {
            const value = medianTurn(turns[name])
            const bars = [{ value, text: count(value) }]
            return { label: CONTESTANT_LABELS[name], isOurs: name === 'switchmaster', bars }
          }),
      })),
  )

const sum = (values: readonly number[] = []): number => values.reduce((total, value) => total + value, 0)

/** Draws the planned failover in which ioredis had its median loss. */
export const plannedFailoverPicture = ({ all }: LocalResults): string => {
  const runs = all.flatMap(({ timelines }) => (timelines ? [timelines] : []))
  const run = runs.sort((a, b) => sum(a[PLAIN]?.lost) - sum(b[PLAIN]?.lost))[Math.floor((runs.length - 1) / 2)]
  const lanes = [OURS, TUNED, PLAIN].map((client) => ({ client, kept: [], lost: [], ...run?.[client] }))
  const steps = Math.min(...lanes.map(({ kept }) => kept.length))
  const [top, laneHeight, barHeight] = [26, 54, 28]
  const stepWidth = (WIDTH - 2 * MARGIN) / steps
  const scale = barHeight / Math.max(...lanes.flatMap(({ kept, lost }) => [...kept, ...lost]))
  const xOf = (seconds: number): number => MARGIN + ((seconds * 1000 + TIMELINE.leadMs) / TIMELINE.stepMs) * stepWidth
  const bottom = top + lanes.length * laneHeight
  const parts = lanes.flatMap(({ client, kept, lost }, lane) => {
    const base = top + (lane + 1) * laneHeight
    const bars = kept.slice(0, steps).flatMap((writes, step) => {
      const [x, low, high] = [MARGIN + step * stepWidth, writes * scale, (lost[step] ?? 0) * scale]
      return [
        ...(low ? [box(x, base - low, stepWidth - 1, low, 'ours')] : []),
        ...(high ? [box(x, base - low - high, stepWidth - 1, high, 'lost')] : []),
      ]
    })
    const [y, lostMs] = [base - barHeight - 6, lost.filter(Boolean).length * TIMELINE.stepMs]
    const verdict = lostMs ? `loses writes for about ${Math.round(lostMs / 1000)} s` : 'loses nothing'
    return [
      text(xOf(0) + 6, y, labelOf(client), 'bold'),
      text(WIDTH - MARGIN, y, verdict, `end ${lostMs ? 'lost' : 'ours'}`),
      ...bars,
    ]
  })
  for (let seconds = 0; xOf(seconds) < WIDTH - 2 * MARGIN; seconds += 2)
    parts.push(text(xOf(seconds), bottom + 18, `${seconds} s`, 'faint middle'))
  return picture('Acknowledged writes of three clients through one planned failover', bottom + 28, [
    ...parts,
    element('line', { x1: xOf(0), x2: xOf(0), y1: 8, y2: bottom + 4 }),
    text(xOf(0) + 6, 19, 'SENTINEL FAILOVER', 'faint'),
    text(368, 19, 'Acknowledged writes:', 'faint end'),
    box(376, 9, 11, 11, 'ours'),
    text(391, 19, 'kept'),
    box(431, 9, 11, 11, 'lost'),
    text(446, 19, 'lost'),
  ])
}
