import { Readable } from 'node:stream'
import { expect, it } from 'vitest'
import { deliver, settle } from './deliver.js'

const connection = async (inFlight: readonly string[], isRecent: boolean) => {
  const waiting: Array<() => void> = []
  const reading = { isRecent, whenRecent: (done: () => void) => void waiting.push(done) }
  const socket = new Readable({ read: () => {} })
  const seen: string[] = []
  socket.on('data', (chunk) => seen.push(String(chunk))).on('end', () => seen.push('end'))
  const client = deliver({ reading })
  client.issue(...inFlight)
  socket.push = client.delivery.input(socket, socket.push.bind(socket))
  await settle()
  const catchUp = (): Promise<void> => {
    for (const done of waiting.splice(0)) done()
    return settle()
  }
  return { socket, seen, reading, catchUp }
}

it.each([
  ['a script', ['incr a', 'evalsha abc 0']],
  ['a large batch', Array(1001).fill('incr a')],
])('after a stall, the replies to %s wait for the news and keep their order', async (_, inFlight) => {
  const { socket, seen, reading, catchUp } = await connection(inFlight, false)
  socket.push('one')
  reading.isRecent = true
  socket.push('two')
  socket.push(null)
  await settle()
  expect(seen).toEqual([])
  await catchUp()
  expect(seen).toEqual(['one', 'two', 'end'])
})

it.each([
  ['the process is up to date', ['evalsha abc 0'], true],
  ['only a few ordinary commands are in flight', ['incr a', 'blpop queue 0'], false],
  ['nothing is in flight', [], false],
])('replies do not wait if %s', async (_, inFlight, isRecent) => {
  const { socket, seen } = await connection(inFlight, isRecent)
  socket.push('one')
  await settle()
  expect(seen).toEqual(['one'])
})

it('replies of a connection that was dropped meanwhile do not reach the commands of the next one', async () => {
  const { socket, seen, catchUp } = await connection(['evalsha abc 0'], false)
  socket.push('one')
  socket.destroy()
  await catchUp()
  expect(seen).toEqual([])
})
