import { startLocal } from '@switchmaster/e2e'
import { checkJobsSurvive, faults } from './failover.mjs'

for (const [name, fault] of Object.entries(faults)) {
  test(`every job is done once through ${name}`, async () => {
    const cluster = await startLocal()
    await checkJobsSurvive(cluster, fault).finally(() => cluster.close())
  }, 90_000)
}
