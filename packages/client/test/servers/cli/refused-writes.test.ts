import { afterAll, beforeAll, expect, it } from 'vitest'
import { type LocalCluster, startLocal } from '../../../../e2e/src/index.js'
import { switchmaster } from './switchmaster.js'

let redis: LocalCluster
beforeAll(async () => {
  redis = await startLocal({ replicas: 1, sentinels: 1, downAfterMs: 30_000 })
})
afterAll(() => redis?.close())

const send = (command: string) => redis.command(redis.master, ...(command.split(' ') as [string]))

it.each([
  ['OOM', 'CONFIG SET maxmemory 1', 'CONFIG SET maxmemory 0'],
  ['NOREPLICAS', 'CONFIG SET min-replicas-to-write 2', 'CONFIG SET min-replicas-to-write 0'],
  ['no reply', 'CLIENT PAUSE 20000 WRITE', 'CLIENT UNPAUSE'],
])('status --check fails while a write gets %s', async (reason, fault, repair) => {
  await send(fault)
  const outcome = await switchmaster(redis.env, 'status', '--check').finally(() => send(repair))
  expect(outcome).toMatchObject({ exitCode: 1, stdout: expect.stringContaining(`refuses writes: ${reason}`) })
})

it('status --check says so if its user may not try a write', async () => {
  for (const node of redis.nodes)
    await redis.command(node, 'ACL', 'SETUSER', 'looker', 'on', '>secret', '+role', '+info')
  const env = { ...redis.env, REDIS_USERNAME: 'looker', REDIS_PASSWORD: 'secret' }
  expect(await switchmaster(env, 'status', '--check')).toMatchObject({
    exitCode: 0,
    stderr: expect.stringContaining('test write'),
  })
})

it("doctor takes the application's durable from the variables, and reports a misspelt one", async () => {
  const env = { ...redis.env, SWITCHMASTER_DURABLE_REPLICAS: '2', SWITCHMASTER_DURABEL: 'true' }
  const { stdout, stderr } = await switchmaster(env, 'doctor', '--timeout', '9s')
  expect(stdout).toContain('Durable writes need 2 replicas, and the master has only 1.')
  expect(stderr).toContain('did you mean SWITCHMASTER_DURABLE?')
})

it('status --check fails with two masters', async () => {
  await using split = await startLocal({ sentinels: 1, quorum: 1 })
  await split.command(split.replicas[0], 'REPLICAOF', 'NO', 'ONE')
  expect(await switchmaster(split.env, 'status', '--check')).toMatchObject({
    exitCode: 1,
    stdout: expect.stringMatching(/^missing +a single master/m),
  })
})
