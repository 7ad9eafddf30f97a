import { element, escaped } from '@switchmaster/e2e/internal'
import { TIMELINE } from '../local/faults/impact.js'
import { OURS, PLAIN, TUNED } from '../local/setup/clients.js'
import { type LocalResults, labelOf } from './results.js'

/** A narrow picture keeps its text readable on a phone. */
const WIDTH = 480
const MARGIN = 12

// The opaque background keeps a picture readable where the page's theme differs from the system's.
const STYLE = `
svg { --paper: #fff; --ink: #1c2128; --faint: #5a6473; --ours: #2563c9; --lost: #cf1322 }
@media (prefers-color-scheme: dark) {
  svg { --paper: #12161c; --ink: #e4e8ee; --faint: #98a2b1; --ours: #7dabf8; --lost: #ff6b66 }
}
text { font: 13px Helvetica, Arial, sans-serif; fill: var(--ink) }
line { stroke: var(--faint); stroke-dasharray: 3 3 }
.paper { fill: var(--paper) } .faint { fill: var(--faint) }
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
