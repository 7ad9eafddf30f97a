import { expect, it } from 'vitest'
import { UNKNOWN_TABLE } from '../../../src/commands/command-table.js'
import { ownCommand } from '../../../src/ioredis/command.js'
import { boundsOf, compact, cover, type Span } from '../../../src/loss/bounds.js'
import { changeOf } from '../../../src/loss/change.js'
import { Journal } from '../../../src/loss/journal.js'
import { type Lineage, sharedOffset, withBranch } from '../../../src/loss/lineage.js'
import { resolveFailover } from '../../../src/options/defaults.js'
import { Random } from '../simulation/world/random.js'

/** A history is the list of its bytes. Each write is one byte with a value of its own. */
interface History {
  readonly id: string
  readonly bytes: number[]
}

/** Plays failovers to arbitrary copies of arbitrary histories, and returns each report beside the truth. */
const play = (seed: number, bounds = boundsOf) => {
  const random = new Random(seed)
  const below = (limit: number) => Math.floor(random.next() * limit)
  let master: History = { id: 'first', bytes: [] }
  const histories = [master]
  let lineage: Lineage = new Map()
  let spans: Span[] = []
  let unreported: number[] = []
  let serial = 0
  return Array.from({ length: 6 }, (_, round) => {
    let after = master.bytes.length
    for (let step = below(80); step > 0; step--) {
      if (random.chance(0.3)) master.bytes.push(-random.next())
      const isChange = random.chance(0.8)
      serial++
      if (isChange) master.bytes.push(serial)
      if (isChange) unreported.push(serial)
      const changes = isChange && random.chance(0.9) ? 1 : 0
      spans.push({ after, upTo: Infinity, writes: 1, changes, first: serial, last: serial, since: 0, until: 0 })
      if (random.chance(0.3)) cover(spans, serial - below(2), master.bytes.length)
      if (random.chance(0.3)) after = master.bytes.length
      if (random.chance(0.05)) spans = compact(spans, below(master.bytes.length), 8)
    }
    const previous = master
    const source = random.chance(0.6) ? master : random.pick(histories)
    const length = Math.max(0, source.bytes.length - below(30))
    if (source !== previous && random.chance(0.5)) master = source
    else {
      master = { id: `history ${round}`, bytes: source.bytes.slice(0, length) }
      histories.push(master)
      if (random.chance(0.9))
        lineage = withBranch(lineage, { history: master.id, formerHistory: source.id, formerEnd: length + 1 })
    }
    const { atLeast, atMost, kept } = bounds(spans, sharedOffset(lineage, previous.id, master.id))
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
  const planted: typeof boundsOf = (spans, shared) => boundsOf(spans, shared === undefined ? shared : shared + error)
  expect(SEEDS.flatMap((seed) => play(seed, planted)).some(isWrong)).toBe(true)
})

it.each([
  ['SET', ['k', 'v'], 'OK', 'certain'],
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
  const all = { after: 0, upTo: 1, writes: 10, changes: 10, first: 1, last: 10, since: 0, until: 0 }
  expect(journal.take([all], () => true).map(({ args }) => args[0])).toEqual(keys)
  expect(journal.take([all], () => true)).toEqual([])
})

it.each([
  [{ reportLoss: 'no' }, 'failover.reportLoss'],
  [{ journal: 5 }, 'failover.journal'],
  [{ journal: { maxByte: 5 } }, 'failover.journal.maxBytes'],
  [{ journal: true, reportLoss: false }, 'no effect'],
])('failover: %j is refused', (failover, message) => {
  expect(() => resolveFailover(failover)).toThrow(message)
})
