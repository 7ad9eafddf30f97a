import { execFileSync } from 'node:child_process'
import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { dirname, join, resolve } from 'node:path'
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest'
import { type LocalCluster, startLocal } from '../../../../e2e/src/index.js'
import { ROOT } from '../../../../e2e/test/local/installed.js'
import { optionsFor, placeOf } from '../support.js'
import { createProject, type Project, REQUIRE } from './project.js'

let cluster: LocalCluster
let project: Project

const write = async (file: string, code: string): Promise<void> => {
  await mkdir(dirname(resolve(project.folder, file)), { recursive: true })
  await writeFile(resolve(project.folder, file), code)
}

const bundle = (source: string, format: string, output: string): void =>
  void execFileSync(
    join(ROOT, 'node_modules/.bin/rolldown'),
    [source, '-p', 'node', '-m', '-f', format, '-o', output],
    { cwd: project.folder, stdio: 'ignore' },
  )

beforeAll(async () => {
  project = await createProject()
  cluster = await startLocal({ replicas: 0, sentinels: 1 })
  const useIoredis = `const redis = new (require('ioredis-5'))(${JSON.stringify(optionsFor(cluster))}); redis.ping().then(() => redis.quit())`
  await write('route.cjs', useIoredis)
  const socket = JSON.stringify(placeOf(cluster.master))
  await write(
    'node-redis.cjs',
    `require('redis').createClient({ socket: ${socket} }).connect().then((client) => client.close())`,
  )
  bundle('route.cjs', 'cjs', 'chunk.cjs')
  bundle('route.cjs', 'esm', 'chunk.mjs')
  bundle('node-redis.cjs', 'cjs', 'other-chunk.cjs')
})

afterAll(async () => {
  await cluster.close()
  await project.remove()
})

/** The warnings of a program that ends by itself. */
const warningsOf = async (file: string, code: string, env: Record<string, string> = {}): Promise<string[]> => {
  await write(file, code)
  const { status, stderr } = await project.run([file], {
    NODE_OPTIONS: REQUIRE,
    SWITCHMASTER_COMMAND_TIMEOUT: '9000',
    ...env,
  })
  expect(status, stderr).toBe(0)
  return stderr.match(/SWITCHMASTER_NOT_REPLACED.*/g) ?? []
}

const BUNDLED = /inside a bundle \(.*chunk\.[cm]js\).*serverExternalPackages.*SWITCHMASTER_COMMAND_TIMEOUT/

const IN_HANDLER = `require('./route.cjs')
const { createClient } = require('redis')
const server = require('node:http').createServer((_, response) => {
  createClient({ url: process.env.MASTER_URL }).connect().then((client) => client.close()).then(() => response.end())
})
server.listen(0, '127.0.0.1', () => fetch('http://127.0.0.1:' + server.address().port).then(() => server.close()))`

it.each([
  ['ioredis in a CommonJS chunk', "require('./chunk.cjs')", BUNDLED],
  ['ioredis in an ES module chunk', "import('./chunk.mjs')", BUNDLED],
  ['ioredis in the chunk of a worker', "new (require('node:worker_threads').Worker)('./chunk.cjs')", BUNDLED],
  ['a chunk beside a replaced client', "require('./route.cjs'); require('./chunk.cjs')", BUNDLED],
  ['node-redis beside a replaced client', "require('./route.cjs'); require('./node-redis.cjs')", /node-redis/],
  ['node-redis in a chunk', "require('./other-chunk.cjs')", /node-redis \(.*other-chunk/],
  ['node-redis in the handler of an HTTP request', IN_HANDLER, /node-redis/],
  ['node-redis that has not connected', "require('redis')", /node-redis/],
])('warns once of %s', async (_, code, warning) => {
  const MASTER_URL = `redis://${cluster.master.host}:${cluster.master.port}`
  expect(await warningsOf('main.cjs', code, { MASTER_URL })).toEqual([expect.stringMatching(warning)])
})

it("warns of a chunk that a framework's own server loads, unless the log is off", async () => {
  const server = ['node_modules/framework/server.js', "require('../../chunk.cjs')"] as const
  expect(await warningsOf(...server)).toEqual([expect.stringMatching(BUNDLED)])
  expect(await warningsOf(...server, { SWITCHMASTER_LOG: 'off' })).toEqual([])
})

const LONG_RUNNING = { NODE_OPTIONS: `--require ./impatient.cjs ${REQUIRE}` }
const WAIT = 'setTimeout(() => {}, 20)'

it('warns in a long-running application that has options and no ioredis, but not in a launcher', async () => {
  const elsewhere = await mkdtemp(join(tmpdir(), 'without-ioredis-'))
  onTestFinished(() => rm(elsewhere, { recursive: true }))
  const warnings = await warningsOf(join(elsewhere, 'main.cjs'), WAIT, LONG_RUNNING)
  expect(warnings).toEqual([expect.stringMatching(/has not loaded ioredis/)])
  const launch =
    "const child = require('node:child_process').spawn('/bin/cat'); setTimeout(() => child.stdin.end(), 20)"
  expect(await warningsOf(join(elsewhere, 'launcher.cjs'), launch, LONG_RUNNING)).toEqual([])
})

it.each([
  ['an application that loads its routes late', 'main.cjs', "setTimeout(() => require('./route.cjs'), 20)"],
  ['a build tool that loads ioredis', 'node_modules/tool/cli.js', `require('ioredis-5'); ${WAIT}`],
  [
    'an application whose first client comes late',
    'main.cjs',
    "require('ioredis-5'); setTimeout(() => require('./route.cjs'), 20)",
  ],
  [
    'an application with an idle worker',
    'main.cjs',
    `require('./route.cjs'); new (require('node:worker_threads').Worker)('${WAIT}', { eval: true })`,
  ],
  [
    "an application that quotes ioredis' error",
    'main.cjs',
    "require('./route.cjs'); const { host, port } = JSON.parse(process.env.MASTER); require('node:net').connect(port, host).end('All sentinels are unreachable').resume()",
  ],
])('is silent in %s', async (_, file, code) => {
  expect(await warningsOf(file, code, { ...LONG_RUNNING, MASTER: JSON.stringify(placeOf(cluster.master)) })).toEqual([])
})
