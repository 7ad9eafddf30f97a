import { availableParallelism } from 'node:os'
import { join } from 'node:path'
import { defineConfig, type TestProjectInlineConfiguration } from 'vitest/config'
import * as files from './scripts/vitest/files.mjs'
import { client } from './scripts/vitest/published.mjs'

const isNight = process.env.ROUNDS === 'all'
const localLeftOut = isNight ? [] : files.localAtNight

/** Tests without servers. They use every core; vitest's default would leave one of two idle. */
const withoutServers = {
  maxWorkers: availableParallelism(),
  // The default of 5 s is too close to what a property test takes while every core is busy.
  testTimeout: 20_000,
  alias: [
    // The command line has to use the same modules as the tests that import both.
    { find: '#library', replacement: join(import.meta.dirname, 'packages/client/src') },
    // `npm run ioredis` tries other versions of it.
    ...(process.env.IOREDIS ? [{ find: /^ioredis(?=$|\/)/, replacement: process.env.IOREDIS }] : []),
  ],
}

/** Tests on real processes. Each such project has a group of its own, so that no other project runs beside it. */
const onProcesses = (groupOrder: number) =>
  ({ pool: 'forks', retry: 0, sequence: { groupOrder }, testTimeout: 120_000, hookTimeout: 60_000 }) as const

/** Timing matters in most of them, so their files run one at a time. */
const alone = (groupOrder: number) => ({ ...onProcesses(groupOrder), fileParallelism: false })

const projects: NonNullable<TestProjectInlineConfiguration['test']>[] = [
  // Sharing workers between files more than halves the time.
  { name: 'unit', include: files.unit, exclude: files.slow, isolate: isNight, ...withoutServers },
  {
    name: 'slow',
    include: [...files.slow, ...(process.platform === 'linux' ? files.simulated : [])],
    exclude: isNight ? [] : [...files.slowAtNight, ...files.localAtNight],
    sequence: { groupOrder: 1 },
    ...withoutServers,
  },
  { name: 'failover', include: files.failover, exclude: localLeftOut, ...alone(2) },
  { name: 'waiting', include: files.waiting, exclude: localLeftOut, maxWorkers: 3, ...onProcesses(3) },
  { name: 'paired', include: files.paired, exclude: localLeftOut, maxWorkers: 2, ...onProcesses(4) },
  {
    name: 'local',
    include: files.local,
    exclude: [
      ...files.failover,
      ...files.waiting,
      ...files.paired,
      ...files.simulated,
      ...files.register,
      ...files.versions,
      ...localLeftOut,
    ],
    ...alone(5),
  },
  {
    name: 'published',
    include: [...(isNight ? files.publishedAtNight : files.published), ...files.register],
    exclude: localLeftOut,
    alias: [{ find: /^@switchmaster\/client$/, replacement: client }],
    globalSetup: ['scripts/vitest/published.mjs'],
    ...alone(6),
  },
  {
    name: 'kind',
    include: files.kind,
    exclude: isNight ? [] : files.kindAtNight,
    globalSetup: ['packages/e2e/test/kind/global-setup.ts'],
    setupFiles: ['packages/e2e/test/kind/cluster.ts'],
    ...alone(7),
    testTimeout: 300_000,
    hookTimeout: 300_000,
  },
]

export default defineConfig({
  test: {
    allowOnly: false,
    coverage: {
      provider: 'custom',
      customProviderModule: './scripts/coverage/module.mjs',
      include: ['packages/*/{src,cli}/**/*.ts'],
      reporter: ['html'],
      reportOnFailure: true,
    },
    // Where `npm run test:all` finds no kind, it leaves those tests out and says so.
    projects: projects
      .filter(({ name }) => name !== 'kind' || process.env.SWITCHMASTER_KIND !== 'off')
      .map((test) => ({ test })),
    reporters: ['./scripts/vitest/reporter.mjs'],
  },
})
