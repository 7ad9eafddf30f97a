import { execFile } from 'node:child_process'
import { promisify } from 'node:util'
import { expect, test } from 'vitest'
import { hostNameOf, Resolver } from '../../../src/clusters/local/network/resolver.js'

const LOOK_UP = `
  const since = performance.now()
  const lookUp = (name) => require('node:dns').promises.lookup(name).then(({ address }) => address, ({ code }) => code)
  const timed = async (name) => ({ result: await lookUp(name), ms: performance.now() - since })
  Promise.all(process.argv.slice(1).map(timed)).then((results) => console.log(JSON.stringify(results)))`

const lookUp = async ({ clientEnv: env }: Resolver, ...names: string[]): Promise<{ result: string; ms: number }[]> =>
  JSON.parse((await promisify(execFile)(process.execPath, ['-e', LOOK_UP, ...names], { env })).stdout)

test("the resolver knows its own names, and does not ask the system's even for localhost", async () => {
  await using resolver = await Resolver.open([process.execPath])
  const results = await lookUp(resolver, hostNameOf('127.1.2.3'), 'localhost')
  expect(results.map(({ result }) => result)).toEqual(['127.1.2.3', 'ENOTFOUND'])
})

test('two slow names occupy both look-up threads, so that a healthy name waits', async () => {
  await using resolver = await Resolver.open([process.execPath])
  const slow = ['127.1.2.3', '127.1.2.4'].map(hostNameOf)
  await resolver.set(slow, { delayMs: 500, fails: true })
  const results = await lookUp(resolver, ...slow, hostNameOf('127.1.2.5'))
  expect(results.map(({ result }) => result)).toEqual(['EAI_AGAIN', 'EAI_AGAIN', '127.1.2.5'])
  expect(results[2]?.ms).toBeGreaterThanOrEqual(500)
})
