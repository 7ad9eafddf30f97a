import type { Socket } from 'node:net'
import { Duplex } from 'node:stream'
import { expect, it } from 'vitest'
import { Inspector } from '../../../src/server/inspector.js'
import { settle } from '../delivery/deliver.js'
import { ManualClock } from '../delivery/manual-clock.js'

/** An inspector, and a node that replies to each command with its last word, unless it is frozen. */
const open = (isFrozen = false) => {
  const clock = new ManualClock()
  const sockets: Duplex[] = []
  const dial = async (): Promise<Socket> => {
    const socket = new Duplex({
      read() {},
      write(chunk, _, done) {
        for (const [, word] of isFrozen ? [] : String(chunk).matchAll(/(\w+)\r\n(?=\*|$)/g)) this.push(`+${word}\r\n`)
        done()
      },
    })
    sockets.push(socket)
    return socket as Socket
  }
  const endpoint = { address: { host: 'node', port: 6379 }, dial, login: () => ({}) }
  const inspector = new Inspector({ clock, withLatency: (ms) => ms })
  return { clock, sockets, echo: async (word: string) => (await inspector.ask(endpoint, [['ECHO', word]]))?.replies }
}

it('questions share one connection, which closes when nobody has asked for a while', async () => {
  const { clock, sockets, echo } = open()
  expect([...(await Promise.all([echo('a'), echo('b')])), await echo('c')]).toEqual([['a'], ['b'], ['c']])
  expect(sockets.map(({ destroyed }) => destroyed)).toEqual([false])
  clock.advance(1500)
  expect(await echo('d')).toEqual(['d'])
  expect(sockets.map(({ destroyed }) => destroyed)).toEqual([true, false])
})

it('a frozen node gives no answer after a second', async () => {
  const { clock, echo } = open(true)
  const answer = echo('a')
  for (let ms = 0; ms < 1100; ms += 100) await settle().then(() => clock.advance(100))
  expect(await answer).toBeUndefined()
})
