import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { NEEDED, nodeTooOld } from '../../../src/cli/node-version.js'

test('the command needs the Node.js that the package declares', () => {
  const { engines } = JSON.parse(readFileSync(new URL('../../../package.json', import.meta.url), 'utf8'))
  expect(engines.node).toBe(`>=${NEEDED}`)
  for (const version of ['8.17.0', '24.21.0', '25.9.0']) expect(nodeTooOld(version)).toContain(version)
  for (const version of ['26.0.0', '26.15.1', '100.0.0']) expect(nodeTooOld(version)).toBeUndefined()
})
