import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import type { Listed } from '../../../src/sentinels/answer.js'
import { endpointKey, type Member, type MembersInput, plan } from '../../../src/sentinels/members.js'

const at = (n: number) => ({ host: `10.0.0.${n}`, port: 26379 })
const key = (n: number) => endpointKey(at(n))
const id = (n: number) => `run-id-${n}`
const list = (...ns: number[]): Listed[] => ns.map((n) => ({ address: at(n), runId: id(n) }))
const up = (n: number, listed: Listed[] = [], runId: string | undefined = id(n)): [string, Member] => [
  key(n),
  { endpoint: at(n), link: { type: 'up', runId, isSubscribed: true }, listed },
]
const down = (n: number, listed: Listed[] = []): [string, Member] => [
  key(n),
  { endpoint: at(n), link: { type: 'down' }, listed },
]
const unreachable = (n: number) => ({ ...at(n), reason: 'unreachable' })
const input = (members: Array<[string, Member]>, more: Partial<MembersInput> = {}): MembersInput => ({
  members: new Map(members),
  seeds: [at(1)],
  aliases: new Map(),
  learn: true,
  ...more,
})
const opens = (given: MembersInput): string[] => plan(given).open.map(endpointKey).sort()

describe('the connections to the sentinels', () => {
  it('start with the seeds', () => {
    expect(opens(input([], { seeds: [at(1), at(2)] }))).toEqual([key(1), key(2)])
  })

  it('grow by the sentinels that a sentinel lists', () => {
    expect(opens(input([up(1, list(2, 3))]))).toEqual([key(2), key(3)])
  })

  it('include one for a sentinel that announces the name of a seed', () => {
    const [name, seed] = [
      { host: 'second', port: 26379 },
      { ...at(2), servername: 'second' },
    ]
    const first = up(1, [{ address: name, runId: id(2) }])
    const member = (endpoint: Member['endpoint'], type: 'connecting' | 'down'): [string, Member] => [
      endpointKey(endpoint),
      { endpoint, link: { type }, listed: [] },
    ]
    const seeds = [at(1), seed]
    expect(opens(input([first, member(name, 'connecting')], { seeds }))).toEqual([])
    expect(opens(input([first, member(seed, 'connecting')], { seeds }))).toEqual([])
    expect(opens(input([first, member(name, 'down')], { seeds }))).toEqual([key(2)])
    expect(opens(input([first, member(seed, 'down')], { seeds }))).toEqual([endpointKey(name)])
  })

  it('stay with the seeds where nothing is to be learnt', () => {
    const given = input([up(1, list(2, 3))], { learn: false })
    expect(plan(given)).toEqual({ open: [], close: [], voters: [key(1)], unheard: [unreachable(2), unreachable(3)] })
  })

  it('count sentinels, not addresses, where seeds have a second one that leads nowhere', () => {
    const seeds = [1, 2, 3, 11, 12, 13].map(at)
    const all = [up(1, list(2, 3)), up(2, list(1, 3)), up(3, list(1, 2)), down(11), down(12), down(13)]
    expect(plan(input(all, { seeds, learn: false })).voters).toEqual([key(1), key(2), key(3)])
    const two = [up(1, list(2, 3)), up(2, list(1, 3)), down(3), down(11), down(12), down(13)]
    expect(plan(input(two, { seeds, learn: false })).voters).toHaveLength(3)
  })

  it('are one for each sentinel, also where one address stands for whichever sentinel it likes', () => {
    // The Service (9) has led to sentinel 1, which the others list by its own address.
    const service: [string, Member] = [
      key(9),
      { endpoint: at(9), link: { type: 'up', runId: id(1), isSubscribed: true }, listed: list(2, 3) },
    ]
    const given = input([service, up(2, list(1, 3)), up(3, list(1, 2))], { seeds: [at(9)] })
    expect(plan(given)).toEqual({ open: [], close: [], voters: [key(9), key(2), key(3)], unheard: [] })
  })

  it('leave a sentinel unheard that others know and that cannot be reached, once that has been tried', () => {
    const unheard = (third: [string, Member]) => plan(input([up(1, list(2, 3)), up(2, list(1, 3)), third])).unheard
    expect(unheard([key(3), { endpoint: at(3), link: { type: 'connecting' }, listed: [] }])).toEqual([])
    expect(unheard(down(3))).toEqual([unreachable(3)])
    expect(unheard(up(3))).toEqual([])
  })

  it('give up the younger of two that lead to the same sentinel, and do not open it again', () => {
    const twice: [string, Member] = [
      key(9),
      { endpoint: at(9), link: { type: 'up', runId: id(2), isSubscribed: true }, listed: [] },
    ]
    const given = input([up(1, list(2)), up(2, list(1)), twice], {
      seeds: [at(9)],
      aliases: new Map([[key(9), id(2)]]),
    })
    expect(plan(given).close).toEqual([key(9)])
    const afterwards = input([up(1, list(2)), up(2, list(1))], { seeds: [at(9)], aliases: new Map([[key(9), id(2)]]) })
    expect(plan(afterwards).open).toEqual([])
  })

  it('go back to a seed when the sentinel behind it is gone', () => {
    const given = input([up(1, list(2)), down(2)], { seeds: [at(9)], aliases: new Map([[key(9), id(2)]]) })
    expect(opens(given)).toEqual([key(9)])
  })
})

describe('a sentinel', () => {
  it('is forgotten when it is down and nobody lists it any more', () => {
    expect(plan(input([up(1, list(2)), up(2, list(1)), down(3)])).close).toEqual([key(3)])
  })

  it('is kept while somebody lists it, and while it answers', () => {
    expect(plan(input([up(1, list(3)), up(2), down(3)])).close).toEqual([])
    expect(plan(input([up(1, list(2)), up(2, list(1)), up(3)])).close).toEqual([])
  })

  it('is kept when it is a seed', () => {
    expect(plan(input([down(1), up(2)])).close).toEqual([])
  })

  it('is kept while none can be reached: nobody could say that it is gone', () => {
    expect(plan(input([down(1, list(2, 3)), down(2), down(3)])).close).toEqual([])
  })

  it('counts for the majority though it is down, where the only one that is up has been made to forget the others', () => {
    const seeds = [1, 2, 3, 11].map(at)
    const aliases = new Map([1, 2, 3].map((n) => [key(n), id(n)]))
    const given = input([up(1), down(2, list(1, 3)), down(3, list(1, 2)), down(11)], { seeds, aliases })
    expect(plan(given).voters).toEqual([key(1), key(2), key(3)])
  })

  it('counts for the majority though it is down, once, and a seed that leads nowhere does not', () => {
    expect(plan(input([up(1, list(2, 3)), up(2, list(1, 3))], { seeds: [at(9)] })).voters).toEqual([
      key(1),
      key(2),
      key(3),
    ])
  })
})

describe('whatever is known', () => {
  const numbers = fc.uniqueArray(fc.integer({ min: 1, max: 6 }), { maxLength: 5 })
  const member = fc.tuple(fc.integer({ min: 1, max: 6 }), fc.boolean(), numbers)
  const given = fc.record({
    members: fc.uniqueArray(member, { selector: ([n]) => n }),
    seeds: fc.uniqueArray(fc.integer({ min: 1, max: 6 }), { minLength: 1 }),
  })
  const build = ({ members, seeds }: { members: Array<[number, boolean, number[]]>; seeds: number[] }) =>
    input(
      members.map(([n, isUp, listed]) => (isUp ? up : down)(n, list(...listed.filter((other) => other !== n)))),
      { seeds: seeds.map(at) },
    )

  it('carrying out the plan leaves nothing to do', async () => {
    await fc.assert(
      fc.property(given, (facts) => {
        const before = build(facts)
        const { open, close } = plan(before)
        const members = new Map(before.members)
        for (const gone of close) members.delete(gone)
        for (const endpoint of open)
          members.set(endpointKey(endpoint), { endpoint, link: { type: 'down' }, listed: [] })
        expect(plan({ ...before, members })).toMatchObject({ open: [], close: [] })
      }),
    )
  })

  it('every seed is connected to or tried', async () => {
    await fc.assert(
      fc.property(given, (facts) => {
        const before = build(facts)
        const { open, close } = plan(before)
        const after = new Set([...before.members.keys(), ...open.map(endpointKey)].filter((k) => !close.includes(k)))
        for (const seed of before.seeds) expect(after.has(endpointKey(seed))).toBe(true)
      }),
    )
  })
})

describe('while no reachable sentinel lists its peers', () => {
  const aliases = new Map([1, 2, 3].map((n) => [key(n), id(n)])).set(key(9), id(1))
  const unheard = (...members: Array<[string, Member]>) =>
    plan(input(members, { aliases, seeds: [1, 2, 3, 8, 9].map(at) })).unheard

  it('each known sentinel that is down is unheard, once', () => {
    expect(unheard(down(1, list(2, 3)), down(2, list(1, 3)), down(3), down(8), down(9))).toEqual(
      [1, 2, 3].map(unreachable),
    )
    expect(unheard(up(1), down(2, list(1, 3)), down(3, list(1, 2)))).toEqual([2, 3].map(unreachable))
  })

  it('a seed that has never replied counts only if nothing else is known', () => {
    expect(unheard(down(8))).toEqual([unreachable(8)])
    expect(unheard(up(1), down(8))).toEqual([])
  })
})
