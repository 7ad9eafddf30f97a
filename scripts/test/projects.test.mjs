import { globSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterEach, expect, it, vi } from 'vitest'
import { root } from '../setup/paths.mjs'
import { namesTests } from '../vitest/arguments.mjs'
import { durations } from '../vitest/durations.mjs'
import { register } from '../vitest/files.mjs'

const find = (patterns) => globSync(patterns, { cwd: root })

/** The projects as they are at night, when nothing is left out. */
async function allProjects() {
  vi.stubEnv('ROUNDS', 'all').stubEnv('SWITCHMASTER_KIND', 'on')
  const { default: config } = await import('../../vitest.config.ts')
  return config.test.projects.map(({ test }) => test)
}
afterEach(() => vi.unstubAllEnvs())

it('every test file belongs to exactly one project', async () => {
  const inProjects = (await allProjects())
    // Its other files run a second time there.
    .map((project) => (project.name === 'published' ? { ...project, include: register } : project))
    .flatMap(({ include, exclude = [] }) => {
      const leftOut = new Set(find(exclude))
      return find(include).filter((file) => !leftOut.has(file))
    })
  const onDisk = find(['{packages/*,scripts}/test/**/*.test.{ts,mjs}'])
    // `npm run test:servers` has its own configuration, and the fixtures are run by other tests.
    .filter((file) => !/\/(test\/servers\/versions|fixtures)\//.test(file))
  expect(inProjects.sort()).toEqual(onDisk.sort())
})

it('CI runs every project once', async () => {
  const read = (file) => readFileSync(join(root, file), 'utf8')
  const stages = /^stages=\((.*)\)$/m.exec(read('.ci/run'))[1].split(' ')
  const ofNpmTest = [.../^ {2}test: .*/m.exec(read('scripts/main.mjs'))[0].matchAll(/--project (\w+)/g)].map(
    ([, name]) => name,
  )
  const run = [...ofNpmTest, ...stages.filter((stage) => !['lint', 'test', 'servers'].includes(stage))]
  expect(stages).toEqual(expect.arrayContaining(['lint', 'test', 'servers']))
  expect(run.sort()).toEqual((await allProjects()).map(({ name }) => name).sort())
})

it.each([
  [[], false],
  [['-t', 'part of a name'], false],
  [['--outputFile=out/report.json'], false],
  [['--project', 'local'], true],
  [['--project=slow'], true],
  [['packages/e2e/test/local/explore'], true],
  [['pool.test.ts'], true],
])('npm test -- %j selects among all tests: %s', (args, expected) => {
  expect(namesTests(args)).toBe(expected)
})

it('the durations of files are listed slowest first', () => {
  const files = [1500, 20, 61_000].map((ms) => ({ project: 'local', file: `${ms}.test.ts`, ms }))
  expect(durations(files)).toEqual(['took   61.0 s  local  61000.test.ts', 'took    1.5 s  local  1500.test.ts'])
})
