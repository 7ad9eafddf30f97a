import { createHash } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { expect, it } from 'vitest'

const require = createRequire(import.meta.url)
const pathOf = (module: string) => require.resolve(`${process.env.IOREDIS ?? 'ioredis'}/built/${module}.js`)

/** A module that is replaced almost entirely is read as a whole, which includes its private functions. */
const moduleText = (module: string) => readFileSync(pathOf(module), 'utf8')

/** What the client runs in place of ioredis' code, by its file in `src/ioredis`. */
const REPLACED = {
  'Redis.sendCommand() by adapter.ts': require(pathOf('Redis')).default.prototype.sendCommand,
  'DataHandler.js by adapter.ts': moduleText('DataHandler'),
  'Command.js by command.ts, encoder.ts and timeouts.ts': moduleText('Command'),
  'convertBufferToString() by decoder.ts': require(pathOf('utils/index')).convertBufferToString,
  'resp/decoder.js by decoder.ts': moduleText('resp/decoder'),
  'utils/Commander.js by methods.ts': moduleText('utils/Commander'),
  'Script.js by methods.ts': moduleText('Script'),
  'Pipeline.js by pipeline.ts': moduleText('Pipeline'),
  'transaction.js by pipeline.ts': moduleText('transaction'),
}

// A fix in this code does not reach our users. If a digest changes, read `npm diff --diff=ioredis@OLD --diff=ioredis@NEW`,
// port the change to the named file, and then run this test with --update.
it('ioredis has not changed the code that the command path replaces', () => {
  expect(Object.values(REPLACED)).not.toContain(undefined)
  const digest = (code: unknown) => createHash('sha256').update(String(code)).digest('hex').slice(0, 12)
  expect(Object.entries(REPLACED).map(([name, code]) => `${name}: ${digest(code)}`)).toMatchInlineSnapshot(`
    [
      "Redis.sendCommand() by adapter.ts: 8786e293024c",
      "DataHandler.js by adapter.ts: 72ebd52482ca",
      "Command.js by command.ts, encoder.ts and timeouts.ts: 6b19e8f0de53",
      "convertBufferToString() by decoder.ts: 2d804daab8ac",
      "resp/decoder.js by decoder.ts: c8582614dba3",
      "utils/Commander.js by methods.ts: a199626d5482",
      "Script.js by methods.ts: b481e5b0c85e",
      "Pipeline.js by pipeline.ts: 0677b767fc40",
      "transaction.js by pipeline.ts: c3791f6ac39a",
    ]
  `)
})
