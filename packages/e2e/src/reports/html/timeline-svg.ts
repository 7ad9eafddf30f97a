import { wrap } from '../../terminal/wrap.js'
import type { ClientDoing } from './client-lane.js'
import { colours, element, escaped } from './markup.js'
import type { Role } from './roles.js'
import { type Mark, SLICE, type Timeline } from './timeline.js'

const GUTTER = 84
/** Room for the half of the last time label that extends beyond the axis. */
const RIGHT_MARGIN = 24
const LINE = 19
const LANE = 18
const CHART = 54
/** The width of a character on average, for where a line has to be broken and on which side of its tick a text fits. */
const CHARACTER = 7

const STYLE = `${colours('.timeline')}
.timeline{background:var(--paper);font:14px Helvetica,Arial,sans-serif}.timeline text{fill:var(--ink)}.timeline .faint{fill:var(--faint)}
.timeline .title{font-weight:600}.rule{stroke:var(--rule)}.master{fill:var(--master)}.replica{fill:var(--replica)}
.silent{fill:none;stroke:var(--rule);stroke-dasharray:3 3}.fault{fill:var(--fault)}.lost{fill:var(--lost)}
.tick{stroke:var(--ink)}.timeline rect{shape-rendering:crispEdges}.acks{fill:var(--acks)}.errors{fill:var(--errors)}.slow{fill:var(--faint)}
.stale-line{stroke:var(--stale);stroke-width:4}`

/** Stripes under a name of their own, since a page may have several timelines and hide some. */
const stripes = (id: string): string =>
  element(
    'pattern',
    { id, width: 8, height: 8, patternUnits: 'userSpaceOnUse', patternTransform: 'rotate(45)' },
    element('line', { x1: 0, y1: 0, x2: 0, y2: 8, class: 'stale-line' }),
  )

/** The client's lane has the colours of what it meets with. */
const DOING = { writes: 'acks', astray: 'stale', fails: 'errors', waits: 'silent' } as const satisfies Record<
  ClientDoing,
  string
>

/** Switchmaster's events in plain words. Any other event appears under its own name. */
const EVENTS: ReadonlyMap<string, string> = new Map([
  ['failover-detected', 'failover detected'],
  ['candidate-selected', 'selected replica known'],
  ['fenced', 'writes held'],
  ['switched', 'master switched'],
  ['released', 'hold ended'],
  ['confirmed', 'switch confirmed'],
])

const LEGEND: readonly (readonly [Role | 'lost' | 'errors', string])[] = [
  ['master', 'master'],
  ['replica', 'replica'],
  ['stale', 'replaced master, still accepting writes'],
  ['silent', 'no reply'],
  ['errors', 'errors'],
  ['lost', 'lost writes'],
]

/** Puts one thing below the other. */
class Sheet {
  readonly #parts: string[] = []
  y = 8

  add(...parts: readonly string[]): void {
    this.#parts.push(...parts)
  }

  get content(): string {
    return this.#parts.join('')
  }
}

const text = (x: number, y: number, content: string, more: Readonly<Record<string, string>> = {}): string =>
  element('text', { x, y, ...more }, escaped(content))

/** Moments that lie close together, as one mark each. */
const thinned = (times: readonly number[]): readonly number[] => [
  ...new Set(times.map((at) => Math.round(at / SLICE) * SLICE)),
]

/** Draws a timeline of so many pixels in width, the sentence that sums it up above it. It needs nothing beside itself. */
export const timelineSvg = (timeline: Timeline, headline: readonly string[], width: number): string => {
  const { from, to, faults, nodes, sentinels, client, told, slices, lostNowhere } = timeline
  const right = width - RIGHT_MARGIN
  const x = (at: number): number =>
    GUTTER + ((Math.min(Math.max(at, from), to) - from) / (to - from)) * (right - GUTTER)
  const sheet = new Sheet()
  const lane = (name: string): number => {
    const { y } = sheet
    sheet.add(text(8, y + 13, name))
    return y
  }
  const bar = (kind: string, at: number, until: number, y: number, height = LANE - 4): string =>
    element('rect', { class: kind, x: x(at), y, width: Math.max(x(until) - x(at), 2), height })
  /** A text beside a moment: to its right, or to its left, or where neither has room, as far to the right as it goes. */
  const note = (at: number, y: number, content: string): string => {
    const wide = content.length * CHARACTER
    if (x(at) + 6 + wide <= right) return text(x(at) + 6, y + 12, content)
    const end = x(at) - 6 - wide >= GUTTER ? x(at) - 6 : right
    return text(end, y + 12, content, { 'text-anchor': 'end' })
  }

  for (const [index, paragraph] of headline.entries()) {
    for (const line of wrap(paragraph, Math.floor((width - 16) / (CHARACTER + 0.4)))) {
      sheet.add(text(8, sheet.y + 12, line, { class: index === 0 ? 'title' : '' }))
      sheet.y += LINE
    }
  }
  sheet.y += 6

  const top = sheet.y
  for (const fault of faults) {
    const y = lane(fault === faults[0] ? 'fault' : '')
    sheet.add(bar('fault', fault.at, fault.until, y + 16, 3), note(fault.at, y, fault.text))
    sheet.y += LANE + 4
  }
  for (const { name, roles, lost } of nodes) {
    const y = lane(name)
    for (const { role, at, until } of roles) if (until > from && at < to) sheet.add(bar(role, at, until, y + 2))
    for (const at of thinned(lost)) sheet.add(bar('lost', at, at + SLICE, y + 2))
    sheet.y += LANE + 4
  }
  const ticks = (marks: readonly Mark[], name: string): void => {
    for (const [index, { at, text: what }] of marks.entries()) {
      const y = lane(index === 0 ? name : '')
      sheet.add(
        element('line', { class: 'tick', x1: x(at), x2: x(at), y1: y + 1, y2: y + LINE - 2 }),
        note(at, y, what),
      )
      sheet.y += LINE
    }
  }
  sheet.y += 4
  ticks(sentinels, 'sentinels')
  sheet.y += 4
  const clientY = lane('client')
  for (const { doing, at, until } of client) sheet.add(bar(DOING[doing], at, until, clientY + 2))
  sheet.y += LANE + 4
  ticks(
    told.map(({ at, text: event }) => ({ at, text: EVENTS.get(event) ?? event })),
    'events',
  )

  const chart = (name: string, unit: string, draw: (bottom: number) => readonly string[]): void => {
    const bottom = sheet.y + CHART
    sheet.add(text(8, sheet.y + 20, name), text(8, sheet.y + 37, unit, { class: 'faint' }), ...draw(bottom))
    sheet.add(element('line', { class: 'rule', x1: GUTTER, x2: right, y1: bottom, y2: bottom }))
    sheet.y = bottom + 4
  }
  const most = Math.max(1, ...slices.map(({ acknowledged, failed }) => acknowledged + failed))
  const column = (kind: string, at: number, bottom: number, height: number): string =>
    element('rect', { class: kind, x: x(at), y: bottom - height, width: x(at + SLICE) - x(at) + 0.6, height })
  chart('writes', `${Math.round(most / SLICE).toLocaleString('en')}/s`, (bottom) =>
    slices.flatMap(({ at, acknowledged, failed }) => {
      const [ok, bad] = [acknowledged, failed].map((value) => (value / most) * (CHART - 8)) as [number, number]
      return [
        ...(ok > 0 ? [column('acks', at, bottom, ok)] : []),
        ...(bad > 0 ? [column('errors', at, bottom - ok, Math.max(bad, 2))] : []),
      ]
    }),
  )
  // By powers of ten: 1 ms at the bottom, 10 s at the top.
  const height = (ms: number): number => (Math.min(Math.max(Math.log10(ms), 0), 4) / 4) * (CHART - 8)
  chart('latency', '1 ms-10 s', (bottom) =>
    slices.flatMap(({ at, slowestMs }) =>
      slowestMs === null
        ? []
        : [element('circle', { class: 'slow', cx: x(at + SLICE / 2), cy: bottom - 2 - height(slowestMs), r: 1.6 })],
    ),
  )
  for (const at of thinned(lostNowhere)) sheet.add(bar('lost', at, at + SLICE, sheet.y - 4, 4))

  const step = [0.5, 1, 2, 5, 10, 20].find((each) => ((right - GUTTER) / (to - from)) * each >= 48) ?? 60
  for (let at = Math.ceil(from / step) * step; at <= to; at += step) {
    sheet.add(
      element('line', { class: 'rule', x1: x(at), x2: x(at), y1: top, y2: sheet.y, 'stroke-opacity': '0.5' }),
      text(x(at), sheet.y + 13, `${Number(at.toFixed(1))} s`, { class: 'faint', 'text-anchor': 'middle' }),
    )
  }
  sheet.y += 24

  let left = 8
  for (const [kind, name] of LEGEND) {
    const wide = 22 + name.length * CHARACTER + 12
    if (left + wide > width && left > 8) {
      left = 8
      sheet.y += LINE
    }
    sheet.add(
      element('rect', { class: kind, x: left, y: sheet.y + 2, width: 14, height: 10 }),
      text(left + 20, sheet.y + 12, name, { class: 'faint' }),
    )
    left += wide
  }
  sheet.y += LINE + 6

  const box = { viewBox: `0 0 ${width} ${Math.ceil(sheet.y)}`, width, height: Math.ceil(sheet.y) }
  const about = element('title', {}, escaped(headline.join(' ')))
  const id = `stripes-${width}`
  const style = element('style', {}, `${STYLE}.${id} .stale{fill:url(#${id})}`)
  const root = { xmlns: 'http://www.w3.org/2000/svg', class: `timeline ${id}`, role: 'img', ...box }
  return `${element('svg', root, about, style, element('defs', {}, stripes(id)), sheet.content)}\n`
}
