import { createHash, randomUUID } from 'node:crypto'
import { Redis } from '@switchmaster/client'
import { afterAll, afterEach, beforeAll, expect, it, onTestFinished } from 'vitest'
import { until } from '../../../../e2e/src/base/wait.js'
import { type LocalCluster, startLocal } from '../../../../e2e/src/index.js'
import { blockWith, typed } from '../../../../e2e/test/local/typed.js'
import { findHoldingLists } from '../../../cli/doctor/holding-lists.js'
import { masterAt, observed } from '../../unit/cli/observations.js'
import { switchmaster } from '../cli/switchmaster.js'
import { createUsers } from '../credentials/shipped-users.js'
import { optionsFor, placeOf } from '../support.js'
import { type Finding, HEALTHY } from './advice.js'

let cluster: LocalCluster
let admin: Redis

beforeAll(async () => {
  // The sentinels must not take a pause for a failure.
  cluster = await startLocal({ downAfterMs: 20_000, config: HEALTHY })
  await createUsers(cluster, 'redis billing ~billing:*')
  admin = new Redis(placeOf(cluster.master))
})
afterEach(() => admin.pipeline().call('CLIENT', 'UNPAUSE').flushall().select(0).exec())
afterAll(() => {
  admin?.disconnect()
  return cluster?.close()
})

const doctorAs = async (user: string) => {
  const env = { ...cluster.env, REDIS_USERNAME: user, REDIS_PASSWORD: 'secret' }
  const { stdout } = await switchmaster(env, 'doctor', '--json', '--timeout', '9s')
  const { findings, unchecked } = JSON.parse(stdout) as { findings: Finding[]; unchecked: Record<string, string>[] }
  return {
    stranded: findings.filter(({ code }) => code === 'element-stranded').map(({ found }) => found),
    gap: unchecked.find(({ check }) => check === 'holding-lists')?.reason,
  }
}

const QUIET = { stranded: [], gap: undefined }

const listNamed = (prefix: string): string =>
  `${prefix}${randomUUID()}:${createHash('sha1').update('jobs').digest('hex')}`

const followRunbook = (list: string, db: number, queue: string): string => {
  const { host, port } = cluster.master
  const values = blockWith('docs/runbook.md', 'LIST=')
    .replace(/LIST='.*'/, `LIST='${list}'`)
    .replace('DB=0', `DB=${db}`)
    .replace("'jobs'", `'${queue}'`)
  const command = blockWith('docs/runbook.md', 'sha1hex').replace('-h redis-0', `-h ${host} -p ${port}`)
  return typed(values + command, { env: {} }).stdout.trim()
}

it('doctor reports the job of a worker that has died during a pop, and the runbook returns it', async () => {
  await admin.select(3)
  const worker = new Redis(optionsFor(cluster, { durable: true, db: 3, keyPrefix: 'shop:' }))
  worker.blpop('jobs', 0).catch(() => undefined)
  onTestFinished(() => worker.disconnect())
  const waitingId = async () => /^id=(\d+) .*cmd=blmove/m.exec(String(await admin.client('LIST')))?.[1]
  const id = await until(waitingId, { timeoutMs: 10_000, what: 'the pop to wait' })
  await admin.pipeline().rpush('shop:jobs', 'first', 'second').call('CLIENT', 'PAUSE', 60_000, 'WRITE').exec()
  const [list = ''] = await admin.keys('switchmaster:once:default/*:*')
  expect(await doctorAs('examiner')).toEqual({
    stranded: [],
    gap: expect.stringContaining(`${list} in database 3 may`),
  })

  // The server drops the commands that the worker has sent, as when its process dies.
  worker.disconnect()
  await admin.pipeline().call('CLIENT', 'KILL', 'ID', id).call('CLIENT', 'UNPAUSE').exec()
  const reported = { stranded: [`The list ${list} in database 3 holds 'first'.`], gap: undefined }
  expect(await Promise.all([doctorAs('examiner'), doctorAs('program')])).toEqual([reported, reported])

  expect(followRunbook(list, 3, 'jobs')).toContain('another queue')
  expect(followRunbook(list, 3, 'shop:jobs')).toBe('1')
  expect(await admin.lrange('shop:jobs', 0, -1)).toEqual(['first', 'second'])
  expect(await doctorAs('examiner')).toEqual(QUIET)
})

it('doctor finds a list of 0.4.0, shortens its elements, and names it to a user who may not read it', async () => {
  const list = listNamed('switchmaster:once:')
  await admin.rpush(list, '\x1b[2J\n', 'x'.repeat(100_000), 'c', 'd')
  await admin.rpush(listNamed('uploads:'), 'no job')
  expect(await Promise.all([doctorAs('examiner'), doctorAs('billing')])).toEqual([
    { stranded: [`The list ${list} in database 0 holds '\\u001b[2J\\u000a', '${'x'.repeat(60)}...', 'c' and more.`] },
    { stranded: [], gap: expect.stringContaining(`${list} in database 0 could not be read (NOPERM`) },
  ])
})

it('doctor ignores a list whose element changes, as that of a busy worker does', async () => {
  const list = listNamed('switchmaster:once:program/')
  await admin.rpush(list, 0)
  let isDone = false
  const result = doctorAs('examiner').finally(() => {
    isDone = true
  })
  for (let job = 1; !isDone; job++) await admin.lset(list, 0, job)
  expect(await result).toEqual(QUIET)
})

it('doctor says so if its user may not search', async () => {
  await admin.set('key', 'value')
  expect((await doctorAs('operator')).gap).toMatch(/^Database 0 could not be searched .*NOPERM/)
})

it('the search ends at its time limit, and says so', async () => {
  await admin.mset(Array.from({ length: 20_000 }, (_, index) => [`key:${index}`, '']).flat())
  const observation = observed(masterAt(6379, { info: { db0: 'keys=20000' } }))
  const { gaps } = await findHoldingLists(observation, { limitMs: 0, translate: () => placeOf(cluster.master) })
  expect(gaps).toEqual([expect.stringMatching(/only in part|did not finish/)])
})
