import { expect, it } from 'vitest'
import { nextTurn, openPair, type Pair } from './joined-pair.js'

const numbers = (count: number): string[] => Array.from({ length: count }, (_, n) => `${n} `)

const compute = (ms: number): void => {
  const from = performance.now()
  while (performance.now() - from < ms);
}

/** More than are ever waited for. */
const turns = async (): Promise<void> => {
  for (let i = 0; i < 6; i++) await nextTurn()
}

const guarded = async (): Promise<{ pair: Pair; master: { isReplaced: boolean }; takenBack: number[] }> => {
  const pair = await openPair()
  const master = { isReplaced: false }
  const takenBack: number[] = []
  pair.joined.guard({
    isReplaced: () => master.isReplaced,
    takenBack: (writes) => takenBack.push(writes),
    mustAwaitReply: () => false,
  })
  return { pair, master, takenBack }
}

it.each([1, 20])('after a long computation %i writes leave when the news has been read, in order', async (count) => {
  const { pair } = await guarded()
  await using _ = pair
  compute(40)
  for (const text of numbers(count)) pair.socket.write(text)
  await Promise.resolve()
  expect(pair.handed).toEqual([])
  await turns()
  expect(pair.handed.join('')).toBe(numbers(count).join(''))
  expect(pair.joined.unsentWrites).toBe(0)
})

it('what was written in time, and held up by a computation before its tick was over, waits as well', async () => {
  const { pair } = await guarded()
  await using _ = pair
  pair.socket.write('')
  await turns()
  pair.handed.length = 0
  for (const text of numbers(20)) pair.socket.write(text)
  const left = pair.handed.length
  compute(40)
  await Promise.resolve()
  expect(pair.handed).toHaveLength(left)
  await turns()
  expect(pair.handed.join('')).toBe(numbers(20).join(''))
})

it('where the news is of another master, what has not left never does, and what is written then leaves', async () => {
  const { pair, master, takenBack } = await guarded()
  await using _ = pair
  compute(40)
  for (const text of numbers(20)) pair.socket.write(text)
  master.isReplaced = true
  await turns()
  expect(pair.handed).toEqual([])
  expect(takenBack).toEqual([20])
  expect(pair.joined.unsentWrites).toBe(0)
  pair.socket.write('a read')
  await turns()
  expect(pair.handed).toEqual(['a read'])
})

it('news that is heard at once is not waited for', async () => {
  const { pair, master, takenBack } = await guarded()
  await using _ = pair
  compute(40)
  pair.socket.write('a write')
  pair.joined.heard()
  expect(takenBack).toEqual([])
  master.isReplaced = true
  pair.joined.heard()
  expect(takenBack).toEqual([1])
  await turns()
  expect(takenBack).toEqual([1])
})

it('what waits for a full socket is taken back when the master is being replaced, and what comes later is not', async () => {
  const { pair, master, takenBack } = await guarded()
  await using _ = pair
  const { socket, joined } = pair
  while (joined.unsentWrites === 0) {
    socket.write('x'.repeat(60_000))
    await nextTurn()
  }
  for (const text of numbers(20)) socket.write(text)
  const waiting = joined.unsentWrites
  master.isReplaced = true
  joined.heard()
  expect(takenBack).toEqual([waiting])
  socket.write('a read')
  joined.heard()
  expect(takenBack).toEqual([waiting])
  expect(joined.unsentWrites).toBe(1)
})

it('what a lost connection has not sent is not taken back: what was issued since would overtake it', async () => {
  const { pair, master, takenBack } = await guarded()
  await using _ = pair
  compute(40)
  pair.socket.write('a write')
  pair.socket.destroy()
  master.isReplaced = true
  pair.joined.heard()
  await turns()
  expect(takenBack).toEqual([])
  expect(pair.joined.unsentWrites).toBe(1)
})
