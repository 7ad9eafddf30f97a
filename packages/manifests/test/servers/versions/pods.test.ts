import { execFileSync } from 'node:child_process'
import { expect, test } from 'vitest'
import { settled } from '../../../../client/test/servers/versions/advice.js'
import { ScriptedCluster } from '../scripted-cluster.js'

const PASSWORD = 'pod-secret'

test('the pod scripts start a cluster that doctor finds healthy, hand over in preStop and replace a killed master', async () => {
  await using cluster = await ScriptedCluster.prepare(
    { 'down-after-ms': '2500', 'failover-timeout-ms': '10000' },
    PASSWORD,
  )
  for (const pod of cluster.pods) pod.start()
  const first = await cluster.healthy(60_000)
  const version = (await first.info('valkey_version')) ?? (await first.info('redis_version'))
  expect(execFileSync(process.env.REDIS_SERVER_BIN ?? '', ['--version'], { encoding: 'utf8' })).toContain(
    `v=${version} `,
  )
  await settled({ ...cluster.env, REDIS_PASSWORD: PASSWORD, REDIS_SENTINEL_PASSWORD: PASSWORD }, [])
  await first.ask('SET', 'key', 'kept')

  expect(await first.run('prestop.sh')).toEqual({ code: 0, output: expect.stringContaining('switched over to') })
  await first.kill()
  first.start()
  const second = await cluster.healthy(60_000)
  expect(second).not.toBe(first)

  await cluster.someSecondsOld()
  await second.kill()
  second.start()
  expect(await cluster.healthy(60_000)).not.toBe(second)
  for (const node of cluster.nodes) expect(await node.askAfterFailover('GET', 'key'), node.name).toBe('kept')
}, 180_000)
