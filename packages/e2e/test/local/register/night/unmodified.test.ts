import { execFile } from 'node:child_process'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { expect, it } from 'vitest'
import { ROOT } from '../../installed.js'

it('BullMQ 5 and NestJS lose jobs in a planned failover, and none once NODE_OPTIONS loads register', async () => {
  const args = ['--client', 'register', '--client', 'ioredis', '--only', 'bullmq-5', '--only', '@nestjs/bullmq']
  const main = join(ROOT, 'neighbours/main.mjs')
  const { stdout } = await promisify(execFile)(process.execPath, [main, '--fault', 'planned failover', ...args])
  const lost = [...stdout.matchAll(/(\d+) lost/g)].map(([, count]) => Number(count) > 0)
  expect(lost).toEqual([false, true, false, true])
})
