import { execFile } from 'node:child_process'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { expect, it, onTestFinished } from 'vitest'
import { isPromotion, startLocal } from '../../../../../e2e/src/index.js'
import { going } from '../../../../../e2e/test/local/going.js'
import { ROOT } from '../../../../../e2e/test/local/installed.js'
import { optionsFor } from '../../support.js'
import { createProject, REQUIRE } from '../project.js'

it('a BullMQ 5 producer loses jobs in a planned failover, and none with register', async ({ annotate }) => {
  const project = await createProject()
  onTestFinished(project.remove)
  await using cluster = await startLocal({ replicas: 2, sentinels: 3 })
  const OPTIONS = JSON.stringify(optionsFor(cluster))
  const programs = [REQUIRE, ''].map((NODE_OPTIONS) =>
    going(['produce.cjs'], { cwd: project.folder, env: { NODE_OPTIONS, OPTIONS }, timeout: 100_000 }),
  )
  await Promise.all(programs.map((program) => program.prints('adding')))

  await cluster.failover()
  await cluster.events.waitFor(isPromotion)
  await cluster.waitHealthy({ timeoutMs: 60_000 })
  for (const program of programs) program.types('\n')

  await Promise.all(programs.map((program) => program.prints('lost')))
  const results = programs.map((program) => program.printed().trim().split('\n').at(-1))
  await annotate(`with register: ${results[0]}; without: ${results[1]}`)
  expect(results).toEqual([expect.stringMatching(/^0 of/), expect.stringMatching(/^[1-9]\d* of/)])
})

it('a NestJS application loses work in a planned failover, and none with register', async ({ annotate }) => {
  const args = ['--client', 'register', '--client', 'ioredis', '--only', '@nestjs/bullmq']
  const main = join(ROOT, 'neighbours/main.mjs')
  const { stdout } = await promisify(execFile)(process.execPath, [main, '--fault', 'planned failover', ...args])
  await annotate(stdout)
  expect([...stdout.matchAll(/(\d+) lost/g)].map(([, count]) => Number(count) > 0)).toEqual([false, true])
})
