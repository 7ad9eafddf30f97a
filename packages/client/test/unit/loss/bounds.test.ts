import { expect, it } from 'vitest'
import { UNKNOWN_TABLE } from '../../../src/commands/command-table.js'
import { ownCommand } from '../../../src/ioredis/command.js'
import { boundsOf } from '../../../src/loss/bounds.js'
import { Journal } from '../../../src/loss/journal.js'
import { resolveFailover } from '../../../src/options/defaults.js'
import { lineageOf, sharedBy } from '../../../src/replication/lineage.js'
import type { Position, Sighting } from '../../../src/server/sightings.js'
import { changeOf } from '../../../src/writes/change.js'
import { Positions } from '../../../src/writes/positions.js'
import { compact, cover, divide, type Span, spanAt } from '../../../src/writes/span.js'
import { Random } from '../topology-model/world/random.js'

/** A history is the list of its bytes, of which it had `base` before its offset 0. Each write is one byte with a value of its own. */
interface History {
  readonly id: string
  readonly node: number
  readonly bytes: number[]
  readonly base: number
}

const offsetOf = ({ bytes, base }: History) => bytes.length - base

/** Plays failovers and restarts to arbitrary copies of arbitrary histories, and returns each report beside the truth. */
const play = (seed: number, bounds = boundsOf) => {
  const random = new Random(seed)
  const below = (limit: number) => Math.floor(random.next() * limit)
  const sightings: Sighting[] = []
  const see = (history: History, role: Position['role'], formerHistory = '', formerEnd = -1, node = history.node) => {
    const replication = { role, history: history.id, offset: 0, formerHistory, formerEnd }
    sightings.push({ address: { host: 'node', port: node }, runId: history.id, replication })
  }
  let master: History = { id: 'first', node: 0, bytes: [], base: 0 }
  see(master, 'master')
  const histories = [master]
  let spans: Span[] = []
  let unreported: number[] = []
  let serial = 0
  return Array.from({ length: 6 }, (_, round) => {
    let after = offsetOf(master)
    for (let step = below(80); step > 0; step--) {
      if (random.chance(0.3)) master.bytes.push(-random.next())
      const isChange = random.chance(0.8)
      serial++
      if (isChange) master.bytes.push(serial)
      if (isChange) unreported.push(serial)
      const changes = isChange && random.chance(0.9) ? 1 : 0
      spans.push({ ...spanAt(serial, after, 0, 0), by: serial, writes: 1, single: changes, changes })
      if (random.chance(0.3)) cover(spans, serial - below(2), offsetOf(master))
      if (random.chance(0.3)) after = offsetOf(master)
      if (random.chance(0.05)) spans = compact(spans, below(offsetOf(master)), 8, random.pick([0, 1, 4]))
    }
    const previous = master
    const source = random.chance(0.6) ? master : random.pick(histories)
    const end = Math.max(0, offsetOf(source) - below(30))
    const bytes = source.bytes.slice(0, source.base + end)
    const isLatest = histories.findLast(({ node }) => node === source.node) === source
    if (source !== previous && random.chance(0.5)) master = source
    else if (isLatest && random.chance(0.25)) {
      master = { id: `restart ${round}`, node: source.node, bytes, base: bytes.length }
      histories.push(master)
      see(master, 'master')
    } else {
      master = { id: `history ${round}`, node: round + 1, bytes, base: source.base }
      histories.push(master)
      if (random.chance(0.3)) see(master, 'slave', source.id, Math.max(0, end - below(9)) + 1, 100 + round)
      if (random.chance(0.8)) see(master, 'master', source.id, end + 1)
    }
    const { atLeast, atMost, kept } = bounds(spans, { shared: sharedBy(lineageOf(sightings), previous.id, master.id) })
    const lost = unreported.filter((write) => !master.bytes.includes(write)).length
    spans = kept
    unreported = unreported.filter((write) => kept.some(({ first, last }) => first <= write && write <= last))
    return { seed, atLeast, lost, atMost }
  })
}

const SEEDS = Array.from({ length: 300 }, (_, seed) => seed)
const isWrong = ({ atLeast, lost, atMost }: ReturnType<typeof play>[number]) => atLeast > lost || lost > atMost

it('the bounds contain the number of lost writes in any sequence of masters', () => {
  const reports = SEEDS.flatMap((seed) => play(seed))
  expect(reports.filter(isWrong)).toEqual([])
  expect(reports.filter(({ atLeast }) => atLeast > 0).length).toBeGreaterThan(reports.length / 3)
})

it.each([-1, 1])('an offset that is off by %i is noticed', (error) => {
  const planted: typeof boundsOf = (spans, { shared: { least, most } }) =>
    boundsOf(spans, { shared: { least: least + error, most: most + error } })
  expect(SEEDS.flatMap((seed) => play(seed, planted)).some(isWrong)).toBe(true)
})

const UNRELATED = { least: -1, most: Infinity }

/** Spans of writes with these positions. */
const spansWith = (...groups: readonly (readonly number[])[]): Span[] => {
  let serial = 0
  return groups.map(([first = 0, ...others]) => {
    const positions = new Positions(first)
    for (const position of others) expect(positions.add(position)).toBe(true)
    const span = { ...spanAt(serial + 1, 0, 0, 0), upTo: 1, writes: others.length + 1, positions }
    serial += span.writes
    return { ...span, last: serial }
  })
}

it('a marker gives the exact number, with gaps, transactions and merged spans', () => {
  for (const seed of SEEDS) {
    const random = new Random(seed)
    let position = 0
    const next = () => (position += random.chance(0.8) ? 1 : random.pick([0, 2, 300]))
    const groups = Array.from({ length: 12 }, () => Array.from({ length: random.pick([1, 2, 9]) }, next))
    const [all, done] = [groups.flat(), random.pick(groups.flat()) - random.pick([0, 1])]
    const spans = divide(random.chance(0.5) ? compact(spansWith(...groups), 1, 0, 0) : spansWith(...groups), done)
    const { doubtful, ...bounds } = boundsOf(spans, { shared: UNRELATED, progress: { done, exactFrom: -1 } })
    const lost = all.filter((one) => one > done).length
    expect(bounds).toMatchObject({ atLeast: lost, atMost: lost, unreplicated: lost })
    expect(doubtful[0]?.first ?? all.length + 1).toBe(all.length - lost + 1)
  }
})

it.each([
  ['a master in between has continued the marker without them', [2, 9], 0],
  ['the marker has not covered them', [2], 3],
])('a marker proves nothing about writes if %s', (_, dones, exactFrom) => {
  const spans = dones.reduce((divided, done) => divide(divided, done), spansWith([1, 2, 3, 4]))
  const progress = { done: dones.at(-1) ?? 0, exactFrom }
  expect(boundsOf(spans, { shared: UNRELATED, progress })).toMatchObject({ atLeast: 0, atMost: 2 })
})

it.each([
  ['an update before it is missing too', 1, { atLeast: 5, atMost: 5 }],
  ['it is the first write behind the marker', 2, { atLeast: 3, atMost: 4 }],
  ['its own update has arrived', 3, { atLeast: 3, atMost: 3 }],
])('a write outside a batch is the only one in doubt, if any: %s', (_, done, bounds) => {
  const [batch, pop, other] = spansWith([1, 2], [3, 4, 5], [6]) as [Span, Span, Span]
  pop.unmarked = { markedBefore: 2, upTo: 3 }
  other.unmarked = { markedBefore: 5, upTo: 6 }
  const evidence = { shared: UNRELATED, progress: { done, exactFrom: 0 } }
  expect(boundsOf(divide([batch, pop, other], done), evidence)).toMatchObject(bounds)
  const merged = boundsOf(divide(compact([batch, pop, other], 1, 0, 0), done), evidence)
  expect(merged.atLeast).toBeLessThanOrEqual(bounds.atLeast)
  expect(merged.atMost).toBe(bounds.atMost)
})

it.each([{ storedBy: Infinity }, { everywhereUpTo: Infinity }])(
  'a write outside a batch that the marker lacks stays in doubt despite %o',
  (assumption) => {
    const [batch, pop, other] = spansWith([1, 2], [3], [4]) as [Span, Span, Span]
    pop.unmarked = { markedBefore: 2, upTo: 3 }
    const evidence = { shared: UNRELATED, progress: { done: 2, exactFrom: 0 }, ...assumption }
    expect(boundsOf(divide([batch, pop, other], 2), evidence)).toMatchObject({ atLeast: 1, atMost: 2 })
  },
)

it('a large merged span drops its positions, and only widens the bounds', () => {
  const odd = (from: number) => Array.from({ length: 3000 }, (_, index) => from + 2 * index)
  const spans = divide(compact(spansWith(odd(1), odd(6001)), 1, 0, 0), 7000)
  const evidence = { shared: UNRELATED, progress: { done: 7000, exactFrom: 0 } }
  expect(boundsOf(spans, evidence)).toMatchObject({ atLeast: 0, atMost: 6000 })
})

it.each([
  ['SET', ['k', 'v'], 'OK', 'certain'],
  ['xreadgroup', ['GROUP', 'g', 'c', 'BLOCK', 5, 'STREAMS', 's', '>'], null, 'none'],
  ['xreadgroup', ['GROUP', 'g', 'c', 'STREAMS', 's', '0'], [['s', []]], 'possible'],
  ['set', ['k', 'v', 'NX'], null, 'none'],
  ['set', ['k', 'v', 'get'], null, 'possible'],
  ['del', ['k'], '0', 'none'],
  ['zadd', ['k', '1', 'm'], 0, 'possible'],
  ['zpopmin', ['k'], [], 'none'],
  ['publish', ['c', 'm'], 1, 'none'],
  ['evalsha', ['abc', '0'], 1, 'possible'],
])('the effect of %s %j with the reply %j is %s', (name, args, reply, effect) => {
  expect(changeOf({ name, args }, reply, { commands: UNKNOWN_TABLE })).toBe(effect)
})

it.each([
  [{ maxCommands: 2, maxBytes: 1e6 }, ['9', '10']],
  [{ maxCommands: 100, maxBytes: 3000 }, ['9', '10']],
  [{ maxCommands: 100, maxBytes: 2000 }, ['10']],
  [{ maxCommands: 100, maxBytes: 10 }, []],
])('a journal of %j keeps the newest commands', (limits, keys) => {
  const journal = new Journal(limits)
  for (let serial = 1; serial <= 10; serial++)
    journal.add(serial, ownCommand('set', [serial, 'x'.repeat(1000)]), 0, true)
  expect(journal.bytes).toBeLessThanOrEqual(limits.maxBytes)
  const all = { ...spanAt(1, 0, 0, 0), last: 10 }
  expect(journal.take([all], () => 'cut-off').map(({ args }) => args[0])).toEqual(keys)
  expect(journal.take([all], () => 'cut-off')).toEqual([])
})

it.each([
  [{ reportLoss: 'maybe' }, 'failover.reportLoss'],
  [{ journal: 5 }, 'failover.journal'],
  [{ journal: { maxByte: 5 } }, 'failover.journal.maxBytes'],
  [{ journal: true, reportLoss: false }, 'no effect'],
])('failover: %j is refused', (failover, message) => {
  expect(() => resolveFailover(failover)).toThrow(message)
})
