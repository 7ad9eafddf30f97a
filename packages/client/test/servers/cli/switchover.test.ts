import { readFileSync } from 'node:fs'
import { expect, it, onTestFinished } from 'vitest'
import { type LocalNode, startLocal } from '../../../../e2e/src/index.js'
import { going } from '../../../../e2e/test/local/going.js'
import { placeOf } from '../support.js'
import { MAIN, switchmaster } from './switchmaster.js'

const at = ({ host, port }: LocalNode): string => `${host}:${port}`

const page = readFileSync(new URL('../../../../../docs/command-line.md', import.meta.url), 'utf8')
const section = page.split(/^#+ /m).find((text) => text.startsWith('JSON output')) ?? ''
const FIELDS = section.match(/^\| `.*?\|/gm)?.flatMap((cell) => cell.match(/\w+/g) ?? [])

it('switchover --json prints the documented fields for every result, and watch agrees with it', async () => {
  await using redis = await startLocal({ replicas: 1, sentinels: 1, downAfterMs: 30_000 })
  const [from, to] = [redis.master, redis.replicas[0] as LocalNode]
  const switchover = async (...args: string[]) => {
    const { exitCode, stdout, stderr } = await switchmaster(redis.env, 'switchover', '--json', ...args)
    const report = JSON.parse(stdout)
    expect(Object.keys(report)).toEqual(FIELDS)
    return { exitCode, stderr, ...report }
  }
  const watch = going([MAIN, 'watch', '--timeout', '15s'], { env: redis.env })
  onTestFinished(async () => void (await watch.end()))

  expect(await switchover('--to', at(from))).toMatchObject({
    exitCode: 1,
    result: 'refused',
    error: { code: 'SWITCHOVER_REFUSED', reason: 'already-master' },
    stderr: expect.stringContaining('(SWITCHOVER_REFUSED)'),
  })
  const planned = { exitCode: 0, from: placeOf(from), candidates: [placeOf(to)], error: null }
  expect(await switchover('--dry-run')).toMatchObject({ ...planned, result: 'ready', dryRun: true, to: null })

  await watch.prints(`master ${at(from)} up`)
  const done = await switchover()
  expect(done).toMatchObject({ ...planned, result: 'switched', to: placeOf(to), sealed: true, left: [] })
  expect(done.steps).toContainEqual({ type: 'released', atMs: expect.any(Number), pausedMs: done.pausedMs })
  await watch.prints(`${at(from)} is now a replica`)
  await watch.prints(`master ${at(to)} up, 1 of 1 replicas up`)
  expect(watch.printed()).not.toMatch(/ down|unreachable|resumed writes/)

  // The sentinel says nothing about this crash for 30 seconds.
  await redis.kill(to)
  await watch.prints(`master ${at(to)} is unreachable`)
})

it('switchover says what it is waiting for, and Ctrl-C ends it with a report', async () => {
  await using redis = await startLocal({ replicas: 2, sentinels: 1 })
  const stray = redis.replicas[0] as LocalNode
  // A former master looks like this until the sentinels demote it, which takes them at least eight seconds.
  await redis.command(stray, 'REPLICAOF', 'NO', 'ONE')
  const hurried = await switchmaster(redis.env, 'switchover', '--dry-run', '--timeout', '1s')
  expect(hurried).toMatchObject({ exitCode: 1, stderr: expect.stringMatching(/a longer timeout \(SWITCHOVER_REFUSED/) })

  const patient = going([MAIN, 'switchover', '--json'], { env: redis.env })
  await patient.printsOnStderr(`waiting for an earlier failover to finish: ${at(stray)}`)
  expect(await patient.end()).toBe(1)
  await patient.prints('\n}\n')
  expect(JSON.parse(patient.printed())).toMatchObject({ result: 'failed', error: { code: 'ABORTED', reason: null } })
})

it('switchover --json reports a bad configuration in its document, and on stderr as every command does', async () => {
  const { exitCode, stdout, stderr } = await switchmaster({}, 'switchover', '--json')
  const { result, error } = JSON.parse(stdout)
  expect({ exitCode, result }).toEqual({ exitCode: 1, result: 'failed' })
  expect(stderr).toBe(`switchmaster: ${error.message} (SENTINELS_NOT_CONFIGURED)\n`)
})
