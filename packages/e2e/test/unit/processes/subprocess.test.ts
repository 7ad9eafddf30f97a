import { expect, it } from 'vitest'
import { RpcProcess } from '../../../src/processes/rpc.js'
import { Subprocess } from '../../../src/processes/subprocess.js'

type Api = { echo(value: string, delayMs: number): string; fail(): void; crash(): void }
const CHILD = new URL('./rpc-child.mjs', import.meta.url)

it('exchanges lines with a process, and keeps the end of its other output', async () => {
  const lines: string[] = []
  using child = new Subprocess(['/bin/sh', '-c', 'cat; printf abcdef >&2; exit 2'], {
    onLine: (line) => lines.push(line),
    outputLimit: 3,
  })
  child.writeLine({ n: 1 })
  child.closeInput()
  expect(await child.waitOrKill(5_000)).toEqual({ code: 2, signal: null, timedOut: false })
  expect([lines, child.output]).toEqual([['{"n":1}'], 'def'])
})

it('kills a detached process that does not exit in time, with the processes that it started', async () => {
  using child = new Subprocess(['/bin/sh', '-c', 'sleep 100 & wait'], { detached: true })
  expect(await child.waitOrKill(100)).toEqual({ code: null, signal: 'SIGKILL', timedOut: true })
})

it('reports a program that cannot be started', async () => {
  using child = new Subprocess(['/no/such/program'], { detached: true })
  expect(await child.exited).toMatchObject({ error: { code: 'ENOENT' } })
})

it('gives each of several calls its own result or error', async () => {
  using child = new RpcProcess<Api>(CHILD)
  expect(await Promise.all([child.call('echo', 'slow', 30), child.call('echo', 'fast', 0)])).toEqual(['slow', 'fast'])
  await expect(child.call('fail')).rejects.toThrow('planted')
})

it('rejects pending and later calls with the output of a process that has exited', async () => {
  using child = new RpcProcess<Api>(CHILD)
  await expect(child.call('crash')).rejects.toThrow(/exited during crash\(\).*last words/s)
  await expect(child.call('echo', '', 0)).rejects.toMatchObject({ code: 'CLIENT_FAILED' })
})
