import { delimiter } from 'node:path'
import { defineConfig } from 'vitest/config'
import { root } from '../setup/paths.mjs'
import { versions, versionsAtNight } from './files.mjs'

/** One project for each server that `npm run test:servers` has set up. */
const projects = JSON.parse(process.env.SWITCHMASTER_SERVERS ?? '[]').map(({ name, bin, folder }) => ({
  test: {
    name,
    root,
    include: versions,
    exclude: process.env.ROUNDS === 'all' ? [] : versionsAtNight,
    env: { REDIS_SERVER_BIN: bin, PATH: [folder, process.env.PATH].join(delimiter) },
    pool: 'forks',
    retry: 0,
    testTimeout: 120_000,
    hookTimeout: 60_000,
  },
}))

export default defineConfig({
  root,
  // These tests mostly wait for Sentinel's timers and assert no durations, so two files can run at once.
  test: { allowOnly: false, maxWorkers: 2, projects, reporters: ['./scripts/vitest/reporter.mjs'] },
})
