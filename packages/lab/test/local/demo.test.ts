import { type ChildProcess, execFile, spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtemp, readdir, readFile, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import { afterEach, beforeEach, expect, it } from 'vitest'

const MAIN = fileURLToPath(new URL('../../dist/demo/main.js', import.meta.url))

let folder: string
let started: ChildProcess | undefined
beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), 'demo-'))
})
afterEach(async () => {
  // Of no effect on one that has ended; its servers go with it.
  started?.kill('SIGKILL')
  await rm(folder, { recursive: true, force: true, maxRetries: 10 })
})

const startDemo = (...args: string[]): { child: ChildProcess; output: () => string } => {
  const { FORCE_COLOR: _, ...env } = process.env
  // Its servers and their files are told from everybody else's by the folder they are in.
  const child = spawn(process.execPath, [MAIN, ...args], { env: { ...env, NO_COLOR: '1', TMPDIR: folder } })
  started = child
  let output = ''
  for (const stream of [child.stdout, child.stderr]) {
    stream?.setEncoding('utf8').on('data', (text: string) => {
      output += text
    })
  }
  return { child, output: () => output }
}

/** The command lines of all processes. Small images of Linux have no `ps`, and macOS has no `/proc`. */
const processes = async (): Promise<readonly string[]> => {
  if (process.platform !== 'linux') return (await promisify(execFile)('ps', ['-eo', 'args'])).stdout.split('\n')
  const ids = (await readdir('/proc')).filter((name) => /^\d+$/.test(name))
  // One that has ended meanwhile is not left.
  return Promise.all(ids.map((id) => readFile(`/proc/${id}/cmdline`, 'utf8').catch(() => '')))
}

const whatIsLeft = async (): Promise<readonly string[]> => [
  ...(await processes()).filter((line) => line.includes(folder)),
  ...(await readdir(folder)),
]

/** The rows of the table at the end: fault, client, and the figures. */
const rowsOf = (output: string): readonly (readonly string[])[] => {
  const lines = output.split('\n')
  const rule = lines.findIndex((line) => line.startsWith('-----'))
  return lines.slice(rule + 1, rule + 9).map((line) => line.trim().split(/ {2,}/))
}

it('the demo shows two clients through four faults, ends with a table and their totals, and leaves nothing', async () => {
  const { child, output } = startDemo('--quick')
  const [code] = await once(child, 'close')
  expect(code, output()).toBe(0)
  const figures = [expect.stringMatching(/^(\d.* m?s|over \d\.\d\d s)$/), ...Array(4).fill(expect.any(String))]
  const ours = ['switchmaster', expect.stringMatching(/^\d.* m?s$/), '0', '0', '0', expect.stringMatching(/^0/)]
  expect(rowsOf(output())).toEqual(
    ['planned', 'kill -9', 'frozen master', 'partition'].flatMap((fault) => [
      [fault, ...ours],
      ['ioredis', ...figures],
    ]),
  )
  expect(output()).toMatch(/Network partition.*the network is restored.*switched/s)
  expect(output().replace(/\s+/g, ' ')).toMatch(
    /the recommended servers.* Switchmaster lost 0 writes, repeated 0 and rejected 0\. ioredis lost [^.]*\. $/,
  )
  expect(output()).not.toContain('\x1b')
  expect(output()).not.toContain('SWITCHMASTER_PLAIN_IOREDIS')
  expect(await whatIsLeft()).toEqual([])
})

it('Ctrl-C ends the demo in the midst of a fault and leaves nothing', async () => {
  const { child, output } = startDemo()
  while (!output().includes('SENTINEL FAILOVER')) await once(child.stdout ?? child, 'data')
  child.kill('SIGINT')
  const [code] = await once(child, 'close')
  expect(code, output()).toBe(130)
  expect(await whatIsLeft()).toEqual([])
})

it('an option that does not exist is answered with those that do', async () => {
  const { child, output } = startDemo('--slow')
  const [code] = await once(child, 'close')
  expect(code).toBe(2)
  expect(output()).toContain('--quick')
})
