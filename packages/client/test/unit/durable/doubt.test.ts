import { createHash } from 'node:crypto'
import { describe, expect, it } from 'vitest'
import { doubtOf, judge, noteLoadedScripts } from '../../../src/durable/doubt.js'
import { type Doubt, Entry, type Kind } from '../../../src/durable/entry.js'
import { readProgress } from '../../../src/durable/marker.js'
import { ownCommand } from '../../../src/ioredis/command.js'
import { parseReplication } from '../../../src/server/replication.js'
import { missingAfter } from '../../../src/writes/marker-evidence.js'

const entryOf = (line: string, kind: Kind = 'write') => {
  const [name = '', ...args] = line.split(' ')
  return Object.assign(new Entry(ownCommand(name, args), '', kind, 0), { position: 5 })
}

const SUCCESSOR = parseReplication('role:master\nmaster_replid2:a\nsecond_repl_offset:101')

const KEPT = { reply: { value: 7, isFinal: false } }

/** In these tables, a negative number stands for a marker that was missing after that position. */
const scoreFor = (score: number | null) => (score !== null && score < 0 ? missingAfter(-score) : score)

/** The verdict on a command at position 5 that was sent to history `a`, by a marker with this score on `history`. */
const verdict = (entry: Entry, score: number | null, doubt: Partial<Doubt> = {}, history = 'b') => {
  const found = judge(entry, { ...doubtOf(entry, undefined, 'a'), ...doubt }, readProgress(scoreFor(score)), {
    ...SUCCESSOR,
    history,
  })
  return found.type === 'reply' ? String(found.value) : found.type
}

it('a pop that has waited is uncertain on the same process, even under a new replication ID', () => {
  const pop = entryOf('blpop a b 0', 'blocking')
  const unbatched = { markedBefore: 4, offset: undefined, isMarked: false, pop: { runId: 'first' } }
  const doubt = { ...doubtOf(pop, undefined, 'a'), unbatched } as Doubt
  const on = (runId: string) => judge(pop, doubt, readProgress(4), { ...SUCCESSOR, history: 'b' }, runId).type
  expect([on('first'), on('second')]).toEqual(['unknown', 'send'])
})

describe('a write in doubt', () => {
  it.each([
    [4, 'send'],
    [5, 'executed'],
    [9, 'executed'],
    [-4, 'send'],
    [-5, 'unknown'],
    [null, 'unknown'],
  ])('is judged by the score %s as %s', (score, expected) => {
    expect(verdict(entryOf('incr n'), score)).toBe(expected)
  })

  it('is sent again behind a failed batch only if the marker has not reached it', () => {
    const verdicts = [4, 5, 9].map((score) => verdict(entryOf('set k v'), score, { mayBeOvertaken: true }))
    expect(verdicts).toEqual(['send', 'unknown', 'unknown'])
  })

  it('may have been overtaken for as long as that master can return', () => {
    const entry = entryOf('set k v')
    const earlier = doubtOf(entry, undefined, 'a', true)
    const verdicts = ['a', 'b'].map((history) => verdict(entry, 5, doubtOf(entry, earlier, history), 'a'))
    expect(verdicts).toEqual(['OK', 'unknown'])
    expect(verdict(entry, 5, { ...doubtOf(entry, earlier, 'b'), ...KEPT }, 'b')).toBe('7')
  })

  it('gets its own reply only from a history that has that execution', () => {
    const entry = entryOf('incr n')
    const forked = { ...KEPT, isForked: true }
    const verdicts = [verdict(entry, 5, KEPT), verdict(entry, 4, KEPT), verdict(entry, 5, forked)]
    expect([...verdicts, verdict(entry, 5, forked, 'a')]).toEqual(['7', 'send', 'executed', '7'])
  })

  it('is forked for good once it has been sent to two histories', () => {
    const entry = entryOf('incr n')
    const first = doubtOf(entry, undefined, 'a')
    const second = doubtOf(entry, first, 'b')
    const doubts = [first, doubtOf(entry, first, 'a'), second, doubtOf(entry, second, 'b')]
    expect(doubts.map(({ isForked }) => isForked)).toEqual([false, false, true, true])
  })

  it.each([
    ['the marker shows it', 5, { offset: undefined, isMarked: false }, '7'],
    ['the next master has its offset', 4, { offset: 100, isMarked: false }, '7'],
    ["the marker's update has not survived", 4, { offset: 101, isMarked: true }, 'send'],
    ['the marker was never updated', 4, { offset: 101, isMarked: false }, 'unknown'],
    ['the marker is missing', -5, { offset: 101, isMarked: true }, 'unknown'],
  ])('is judged outside a batch where %s', (_, score, unbatched, expected) => {
    expect(verdict(entryOf('blpop list 0', 'blocking'), score, { ...KEPT, unbatched })).toBe(expected)
  })

  it.each([
    ['set k v', 'OK'],
    ['SET k v PX 10', 'OK'],
    ['set k v KEEPTTL', 'OK'],
    ['setex k 1 v', 'OK'],
    ['mset a 1 b 2', 'OK'],
    ['set k v NX', 'executed'],
    ['set k v IFEQ 10', 'executed'],
    ['set k v EX 0', 'executed'],
    ['set k v EX 10 GET', 'executed'],
    ['setex k soon v', 'executed'],
    ['mset a 1 b', 'executed'],
    ['hmset h f v', 'executed'],
  ])('%s gives %s without a reply', (line, expected) => {
    expect(verdict(entryOf(line), 5)).toBe(expected)
  })
})

it('a message that the old master has published is not repeated', () => {
  const message = entryOf('publish channel text', 'message')
  expect([verdict(message, 4, KEPT), verdict(message, 4)]).toEqual(['7', 'send'])
})

it('a pop whose marker is missing is sent again only if it has waited long enough for that to expire', () => {
  const pop = entryOf('blpop list 0', 'blocking')
  expect([verdict(pop, -5), verdict(pop, -5, { mayOutliveMarker: true })]).toEqual(['unknown', 'send'])
})

it('a read keeps its reply only if the write behind it has survived', () => {
  const read = entryOf('get n', 'read')
  expect([verdict(read, 6, KEPT), verdict(read, 4, KEPT), verdict(read, 6)]).toEqual(['7', 'send', 'send'])
})

it('a stored reply stands in for one that is lost, or that another history has given', () => {
  const progress = readProgress(5, [[5, 8]])
  const found = (doubt: Partial<Doubt>) =>
    judge(entryOf('incr n'), { ...doubtOf(entryOf('incr n'), undefined, 'a'), ...doubt }, progress, undefined)
  expect([found({}), found({ ...KEPT, isForked: true })]).toEqual([0, 1].map(() => ({ type: 'stored', value: 8 })))
})

it('an EVALSHA without its reply may not have found its script', () => {
  expect(verdict(entryOf('evalsha abc 0'), 5)).toBe('unknown')
})

describe('a call that only shows data, and whose reply is lost', () => {
  const overwritten = { overwrittenAt: 7 }

  it.each([
    [6, 'send'],
    [7, 'overwritten'],
    [-6, 'send'],
    [-7, 'overwritten'],
  ])('is a read before a destructive write, and is judged by the score %s as %s', (score, expected) => {
    expect(verdict(entryOf('get k', 'read'), score, overwritten)).toBe(expected)
  })

  it('is read again without its expiry, unless a later write may have destroyed the value', () => {
    const getex = entryOf('getex k EX 100')
    expect([4, 6, 7].map((score) => verdict(getex, score, overwritten))).toEqual(['send', 'read-again', 'executed'])
  })

  it('runs again only if the marker says that it is a script that wrote nothing', () => {
    const script = entryOf('eval source 0')
    const found = (stored: unknown[], doubt: Partial<Doubt> = {}) =>
      judge(script, { ...doubtOf(script, undefined, 'a'), ...doubt }, readProgress(9, stored), undefined).type
    const verdicts = [found([]), found([[5]]), found([[5]], overwritten), found([[5], [5, 'v']], overwritten)]
    expect(verdicts).toEqual(['executed', 'repeat', 'executed', 'stored'])
  })
})

describe('a read that has passed a waiting write, and so has no position', () => {
  it.each([
    ["MASTERDOWN Link with MASTER is down and replica-serve-stale-data is set to 'no'.", 'send'],
    ['LOADING Redis is loading the dataset in memory', 'send'],
    ['WRONGTYPE Operation', 'Error: WRONGTYPE Operation'],
  ])('is judged after the reply %s as %s', (message, expected) => {
    const read = Object.assign(entryOf('get a', 'read'), { position: 0 })
    read.markSent('plain')
    read.setReply(new Error(message))
    expect(verdict(read, 4)).toBe(expected)
  })
})

it('the next master gets no script that a call by hash, which is sent again, has not found', () => {
  const sha = (source: string) => createHash('sha1').update(source).digest('hex')
  const loaded: string[] = []
  const scripts = {
    executed: ({ args }) => loaded.push(args[0]),
    sourceOf: (hash) => loaded.find((source) => sha(source) === hash),
  }
  const lines = [
    'eval first 0',
    `evalsha ${sha('first')} 0`,
    'eval second 0',
    `evalsha ${sha('third')} 0`,
    'eval third 0',
  ]
  noteLoadedScripts(
    lines.map((line) => entryOf(line)),
    scripts,
  )
  expect(loaded).toEqual(['first', 'second'])
})
