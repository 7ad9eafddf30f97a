import { test } from 'node:test'
import { startLocal } from '@switchmaster/e2e'
import { checkJobsSurvive, faults } from './failover.mjs'

for (const [name, fault] of Object.entries(faults)) {
  test(`every job is done once through ${name}`, async (t) => {
    const cluster = await startLocal()
    t.after(() => cluster.close())
    await checkJobsSurvive(cluster, fault)
  })
}
