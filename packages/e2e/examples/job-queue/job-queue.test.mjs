import { test } from '@switchmaster/e2e/vitest'
import { checkJobsSurvive, faults } from './failover.mjs'

for (const [name, fault] of Object.entries(faults)) {
  test(`every job is done once through ${name}`, { timeout: 90_000 }, ({ redis }) => checkJobsSurvive(redis, fault))
}
