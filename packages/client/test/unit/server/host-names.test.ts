import { expect, it } from 'vitest'
import { type Addresses, HostNames } from '../../../src/server/host-names.js'
import { ManualClock } from '../delivery/manual-clock.js'

const at = (address: string): Addresses => [{ address, family: 4 }]
const failure = (code: string) => Object.assign(new Error(code), { code })
const turn = () => new Promise(setImmediate)

const resolver = () => {
  const clock = new ManualClock()
  const running = new Map<string, PromiseWithResolvers<Addresses>>()
  const started: string[] = []
  const names = new HostNames((host) => {
    started.push(host)
    running.set(host, Promise.withResolvers())
    return running.get(host)?.promise as Promise<Addresses>
  }, clock)
  const end = async (host: string, result: Addresses | Error) => {
    if (result instanceof Error) running.get(host)?.reject(result)
    else running.get(host)?.resolve(result)
    await turn()
  }
  const learn = async (...hosts: string[]) => {
    for (const host of hosts) await Promise.all([names.resolve(host, 0), end(host, at(`${host}-1`))])
    clock.advance(2000)
    started.length = 0
  }
  return { names, clock, started, end, learn }
}

it('callers of one name share its look-up, and a new name waits for no other', async () => {
  const { names, started, end } = resolver()
  const results = ['a', 'a', 'b'].map((host) => names.resolve(host, 0))
  expect(started).toEqual(['a', 'b'])
  await end('a', at('1'))
  expect(await Promise.all(results.slice(0, 2))).toMatchObject([{ addresses: at('1') }, { addresses: at('1') }])
})

it('dead names take one thread together, and hold up no live name', async () => {
  const { names, clock, started, learn } = resolver()
  await learn('dead', 'gone', 'live')
  for (const host of ['dead', 'gone', 'dead']) void names.resolve(host, 0)
  clock.advance(250)
  const live = names.resolve('live', 0)
  clock.advance(0)
  expect(await live).toMatchObject({ addresses: at('live-1') })
  expect(started).toEqual(['dead'])
})

it('a caller that was given old addresses learns the new ones', async () => {
  const { names, clock, end, learn } = resolver()
  await learn('a')
  const resolving = names.resolve('a', 0)
  clock.advance(250)
  const { renewed } = await resolving
  await end('a', at('a-2'))
  expect(await renewed).toEqual(at('a-2'))
})

it('a temporary failure keeps the addresses, and a name that does not exist loses them', async () => {
  const { names, end, learn } = resolver()
  await learn('a')
  const [kept] = await Promise.all([names.resolve('a', 0), end('a', failure('EAI_AGAIN'))])
  expect(kept.addresses).toEqual(at('a-1'))
  for (const code of ['ENOTFOUND', 'EAI_AGAIN'])
    await Promise.all([expect(names.resolve('a', 0)).rejects.toMatchObject({ code }), end('a', failure(code))])
})

it('a name that was missing for a moment waits for no dead name', async () => {
  const { names, started, end, learn } = resolver()
  await learn('dead')
  await Promise.all([names.resolve('restarting', 0).catch(() => {}), end('restarting', failure('ENOTFOUND'))])
  for (const host of ['dead', 'restarting']) void names.resolve(host, 0)
  expect(started).toEqual(['restarting', 'dead', 'restarting'])
})

it('a name is refreshed twice a minute, and an IP address never', async () => {
  const { names, clock, started, learn } = resolver()
  await learn('a')
  for (const host of ['a', '10.0.0.1']) names.refresh(host, 0)
  expect(started).toEqual([])
  clock.advance(30_000)
  for (const host of ['a', 'a', '10.0.0.1']) names.refresh(host, 0)
  expect(started).toEqual(['a'])
})

it.each([
  ['has never resolved', 0, 0],
  ['has stalled before', 1, 0],
  ['has stalled before, with a slow resolver', 1, 600],
])('a name that has moved overtakes one that %s', async (_, stalls, usualMs) => {
  const { names, clock, end } = resolver()
  void names.resolve('moved', 0)
  clock.advance(usualMs)
  await end('moved', at('old'))
  for (let round = 0; round <= stalls; round++) {
    await end('dead', failure('EAI_AGAIN'))
    names.resolve('dead', 0).catch(() => {})
    clock.advance(5000)
  }
  const moved = names.resolve('moved', 0)
  clock.advance(1)
  await end('moved', at('new'))
  expect(await moved).toEqual({ addresses: at('new') })
})

it('names that die together never take the second thread', async () => {
  const { names, clock, started, end, learn } = resolver()
  await learn('a', 'b')
  const order = ['a', 'b', 'a', 'b']
  for (const [index, running] of order.entries()) {
    for (const host of ['a', 'b']) void names.resolve(host, 0)
    clock.advance(5000)
    expect(started).toEqual(order.slice(0, index + 1))
    await end(running, failure('EAI_AGAIN'))
  }
})

it('no queued look-up starts after the last user has left, and a later user can ask again', async () => {
  const { names, started, end } = resolver()
  const [first, second] = [names.retain(), names.retain()]
  for (const host of ['a', 'b', 'c']) names.refresh(host, 0)
  first()
  first()
  await end('a', at('1'))
  second()
  await end('b', at('2'))
  expect(started).toEqual(['a', 'b'])
  const [{ addresses }] = await Promise.all([names.resolve('c', 0), end('c', at('3'))])
  expect(addresses).toEqual(at('3'))
})
