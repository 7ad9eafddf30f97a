import { execFile } from 'node:child_process'
import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises'
import { createRequire } from 'node:module'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import { expect, it } from 'vitest'

const run = promisify(execFile)
const here = fileURLToPath(new URL('.', import.meta.url))
const client = createRequire(import.meta.url).resolve('@switchmaster/client')

it('a plain ioredis that was made from the same options is told of, once; our own connections are not', async () => {
  const program = `
    const { Redis } = require('@switchmaster/client')
    const IORedis = require('ioredis')
    process.on('warning', ({ code, message }) => console.log(code, message.includes('sentinel 127.0.0.1:1 ')))
    const main = async () => {
      const options = { sentinels: [{ host: '127.0.0.1', port: 1 }], name: 'mymaster', sentinelRetryStrategy: () => null }
      for (const Class of [Redis, IORedis, IORedis]) {
        const redis = new Class(options)
        redis.on('error', () => {})
        await new Promise((resolve) => redis.once('end', resolve))
      }
    }
    void main()`
  const { stdout } = await run(process.execPath, ['--no-warnings', '-e', program], { cwd: here, timeout: 10_000 })
  expect(stdout).toBe('SWITCHMASTER_PLAIN_IOREDIS true\n')
})

it('a program with another copy of ioredis is told why instanceof does not hold', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'switchmaster-copy-'))
  try {
    const copy = join(folder, 'node_modules/ioredis')
    await mkdir(copy, { recursive: true })
    await writeFile(join(copy, 'package.json'), JSON.stringify({ name: 'ioredis', version: '5.9.1', main: 'index.js' }))
    await writeFile(join(copy, 'index.js'), 'module.exports = class Redis {}')
    const program = `
      const IORedis = require('ioredis')
      const Redis = require(${JSON.stringify(client)})
      for (let n = 0; n < 2; n++) new Redis({ sentinels: [{ host: 's1' }], lazyConnect: true }).disconnect()`
    await writeFile(join(folder, 'main.js'), program)
    const { stderr } = await run(process.execPath, [join(folder, 'main.js')], { timeout: 10_000 })
    expect(stderr.match(/SWITCHMASTER_TWO_IOREDIS.*/g)).toEqual([
      expect.stringContaining('this application loads ioredis 5.9.1 in addition to the ioredis 6.2.'),
    ])
  } finally {
    await rm(folder, { recursive: true, force: true })
  }
})
