import { afterAll, beforeAll, expect, it } from 'vitest'
import { type LocalCluster, startLocal } from '../../../../e2e/src/index.js'
import { going } from '../../../../e2e/test/local/going.js'
import { optionsFor } from '../support.js'
import { createProject, type Project, REQUIRE, resultOf } from './project.js'

const COPIES = ['ioredis-5', 'ioredis-6', 'ioredis', 'iovalkey']
const SEEDS = process.env.ROUNDS === 'all' ? 400 : 40

let cluster: LocalCluster
let project: Project
let OPTIONS: string

beforeAll(async () => {
  project = await createProject()
  cluster = await startLocal({ replicas: 1, sentinels: 1 })
  OPTIONS = JSON.stringify(optionsFor(cluster))
})

afterAll(async () => {
  await cluster.close()
  await project.remove()
})

it.each(COPIES)('generated options and programs see the same with and without register: %s', async (name) => {
  const args = ['generated.cjs', name, OPTIONS, String(1000 * COPIES.indexOf(name)), String(SEEDS)]
  const ran = await Promise.all([project.run(args), project.run(args, { NODE_OPTIONS: REQUIRE })])
  const [before, after] = ran.map((one) => resultOf(one).runs as object[])
  expect(before).toHaveLength(SEEDS)
  expect(after).toEqual(before?.map((run) => ({ ...run, isReplaced: true })))
})

it('an application that starts before its sentinels waits as on its own ioredis', async () => {
  for (const sentinel of cluster.sentinels) await cluster.stop(sentinel)
  const programs = COPIES.flatMap((name) =>
    ['', REQUIRE].map((NODE_OPTIONS) =>
      going(['early.cjs', name], { cwd: project.folder, env: { NODE_OPTIONS, OPTIONS }, timeout: 60_000 }),
    ),
  )
  await Promise.all(programs.map((program) => program.prints('waiting')))
  for (const sentinel of cluster.sentinels) await cluster.start(sentinel)
  await Promise.all(programs.map((program) => program.prints('replies')))
  const events = ['error', 'ready']
  const expected = {
    gaveUp: 'end',
    statuses: ['connecting', 'connecting'],
    replies: [1, 'PONG'],
    events: [events, events],
  }
  const seen = programs.map((program) => JSON.parse(/^\{.*$/m.exec(program.printed())?.[0] ?? '{}'))
  expect(seen).toEqual(programs.map(() => expected))
})
