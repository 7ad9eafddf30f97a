import { mkdirSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { until } from '../../../../e2e/src/base/wait.js'
import { isPromotion, type LocalCluster, type LocalNode, published, startLocal } from '../../../../e2e/src/index.js'
import { blockWith, typed } from '../../../../e2e/test/local/typed.js'
import { diagnosis } from './switchmaster.js'

const PAGE = 'docs/runbook.md'

const block = (part: string): string => blockWith(PAGE, part)

const inOneLine = (text: string): string => text.replaceAll(/\s+/g, ' ').trim()

/** A shell in which the page's blocks are pasted, one after the other, with the names of this cluster's sentinels. */
const shellOn = (redis: LocalCluster, sentinel: LocalNode, cwd: string) => {
  const { REDIS_PASSWORD, REDIS_SENTINEL_PASSWORD } = redis.env
  const env = { REDIS_PASSWORD, REDIS_SENTINEL_PASSWORD }
  const isHere = (code: string): string =>
    code
      .replace('sentinel-0,sentinel-1,sentinel-2', redis.sentinelList)
      .replace('-h sentinel-0 -p 26379', `-h ${sentinel.host} -p ${sentinel.port}`)
  return (...blocks: readonly string[]) => typed(blocks.map(isHere).join('\n'), { env, cwd })
}

it('who follows the page at night finds the cause, and has the service back', async () => {
  const config = { appendonly: 'yes', appendfsync: 'always', 'min-replicas-to-write': '1' }
  const passwords = { password: 'pw', sentinelPassword: 'pw' }
  await using redis = await startLocal({ replicas: 2, sentinels: 3, downAfterMs: 2500, config, ...passwords })
  const cwd = mkdtempSync(join(tmpdir(), 'on-call-'))
  const [left, ...lost] = redis.sentinels as readonly [LocalNode, ...LocalNode[]]
  const { master } = redis
  const shell = shellOn(redis, left, cwd)
  const address = block('export REDIS_SENTINELS').split('\n', 1).join()
  const auth = block('export REDISCLI_AUTH')
  try {
    const since = performance.now()
    for (const node of [...lost, master]) await redis.kill(node)
    for (const { port } of [...lost, master])
      await redis.events.waitFor(
        (event) => published('+sdown')(event) && 'payload' in event && event.payload.includes(`${port}`),
        { since },
      )

    const asked = shell(block('export REDIS_SENTINELS'))
    const sample = block('critical: majority-missing')
      .replaceAll('10.0.0.11', left.host)
      .replaceAll('26379', `${left.port}`)
    expect(inOneLine(asked.stdout)).toContain(inOneLine(sample))
    expect(asked.stdout).toContain('critical: master-down')
    const checked = shell(address, 'switchmaster status --check')
    expect(checked.status).toBe(1)
    expect(checked.stdout).toContain(block('missing  the master'))

    // "Start them. They promote a replica within seconds."
    for (const sentinel of lost) await redis.start(sentinel)
    await redis.events.waitFor(isPromotion, { since })
    await redis.start(master)
    await redis.waitHealthy({ timeoutMs: 60_000 })

    expect(shell(auth, block('SENTINEL FAILOVER'))).toMatchObject({ status: 0, stdout: 'OK\n' })
    await redis.waitHealthy({ timeoutMs: 60_000 })
    expect(shell(address, blockWith('docs/maintenance.md', 'switchover --dry-run'))).toMatchObject({ status: 0 })
    await redis.waitHealthy({ timeoutMs: 60_000 })
    const verified = shell(address, block('status --check &&'))
    expect(verified, verified.stdout).toMatchObject({ status: 0, stderr: '' })
  } finally {
    rmSync(cwd, { recursive: true })
  }
})

/** What doctor is to find, by the row of the page's table that begins with this error. */
const causesOf = (error: string): readonly string[] => {
  const page = readFileSync(new URL(`../../../../../${PAGE}`, import.meta.url), 'utf8')
  const row = page.split('\n').find((line) => line.startsWith(`| \`${error}`)) ?? ''
  return [...row.matchAll(/\[`([\w-]+)`\]\([^)]*command-line\.md#/g)].map(([, code = '']) => code)
}

const BREAKING: Readonly<Record<string, (redis: LocalCluster) => Promise<unknown>>> = {
  NOREPLICAS: (redis) => Promise.all(redis.replicas.map((replica) => redis.kill(replica))),
  MISCONF: async (redis) => {
    // A snapshot cannot take the place of a folder.
    mkdirSync(join(redis.folder, redis.master.name, 'dump.rdb'))
    await redis.command(redis.master, 'CONFIG', 'SET', 'save', '3600 1')
    await redis.command(redis.master, 'BGSAVE')
  },
  OOM: (redis) => redis.command(redis.master, 'CONFIG', 'SET', 'maxmemory', '1mb'),
}

it.each(Object.entries(BREAKING))('doctor finds the cause of %s that the page names', async (error, breakIt) => {
  const config = { appendonly: 'yes', appendfsync: 'always', 'min-replicas-to-write': '1' }
  await using redis = await startLocal({ replicas: 2, sentinels: 3, config })
  await breakIt(redis)
  const refused = () => redis.command(redis.master, 'SET', 'key', 'value').then(() => '', String)
  await until(async () => (await refused()).includes(error) || undefined, { timeoutMs: 10_000, what: error })
  let found: readonly string[] = []
  const isNamed = async () => {
    found = await diagnosis(redis.env)
    return causesOf(error).some((cause) => found.includes(cause)) || undefined
  }
  await until(isNamed, { timeoutMs: 20_000, what: causesOf(error).join(' or '), explain: () => found.join() })
})
