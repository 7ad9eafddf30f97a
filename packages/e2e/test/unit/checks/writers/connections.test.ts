import { expect, test } from 'vitest'
import { connectionsLeft } from '../../../../src/checks/writers/connections.js'
import { evidence } from '../../evidence.js'

test('a client that leaves a connection behind with each one it loses is caught', () => {
  const run = evidence([], [])
  expect(connectionsLeft({ ...run, connections: { before: 9, after: 8 } }, 3)).toMatchObject({ passed: true })
  const leak = connectionsLeft({ ...run, connections: { before: 9, after: 19 } }, 3)
  expect(leak).toMatchObject({ passed: false, found: '10' })
})
