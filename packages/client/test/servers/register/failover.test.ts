import { expect, it, onTestFinished } from 'vitest'
import { isPromotion, startLocal } from '../../../../e2e/src/index.js'
import { going } from '../../../../e2e/test/local/going.js'
import { optionsFor } from '../support.js'
import { createProject, REQUIRE } from './project.js'

it('subclasses, commands and transformers of ioredis 5 lose nothing in a planned failover', async () => {
  const project = await createProject()
  onTestFinished(project.remove)
  await using cluster = await startLocal({ replicas: 1, sentinels: 3 })
  const env = { NODE_OPTIONS: REQUIRE, OPTIONS: JSON.stringify(optionsFor(cluster)) }
  const program = going(['failover.cjs'], { cwd: project.folder, env, timeout: 60_000 })
  await program.prints('writing')

  await cluster.failover()
  await cluster.events.waitFor(isPromotion)
  await cluster.waitHealthy({ timeoutMs: 30_000, hurry: true })
  program.types('\n')

  await program.prints('}\n')
  expect(program.printed()).toContain('lost {"subclass":0,"command":0,"transformed":0,"transaction":0}')
})
