import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { type LocalCluster, type LocalNode, startLocal } from '../../../../e2e/src/index.js'
import { type Going, going } from '../../../../e2e/test/local/going.js'
import { MAIN, switchmaster } from './switchmaster.js'

const HEALTHY = { appendonly: 'yes', appendfsync: 'always', 'min-replicas-to-write': '1' }

const started = (env: Readonly<Record<string, string>>, ...args: string[]): Going => going([MAIN, ...args], { env })

describe('switchmaster, in the hands of an operator', () => {
  let redis: LocalCluster
  const at = ({ host, port }: LocalNode): string => `${host}:${port}`
  beforeAll(async () => {
    redis = await startLocal({ replicas: 3, sentinels: 3, config: HEALTHY })
  })
  afterAll(() => redis?.close())

  it('exec runs a program on the master, and ends as it does', async () => {
    const address = await switchmaster(redis.env, 'exec', '--', '/bin/sh', '-c', 'echo {host} {port} {address}; exit 7')
    const { host, port } = redis.master
    expect(address).toMatchObject({ exitCode: 7, stdout: `${host} ${port} ${at(redis.master)}\n` })
    const missing = await switchmaster(redis.env, 'exec', '--', 'no-such-program')
    expect(missing).toMatchObject({
      exitCode: 127,
      stderr: expect.stringContaining("cannot start 'no-such-program'"),
    })
  })

  it('switchover says why not, whether it could, and what it does, while events and watch tell of it', async () => {
    const before = redis.master
    const refused = await switchmaster(redis.env, 'switchover', '--to', '127.0.0.1:1')
    expect(refused).toMatchObject({ exitCode: 1, stderr: expect.stringContaining('(SWITCHOVER_REFUSED)') })
    const rehearsal = await switchmaster(redis.env, 'switchover', '--dry-run')
    expect(rehearsal).toMatchObject({ exitCode: 0, stderr: expect.stringContaining('can be replaced by') })
    expect(at(await redis.findMaster())).toBe(at(before))

    const events = started(redis.env, 'events', '--json')
    const watch = started(redis.env, 'watch')
    await Promise.all([events.prints('"discovered"'), watch.prints(`master ${at(before)} up`)])
    const [to] = redis.replicas as readonly [LocalNode]
    const done = await switchmaster(redis.env, 'switchover', '--to', at(to))
    expect(done).toMatchObject({ exitCode: 0, stdout: expect.stringContaining(`${at(to)} is master after`) })
    await Promise.all([events.prints('"switched"'), watch.prints(`master ${at(to)} up`)])
    expect(await events.end()).toBe(0)
    const names = events
      .printed()
      .trim()
      .split('\n')
      .map((line) => JSON.parse(line).event)
    expect(names).toEqual(expect.arrayContaining(['discovered', 'candidate-selected', 'switched']))
    expect(await watch.end()).toBe(0)
    await redis.findMaster()
  })

  it('doctor and status wait for no frozen server', async () => {
    const frozen = [redis.replicas[0], redis.sentinels[2]].filter((node) => node !== undefined)
    for (const node of frozen) await redis.pause(node)
    try {
      for (const command of ['doctor', 'status']) {
        const { stdout, tookMs } = await switchmaster(redis.env, command)
        for (const node of frozen) expect(stdout).toContain(at(node))
        console.log(`figure: ${command}, two of seven nodes frozen: ${Math.round(tookMs)} ms`)
      }
    } finally {
      for (const node of frozen) await redis.resume(node)
    }
    console.log(`figure: status: ${Math.round((await switchmaster(redis.env, 'status')).tookMs)} ms`)
  })
})
