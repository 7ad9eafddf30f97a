import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { hookRules } from '../../../cli/doctor/permissions.js'

it.each(['nodes', 'sentinels'] as const)("the manual lists the hook's permissions on the %s", (servers) => {
  const page = readFileSync(new URL('../../../../../docs/server-scripts.md', import.meta.url), 'utf8')
  expect(page).toContain(`\`${hookRules(servers).join(' ')}\``)
})
