import { existsSync, globSync, mkdirSync, mkdtempSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { formatAddress, Servers } from '../../../../client/test/servers/cli/servers.js'
import { startLocal, startWriters } from '../../../src/index.js'
import { going } from '../going.js'
import { CLONE, install, installLinesOf, pack, ROOT } from '../installed.js'
import { blockWith, typed } from '../typed.js'

const EXAMPLE_PAGE = 'packages/e2e/examples/job-queue/README.md'
const TESTING_PAGE = 'docs/testing.md'
const TIMEOUT_MS = 400_000

/** This is the application that the manual's failover test imports. */
const SHOP = `export const startShop = async ({ env }) => {
  Object.assign(process.env, env)
  const { redis } = await import('./redis.mjs')
  redis.on('error', () => {})
  return { order: (id) => redis.rpush('orders', id), close: () => redis.disconnect() }
}
`

const base = mkdtempSync(join(tmpdir(), 'example-'))

const run = (code: string, cwd: string, env: NodeJS.ProcessEnv = {}, expectedStatus = 0): string => {
  const { status, stdout, stderr } = typed(`set -e\n${code}`, { cwd, env: { ...process.env, NO_COLOR: '1', ...env } })
  expect(status, stdout + stderr).toBe(expectedStatus)
  return stdout + stderr
}

/** Copies a project without `node_modules` to another depth, where a relative path out of the project would break. */
const checkOut = (project: string, command: string): string => {
  const cwd = join(mkdtempSync(join(base, 'checkout-')), 'of/project')
  mkdirSync(cwd, { recursive: true })
  run(`tar -C ${project} --exclude node_modules -cf - . | tar -xf -\n${command}`, cwd)
  return cwd
}

beforeAll(() => void pack(), TIMEOUT_MS)
afterAll(() => rmSync(base, { recursive: true }))

describe('the example service, installed from the tarballs', { timeout: TIMEOUT_MS }, () => {
  const laptop = join(base, 'job-queue')
  beforeAll(() => install(installLinesOf(EXAMPLE_PAGE), base), TIMEOUT_MS)

  const expectJobsDone = async (cwd: string, env: NodeJS.ProcessEnv, fault?: () => Promise<unknown>): Promise<void> => {
    const service = going(['service.mjs'], { cwd, env: { ...env, PORT: '0' } })
    let exitCode: number | undefined
    try {
      await service.prints('\n')
      const url = service.printed().trim()
      const write = async (id: string) =>
        void expect(await (await fetch(`${url}/jobs/${id}`, { method: 'POST' })).json()).toEqual({ accepted: id })
      const writers = startWriters({ write, count: 4 })
      onTestFinished(async () => void (await writers.stop()))
      await writers.acknowledge(50)
      await fault?.()
      await writers.acknowledge(50)
      const { ops } = await writers.stop({ drainMs: 20_000 })
      expect(ops.filter(({ outcome }) => outcome !== 'ok')).toEqual([])
      const done = async () => ((await (await fetch(`${url}/done`)).json()) as string[]).sort()
      await expect.poll(done, { timeout: 30_000 }).toEqual(ops.map(({ id }) => id).sort())
    } finally {
      exitCode = await service.end()
    }
    expect(exitCode).toBe(0)
  }

  it('runs on one Redis, but only with SWITCHMASTER_STANDALONE', async () => {
    await using servers = new Servers()
    const server = await servers.start({ name: 'redis', kind: 'redis', host: 0, login: {}, config: '' })
    const env = { REDIS_URL: `redis://${formatAddress(server)}`, PORT: '0' }
    expect(typed('timeout 60 node service.mjs', { cwd: laptop, env }).stderr).toContain('SWITCHMASTER_STANDALONE')
    await expectJobsDone(laptop, { ...env, SWITCHMASTER_STANDALONE: 'true' })
  })

  it("passes its workflow's npm steps in another checkout, and leaves the shell's cluster alone", async () => {
    await using other = await startLocal({ sentinels: 1, downAfterMs: 60_000 })
    const shell = {
      REDIS_SENTINELS: other.sentinelList,
      REDIS_URL: `redis://${formatAddress(other.master)}`,
      SWITCHMASTER_STANDALONE: 'true',
    }
    const steps = readFileSync(join(laptop, '.github/workflows/test.yml'), 'utf8').match(/(?<=run: )npm .*/g) ?? []
    expect(run(steps.join('\n'), checkOut(laptop, ''), shell)).toContain('2 passed')
    expect(await other.command(other.master, 'DBSIZE')).toBe(0)
  })

  it('runs on the shipped conf files through the loss of a host, without development dependencies', async () => {
    const cwd = checkOut(laptop, 'npm ci --omit=dev')
    expect(existsSync(join(cwd, 'node_modules/@switchmaster/e2e'))).toBe(false)
    const passwords = { REDIS_PASSWORD: 'data secret', REDIS_SENTINEL_PASSWORD: 'sentinel secret' }
    await using servers = new Servers()
    for (const kind of ['redis', 'sentinel'] as const) {
      for (const host of [0, 1, 2]) {
        const name = `${kind}-${host}`
        const [master] = servers.all
        const env = { ...passwords, MASTER: master && `${master.host} ${master.port}` }
        run(`sh ${ROOT}/server/configure.sh ${kind} ${name}.conf`, servers.folder, env)
        const config = readFileSync(join(servers.folder, `${name}.conf`), 'utf8')
        const password = kind === 'redis' ? passwords.REDIS_PASSWORD : passwords.REDIS_SENTINEL_PASSWORD
        await servers.start({ name, kind, host, login: { password }, config })
      }
    }
    await servers.formed()
    const loseHost = () => Promise.all(['redis-0', 'sentinel-0'].map((name) => servers.named(name).end('SIGKILL')))
    await expectJobsDone(cwd, { ...passwords, REDIS_SENTINELS: servers.sentinels.map(formatAddress).join() }, loseHost)
  })

  it('fails its crash test without durable, and both tests with plain ioredis', () => {
    const cwd = checkOut(laptop, 'npm ci')
    const file = join(cwd, 'redis.mjs')
    const losses = () => run('npm test -- --reporter=tap-flat', cwd, {}, 1).match(/\d+ accepted jobs were lost/g)
    writeFileSync(file, readFileSync(file, 'utf8').replace('durable: true,', ''))
    expect(losses()).toHaveLength(1)
    writeFileSync(file, blockWith(EXAMPLE_PAGE, "from 'ioredis'"))
    expect(losses()).toHaveLength(2)
  })

  it("passes the manual's unit test and failover test, which plain ioredis fails", () => {
    const cwd = checkOut(laptop, `npm ci\n${installLinesOf(TESTING_PAGE)}`)
    expect(globSync('node_modules/**/ioredis/package.json', { cwd })).toHaveLength(1)
    writeFileSync(join(cwd, 'shop.js'), SHOP)
    writeFileSync(join(cwd, 'shop.test.js'), blockWith(TESTING_PAGE, 'startShop'))
    writeFileSync(join(cwd, 'unit.test.js'), blockWith(TESTING_PAGE, 'vi.mock'))
    expect(run('npm test -- shop.test unit.test', cwd)).toContain('2 passed')
    writeFileSync(join(cwd, 'redis.mjs'), blockWith(EXAMPLE_PAGE, "from 'ioredis'"))
    expect(run('npm test -- shop.test', cwd, {}, 1)).toMatch(/lost orders: .*ArrayContaining/)
  })

  it('is part of the packed harness, with its workflow', () => {
    const packed = join(laptop, 'node_modules/@switchmaster/e2e/examples/job-queue')
    run(`diff -r -x README.md ${packed} ${ROOT}/packages/e2e/examples/job-queue`, base)
  })
})

it("the READMEs' install lines survive a deployment and an upgrade within one version", { timeout: TIMEOUT_MS }, () => {
  const [clone, project] = [join(base, 'clone'), join(base, 'project')]
  run(`mkdir clone project && cp -R ${ROOT}/tarballs clone`, base)
  const lines = ['README.md', 'packages/e2e/README.md'].map(installLinesOf).join('\n').replaceAll(CLONE, clone)
  run(`npm init --yes\n${lines}`, project)
  expect(readFileSync(join(project, 'package-lock.json'), 'utf8')).not.toContain('node_modules/@kubernetes')
  const colleague = checkOut(project, 'npm ci')

  run(
    'for file in tarballs/*; do tar -xzf $file; touch package/new; tar -czf $file package; rm -r package; done',
    clone,
  )
  run(lines, project)
  renameSync(clone, `${clone}-gone`)
  run(`cp -R ${project}/vendor ${project}/package*.json . && npm install`, colleague)
  const production = checkOut(project, 'npm ci --omit=dev')
  const upgradedIn = (cwd: string) => globSync('*/new', { cwd: join(cwd, 'node_modules/@switchmaster') }).sort()
  for (const cwd of [project, colleague]) expect(upgradedIn(cwd)).toEqual(['client/new', 'e2e/new'])
  expect(upgradedIn(production)).toEqual(['client/new'])
  run(`node -e "require('@switchmaster/client')"`, production)
})
