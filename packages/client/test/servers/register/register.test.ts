import { mkdir, readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { type LocalCluster, startLocal } from '../../../../e2e/src/index.js'
import { ROOT } from '../../../../e2e/test/local/installed.js'
import { optionsFor, placeOf } from '../support.js'
import { createProject, IMPORT, type Project, type Ran, REQUIRE, resultOf } from './project.js'

let cluster: LocalCluster
/** Its master has no replica, which a standalone client would refuse. */
let single: LocalCluster
let project: Project
let OPTIONS: string

beforeAll(async () => {
  project = await createProject()
  cluster = await startLocal({ replicas: 1, sentinels: 1 })
  single = await startLocal({ replicas: 0, sentinels: 1 })
  OPTIONS = JSON.stringify(optionsFor(cluster, { durable: undefined }))
})

afterAll(async () => {
  await Promise.all([cluster.close(), single.close()])
  await project.remove()
})

const registered = (code: string, env: Record<string, string> = {}): Promise<Ran> =>
  project.run(['-e', `const options = ${OPTIONS}\n${code}`], { NODE_OPTIONS: REQUIRE, ...env })

describe.each(['ioredis-5', 'ioredis-6', 'ioredis', 'iovalkey'])('a package that uses %s', (name) => {
  it.each(['with', 'without'])('sees the same under register, %s sentinels', async (kind) => {
    const args = ['observe.cjs', name, kind === 'with' ? OPTIONS : JSON.stringify(placeOf(cluster.master))]
    const [before, after] = await Promise.all([project.run(args), project.run(args, { NODE_OPTIONS: REQUIRE })])
    const { seen, replaced } = resultOf(after)
    expect(seen).toEqual(resultOf(before).seen)
    expect(seen).toMatchObject({
      protocol: ['ioredis-5', 'iovalkey'].includes(name) ? 2 : 3,
      error: [true, false, expect.any(String)],
    })
    expect(new Set(Object.values(replaced as object))).toEqual(new Set([kind === 'with']))
    expect(after.stderr.includes('Warning')).toBe(kind === 'without')
  })
})

describe.each(['ioredis-5', 'ioredis'])('in standalone mode, a package that uses %s', (name) => {
  const env = { NODE_OPTIONS: REQUIRE, SWITCHMASTER_STANDALONE: 'true' }

  it('sees the same as without register', async () => {
    const args = ['observe.cjs', name, JSON.stringify(placeOf(single.master))]
    const [before, after] = await Promise.all([project.run(args), project.run(args, env)])
    const { seen, replaced } = resultOf(after)
    // The second value tells that a client without sentinels was left to ioredis.
    expect(seen).toEqual({ ...(resultOf(before).seen as object), plainSubclass: [true, false, 6379] })
    expect(new Set(Object.values(replaced as object))).toEqual(new Set([true]))
    expect(after.stderr).not.toContain('Warning')
  })

  it('gets the variables and durable(), and keeps its Cluster, its address and its sentinels', async () => {
    const code = `
      const Redis = require('${name}'), address = ${JSON.stringify(placeOf(single.master))}
      const write = (redis) => redis.durable({ replicas: 3, timeoutMs: 100 }).set('k', 1).catch(() => 'refused')
      const clients = [new Redis(address), new (require('@switchmaster/client'))(address), new Redis(options)]
      const node = new Redis.Cluster([address], { lazyConnect: true }).connectionPool.findOrCreate(address)
      const { host, durable } = new Redis({ lazyConnect: true }).options
      Promise.all(clients.map(write)).then((replies) => {
        console.log(JSON.stringify({ replies, host, durable, isNodeReplaced: 'topology' in node }))
        process.exit()
      })`
    const ran = await registered(code, {
      ...env,
      SWITCHMASTER_DURABLE: 'true',
      REDIS_URL: `redis://127.0.0.1:${cluster.master.port}`,
    })
    expect(resultOf(ran)).toEqual({
      replies: ['OK', 'OK', 'refused'],
      host: 'localhost',
      durable: true,
      isNodeReplaced: false,
    })
    expect(ran.stderr).toContain('This client has sentinels, so it ignores')
  })
})

it.each([REQUIRE, IMPORT])('%s reaches ES modules, worker threads and child processes', async (NODE_OPTIONS) => {
  const all = [true, true, true, true]
  expect(resultOf(await project.run(['imports.mjs'], { NODE_OPTIONS, OPTIONS }))).toEqual({
    replaced: all,
    worker: all,
    child: all,
    shared: true,
    others: ['function', 'function', 'Connection is closed.'],
  })
})

it.each(['async', 'async-with-source', 'sync', 'sync-with-source'])('works beside %s loader hooks', async (HOOKS) => {
  for (const NODE_OPTIONS of [`${REQUIRE} --import ./loader.mjs`, `--import ./loader.mjs ${IMPORT}`]) {
    const ran = await project.run(['imports-once.mjs'], { NODE_OPTIONS, OPTIONS, HOOKS })
    expect(resultOf(ran)).toEqual({ replaced: [true, true, true], replies: ['PONG', 'PONG', 'PONG'] })
  }
})

it('leaves an old Node.js alone, and warns only where ioredis is loaded', async () => {
  // Only this file is loaded there, and Node.js 12 can parse it.
  const entry = await readFile(join(ROOT, 'packages/client/lib/register/index.js'), 'utf8')
  expect([...entry.matchAll(/require\("(.*?)"\)/g)].map(([, path]) => path)).toEqual(['./install.js'])
  expect(entry.replace(/^\s*(\/\/|\/?\*).*$/gm, '')).not.toMatch(/\?\.|\?\?|[|&]{2}=|#\w|\.at\(/)
  const old =
    "Object.defineProperty(process.versions, 'node', { value: '20.11.0' }); require('@switchmaster/client/register')"
  expect(await project.run(['-e', old], { SWITCHMASTER_UNKNOWN: '1' })).toMatchObject({ status: 0, stderr: '' })
  const { stderr } = await project.run(['-e', `${old}; require('ioredis-5')`])
  expect(stderr).toMatch(/NOT_REPLACED.*26 or later is required/)
})

it.each(['require', 'import'])('%s() names the required Node.js before it loads newer syntax', async (load) => {
  for (const entry of ['@switchmaster/client', '@switchmaster/client/otel']) {
    const code = `
      Object.defineProperty(process.versions, 'node', { value: '12.22.0' })
      const { prototype } = require('node:module'), compile = prototype._compile, sources = []
      prototype._compile = function (...args) { return sources.push(args[0]) && compile.apply(this, args) }
      Promise.resolve().then(() => ${load}('${entry}')).catch(({ message }) => console.log(JSON.stringify({ message, sources })))`
    const { message, sources } = resultOf(await project.run(['-e', code]))
    expect(message).toBe('@switchmaster/client: Node.js 26 or later is required, but this is 12.22.0.')
    expect(String(sources)).toContain('checkNode')
    expect(String(sources)).not.toMatch(/\?\.|\?\?|[|&]{2}=|#\w/)
  }
})

it("keeps its background work out of the first request's async context", async () => {
  const code = `
    const request = new (require('node:async_hooks').AsyncLocalStorage)()
    require('node:diagnostics_channel').subscribe('switchmaster:discovered', () => {
      console.log(JSON.stringify({ context: request.getStore() ?? null }))
      process.exit()
    })
    request.run('first', () => new (require('ioredis'))(options))`
  expect(resultOf(await registered(code))).toEqual({ context: null })
})

it("works if the application has wrapped every method of the client's own ioredis first", async () => {
  const code = `
    const Redis = require('ioredis')
    for (const [name, { value }] of Object.entries(Object.getOwnPropertyDescriptors(Redis.prototype)))
      if (typeof value === 'function') Redis.prototype[name] = function (...args) { return value.apply(this, args) }
    const redis = new Redis(options)
    redis.multi().echo('a').exec().then((replies) => redis.quit().then(() => console.log(JSON.stringify({ replies }))))`
  expect(resultOf(await registered(code))).toEqual({ replies: [[null, 'a']] })
})

it('new Redis() and Cluster stay as they are, even where the environment names sentinels', async () => {
  const code = `
    const Redis = require('ioredis')
    const redis = new Redis({ lazyConnect: true })
    const nodes = new Redis.Cluster([], { lazyConnect: true })
    const isOwn = Object.getPrototypeOf(redis) === Redis.prototype && Object.getPrototypeOf(nodes) === Redis.Cluster.prototype
    const isLoaded = Object.keys(require.cache).some((file) => file.endsWith('client/lib/index.js'))
    console.log(JSON.stringify({ isOwn, isLoaded, host: redis.options.host, port: redis.options.port }))`
  const ran = await registered(code, cluster.env)
  expect(resultOf(ran)).toEqual({ isOwn: true, isLoaded: false, host: 'localhost', port: 6379 })
  expect(ran.stderr).toMatch(/NOT_REPLACED.*has loaded ioredis 6\.2\.\d+, but has made no client/)
})

it('a sentinel URL, or a duplicate that adds or removes sentinels, decides the class', async () => {
  const [sentinel] = cluster.sentinels
  const code = `
    const Redis = require('ioredis-5')
    const master = ${JSON.stringify(placeOf(cluster.master))}
    const byUrl = new Redis('redis+sentinel://${sentinel?.host}:${sentinel?.port}/${cluster.masterName}?resend=none')
    const plain = new Redis(master)
    const clients = [byUrl, plain.duplicate(options), byUrl.duplicate({ ...master, sentinels: null })]
    Promise.all([plain, ...clients].map((client) => client.ping().then(() => client.quit()))).then(() => {
      console.log(JSON.stringify({ replaced: clients.map((client) => 'topology' in client), resend: byUrl.options.resend }))
    })`
  expect(resultOf(await registered(code))).toEqual({ replaced: [true, true, false], resend: 'none' })
})

it('a duplicate gets the defaults and the leniency of a new client', async () => {
  const code = `
    const redis = new (require('ioredis-5'))({ ...options, durable: false, db: 1, lazyConnect: true })
    const duplicate = redis.duplicate({ db: NaN, protocol: undefined, resend: undefined, sentinelPass: 'x' })
    const { db, protocol, resend } = duplicate.options
    duplicate.ping().then(() => duplicate.quit()).then(() => console.log(JSON.stringify({ db, protocol, resend })))`
  expect(resultOf(await registered(code))).toEqual({ db: 0, protocol: 2, resend: 'all' })
})

describe('a write whose reply is lost', () => {
  const cut = async (env: Record<string, string> = {}) =>
    resultOf(await project.run(['cut.cjs'], { NODE_OPTIONS: REQUIRE, OPTIONS, ...env }))

  it('runs once by default', async () => {
    expect(await cut()).toEqual({ outcome: 1, count: 1 })
  })

  it('is sent again with SWITCHMASTER_DURABLE=false, as in ioredis', async () => {
    expect(await cut({ SWITCHMASTER_DURABLE: 'false' })).toEqual({
      outcome: 2,
      count: 2,
      durable: false,
      resend: 'all',
    })
  })

  it('runs once with SWITCHMASTER_RESEND=once', async () => {
    const env = { SWITCHMASTER_RESEND: 'once', SWITCHMASTER_MARKER_PREFIX: '7', SWITCHMASTER_MARKER_TTL_MS: '60000' }
    expect(await cut(env)).toEqual({
      outcome: 1,
      count: 1,
      resend: 'once',
      marker: { prefix: '7', ttlMs: 60_000 },
    })
  })

  it('runs once with SWITCHMASTER_DURABLE_REPLICAS alone', async () => {
    const env = { SWITCHMASTER_DURABLE_REPLICAS: 'all', SWITCHMASTER_DURABLE_TIMEOUT_MS: '9000' }
    expect(await cut(env)).toEqual({ outcome: 1, count: 1, durable: { replicas: 'all', timeoutMs: 9000 } })
  })

  it('is uncertain with SWITCHMASTER_RESEND=safe', async () => {
    const env = { SWITCHMASTER_RESEND: 'safe', SWITCHMASTER_FAILOVER_FENCE_TIMEOUT_MS: '500' }
    expect(await cut(env)).toMatchObject({ outcome: 'UNCERTAIN_WRITE', count: 1, failover: { fenceTimeoutMs: 500 } })
  })
})

it.each(['Redis', '(class extends Redis {})'])('a pop of %s that may have taken nothing waits again', async (Class) => {
  const code = `
    const Redis = require('ioredis-5'), worker = new ${Class}(options), other = new Redis(${JSON.stringify(placeOf(cluster.master))})
    ;(async () => {
      const id = await worker.client('ID'), popped = worker.bzpopmin('jobs', 0)
      for (let i = 0; i < 100000 && !/cmd=bzpopmin/.test(await other.client('LIST', 'ID', id)); i++);
      worker.on('pop-uncertain', () => other.zadd('jobs', 0, 'second'))
      await other.multi().zadd('others', 0, 'a').bzpopmin('others', 0).client('KILL', 'ID', id).exec()
      console.log(JSON.stringify(await popped))
      process.exit()
    })()`
  expect(resultOf(await registered(code, { SWITCHMASTER_RESEND: 'once' }))).toEqual(['jobs', 'second', '0'])
})

describe('what it says', () => {
  const twoClients =
    "for (const n of [1, 2]) { const redis = new (require('ioredis-5'))(options); redis.ping().then(() => redis.quit()) }"

  it('names each copy that it replaced once, and logs the master', async () => {
    const { stderr } = await registered(twoClients, { NODE_OPTIONS: `${REQUIRE} ${IMPORT}` })
    expect(stderr.trimEnd().split('\n')).toEqual([
      expect.stringMatching(/^switchmaster: replaced ioredis 5\.\d+\.\d+ \(.*ioredis\) for clients with sentinels$/),
      `switchmaster: ${cluster.masterName}: the master is ${cluster.master.host}:${cluster.master.port}`,
    ])
  })

  it('is nothing with SWITCHMASTER_LOG=warn while all is well', async () => {
    expect(await registered(twoClients, { SWITCHMASTER_LOG: 'warn' })).toMatchObject({ status: 0, stderr: '' })
  })

  const lazy = 'Object.assign(options, { lazyConnect: true })'
  it.each([
    [
      'a Connector overrides sentinels',
      `new (require('ioredis'))({ ...${lazy}, Connector: class {} })`,
      /its Connector option/,
    ],
    [
      'an option looks misspelt',
      `new (require('ioredis'))({ ...${lazy}, sentinelPass: 'x' })`,
      /'sentinelPass'.*runs without it/,
    ],
    [
      'a patch of the pipelines of ioredis 5 does not apply',
      `const Redis = require('ioredis-5'); Redis.Pipeline.prototype.exec = () => {}; new Redis(${lazy})`,
      /UNUSED_PATCH.*Pipeline.prototype.exec of ioredis 5/,
    ],
  ])('warns where %s', async (_, code, warning) => {
    expect(await registered(code)).toMatchObject({ status: 0, stderr: expect.stringMatching(warning) })
    expect(await registered(code, { SWITCHMASTER_LOG: 'off' })).toMatchObject({ status: 0, stderr: '' })
  })

  it('is nothing in a process that never loads ioredis', async () => {
    expect(await registered('', { SWITCHMASTER_KEY_PREFIX: 'none' })).toMatchObject({ status: 0, stderr: '' })
  })

  it('warns of a main file into which ioredis is bundled', async () => {
    const source = await readFile(
      join(project.folder, 'node_modules/ioredis-5/built/connectors/SentinelConnector/index.js'),
      'utf8',
    )
    await writeFile(join(project.folder, 'bundle.cjs'), `const unused = () => {\n${source}\n}`)
    const { stderr } = await project.run(['bundle.cjs'], { NODE_OPTIONS: REQUIRE })
    expect(stderr).toMatch(/NOT_REPLACED.*inside a bundle/)
  })

  it('names a variable that a client does not apply, also if the client is imported', async () => {
    const env = { SWITCHMASTER_LOG: 'warn', SWITCHMASTER_COMMAND_TIMEOUT: '500', SWITCHMASTER_CACHE_TTL_MS: '9' }
    const made = async (client: string, more: string) =>
      (
        await registered(
          `${lazy}; new (require('${client}').Redis)({ ...options, ${more} }).duplicate({ cache: false })`,
          env,
        )
      ).stderr.match(/does not apply [^.:]+/g)
    expect(await made('ioredis', '')).toBeNull()
    expect(await made('ioredis', 'commandTimeout: 1')).toEqual(['does not apply SWITCHMASTER_COMMAND_TIMEOUT'])
    expect(await made('@switchmaster/client', '')).toEqual([
      'does not apply SWITCHMASTER_CACHE_TTL_MS, SWITCHMASTER_COMMAND_TIMEOUT',
    ])
    expect(await made('@switchmaster/client', "...require('@switchmaster/client').optionsFromEnv()")).toBeNull()
  })

  it('warns of an unsupported major version, and leaves it alone', async () => {
    const copy = join(project.folder, 'node_modules/old')
    await mkdir(join(copy, 'built'), { recursive: true })
    await writeFile(join(copy, 'package.json'), '{ "name": "ioredis", "version": "4.28.5", "main": "built/index.js" }')
    await writeFile(join(copy, 'built/index.js'), 'module.exports = 4')
    const ran = await registered("console.log(require('old'))")
    expect(ran).toMatchObject({ stdout: '4\n', stderr: expect.stringMatching(/ioredis 4\.28\.5 .* is not replaced/) })
  })

  it('warns of a copy that was loaded earlier, and replaces it for later modules', async () => {
    const code = `console.log('topology' in new (require('ioredis-5'))(${lazy}))`
    const ran = await registered(code, { NODE_OPTIONS: `--require ioredis-5 ${REQUIRE}` })
    expect(ran).toMatchObject({ stdout: 'true\n', stderr: expect.stringContaining('was loaded before') })
  })

  it('stops the process before the application runs if a variable is misspelt', async () => {
    const ran = await registered("console.log('ran')", { SWITCHMASTER_RESENT: 'all' })
    expect(ran).toMatchObject({
      status: 1,
      stdout: '',
      stderr: expect.stringContaining('did you mean SWITCHMASTER_RESEND?'),
    })
  })
})
