import { execFileSync } from 'node:child_process'
import { globSync, readFileSync } from 'node:fs'
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { type LocalCluster, startLocal } from '../../../../e2e/src/index.js'
import { ROOT } from '../../../../e2e/test/local/installed.js'
import { optionsFor, placeOf } from '../support.js'
import { createProject, type Project, REQUIRE, resultOf } from './project.js'

let cluster: LocalCluster
let project: Project

beforeAll(async () => {
  project = await createProject()
  cluster = await startLocal({ replicas: 1, sentinels: 1 })
})

afterAll(() => Promise.all([cluster?.close(), project?.remove()]))

interface Setup {
  readonly preload?: string
  /** Rolldown's flags, if the program is bundled. */
  readonly bundle?: string
}

/** Runs the body of an async function, and returns its result and the codes of its warnings. */
const run = async (body: string, { preload = '', bundle }: Setup = {}): Promise<unknown> => {
  const program = `
    const options = ${JSON.stringify(optionsFor(cluster))}
    const warnings = []
    process.on('warning', ({ code }) => warnings.push(code))
    const main = async () => { ${body} }
    main().then((result) => process.stdout.write(JSON.stringify({ result, warnings }), () => process.exit()))`
  await writeFile(join(project.folder, 'app.cjs'), program)
  const format = bundle?.includes('-f esm') ? 'mjs' : 'cjs'
  if (bundle) {
    const args = `app.cjs -p node -o bundle.${format} ${bundle}`.split(' ')
    execFileSync(join(ROOT, 'node_modules/.bin/rolldown'), args, { cwd: project.folder, stdio: 'pipe' })
  }
  return resultOf(await project.run([bundle ? `bundle.${format}` : 'app.cjs'], { NODE_OPTIONS: preload }))
}

const CLIENT = "const redis = new (require('@switchmaster/client').Redis)({ ...options, durable: true })"

describe('a library that tells a client from options with instanceof', () => {
  const library = (copy: string): string => `
    const Theirs = require('${copy}')
    Object.assign(Theirs.defaultOptions, ${JSON.stringify(placeOf(cluster.master))})
    const use = (given) => (given instanceof Theirs ? given : new Theirs(given))`

  it.each<[string, string, Setup]>([
    ['ioredis-5', 'redis', {}],
    ['ioredis-6', '{ ...redis }', {}],
    ['iovalkey', 'redis', { preload: REQUIRE }],
    ['ioredis-5', 'redis', { bundle: '-f cjs -m' }],
  ])('causes one warning with %s, %s and %j, and still connects', async (copy, given, setup) => {
    expect(await run(`${CLIENT}; ${library(copy)}; use(${given}); return use(${given}).ping()`, setup)).toEqual({
      result: 'PONG',
      warnings: ['SWITCHMASTER_CLIENT_AS_OPTIONS'],
    })
  })

  it.each<[string, string, Setup]>([
    ['ioredis-5', 'options', { preload: REQUIRE }],
    ['ioredis', 'redis', {}],
  ])('gets our client with %s, %s and %j, as the warning says', async (copy, given, setup) => {
    const body = `${library(copy)}; ${CLIENT}; const used = use(${given}); await used.ping(); return used.topology.masterName`
    expect(await run(body, setup)).toEqual({ result: 'mymaster', warnings: [] })
  })
})

it('inspecting, copying or comparing a client causes no warning', async () => {
  const body = `${CLIENT}
    const util = require('node:util')
    util.inspect(redis, { customInspect: false, showHidden: true, getters: true })
    util.isDeepStrictEqual({ ...redis }, { ...redis.duplicate() })
    for (const name in redis) void redis[name]
    return redis.ping()`
  expect(await run(body)).toEqual({ result: 'PONG', warnings: [] })
})

describe('a bundle for an older target', () => {
  const WRITE = "return redis.multi().del('n').incr('n').exec().then((replies) => redis.topology && replies[1][1])"

  it.each(['es2015 -m', 'es2021'])('writes with %s', async (target) => {
    const bundle = `-f cjs --transform.target ${target}`
    expect(await run(`${CLIENT}; ${WRITE}`, { bundle })).toEqual({ result: 1, warnings: [] })
  })

  it.each(['cjs', 'esm'])('can contain register, as %s', async (format) => {
    const body = `require('@switchmaster/client/register'); const redis = new (require('ioredis-5'))(options); ${WRITE}`
    const bundle = `-f ${format} --transform.target es2015 -m --external ioredis-5`
    expect(await run(body, { bundle })).toMatchObject({ result: 1 })
  })

  it('has no power of a BigInt, which esbuild turns into a Math.pow() that throws', () => {
    const sources = globSync(join(ROOT, 'packages/client/src/**/*.ts'))
    expect(sources.filter((file) => /\dn \*\*|\*\* \d+n/.test(readFileSync(file, 'utf8')))).toEqual([])
  })
})
