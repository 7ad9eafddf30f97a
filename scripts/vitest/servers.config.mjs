import { delimiter } from 'node:path'
import { defineConfig } from 'vitest/config'
import { root } from '../setup/paths.mjs'
import { operatorTasks, versions, versionsAtNight } from './files.mjs'

const isNight = process.env.ROUNDS === 'all'

/** The servers that `npm run test:servers` has set up. */
const servers = JSON.parse(process.env.SWITCHMASTER_SERVERS ?? '[]')

const projectOn = ({ name, bin, folder }, options) => ({
  test: {
    name,
    root,
    env: { REDIS_SERVER_BIN: bin, PATH: [folder, process.env.PATH].join(delimiter) },
    pool: 'forks',
    retry: 0,
    testTimeout: 120_000,
    hookTimeout: 60_000,
    ...options,
  },
})

const projects = servers.flatMap((server, index) => {
  if (!isNight) return [projectOn(server, { include: versions, exclude: versionsAtNight })]
  // The operator's tasks run many clusters at once and compare outages, so nothing runs beside them.
  const tasks = { name: `tasks-${server.name}`, include: operatorTasks, sequence: { groupOrder: index + 1 } }
  return [projectOn(server, { include: versions }), projectOn(server, tasks)]
})

export default defineConfig({
  root,
  // These tests mostly wait for Sentinel's timers and assert no durations, so two files can run at once.
  test: { allowOnly: false, maxWorkers: 2, projects, reporters: ['./scripts/vitest/reporter.mjs'] },
})
