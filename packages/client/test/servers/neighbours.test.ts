import { execFile } from 'node:child_process'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import { expect, it } from 'vitest'

const MAIN = fileURLToPath(new URL('../../../../neighbours/main.mjs', import.meta.url))
const NEIGHBOURS = ['bullmq', '@socket.io/redis-adapter', 'connect-redis', '@fastify/redis', '@nestjs/bullmq']

// `npm run neighbours` does the same with all of them, and with ioredis beside the client.
it.each(['planned failover', 'kill -9'])(
  'BullMQ, socket.io, sessions, Fastify and NestJS go on after a %s',
  async (fault) => {
    const only = NEIGHBOURS.flatMap((name) => ['--only', name])
    const args = [MAIN, '--ours', '--together', '5', '--fault', fault, ...only]
    const { stdout } = await promisify(execFile)(process.execPath, args)
    expect(stdout.match(/\d lost/g)).toHaveLength(NEIGHBOURS.length)
  },
)

it('unmodified BullMQ 5 and NestJS applications lose nothing in a planned failover under register', async () => {
  const only = ['bullmq-5', '@nestjs/bullmq'].flatMap((name) => ['--only', name])
  const args = [MAIN, '--client', 'register', '--fault', 'planned failover', ...only]
  const { stdout } = await promisify(execFile)(process.execPath, args)
  // A job can be added twice, because register resends every command whose outcome is unknown.
  expect(stdout.match(/\| 0 lost, \d+ twice, 0 rejected of/g)).toHaveLength(2)
})
