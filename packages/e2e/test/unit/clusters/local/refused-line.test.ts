import { expect, test } from 'vitest'
import { refusedLine } from '../../../../src/clusters/local/server-process.js'

const OUTPUT = `
*** FATAL CONFIG FILE ERROR (Redis 6.0.16) ***
Reading the configuration file, at line 14
>>> 'key-load-delay 500'
Bad directive or wrong number of arguments
`

test('a server that is too old for an option says so in a sentence', () => {
  expect(refusedLine(OUTPUT)).toBe(
    "Redis 6.0.16 rejects 'key-load-delay 500': Bad directive or wrong number of arguments. Check that this version supports the directive",
  )
  expect(refusedLine('Could not create server TCP listening socket: Address already in use')).toBeUndefined()
})
