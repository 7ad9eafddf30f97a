import { type ChildProcess, fork } from 'node:child_process'
import { once } from 'node:events'
import { Redis } from '@switchmaster/client'
import { expect, it, onTestFinished } from 'vitest'
import { startLocal } from '../../../../e2e/src/index.js'
import { optionsFor } from '../support.js'
import { vacated } from './support.js'

const FAILOVERS = process.env.ROUNDS === 'all' ? 30 : 3
const OURS = '@switchmaster/client'

const ask = async (child: ChildProcess) => {
  child.send('report')
  return (await once(child, 'message'))[0]
}

it(`${FAILOVERS} planned failovers lose, repeat and reorder no message`, { timeout: FAILOVERS * 60_000 }, async () => {
  await using cluster = await startLocal({ hooks: true, downAfterMs: 10_000, config: { 'min-replicas-to-write': '1' } })
  const start = async (task: object, more = {}, execArgv: string[] = []) => {
    const args = [JSON.stringify({ ...task, options: optionsFor(cluster, more) })]
    const child = fork(new URL('peer.cjs', import.meta.url), args, { execArgv })
    onTestFinished(() => void child.kill())
    await once(child, 'message')
    return child
  }
  const subscribers = await Promise.all([
    start({ library: OURS }, { protocol: 2 }),
    start({ library: OURS, busyMs: 80 }, { protocol: 3 }),
    start({ library: 'ioredis' }, {}, ['--require', `${OURS}/register`]),
  ])
  const ours = await start({ library: OURS, role: 'publisher', name: 'ours' })
  const plain = await start({ library: 'ioredis', role: 'publisher', name: 'plain' })
  await using admin = new Redis(optionsFor(cluster))
  // A hook that starts late lets the old master get ahead of the new one, which is a gap.
  const failOverPaused = async () => {
    await cluster.command(cluster.master, 'CLIENT', 'PAUSE', 30_000, 'WRITE')
    await cluster.failover()
  }
  for (let round = 0; round < FAILOVERS; round++) {
    const old = cluster.master
    if (round % 3 === 0) await admin.switchover({ timeoutMs: 40_000 })
    else if (round % 3 === 1) await failOverPaused()
    else await cluster.stop(old).then(() => cluster.start(old))
    await vacated(cluster, old)
    await cluster.waitHealthy({ hurry: true })
  }
  const counts = { ours: await ask(ours), plain: await ask(plain) }
  expect(await Promise.all(subscribers.map(ask))).toEqual(Array(3).fill({ counts, faults: [] }))
})
