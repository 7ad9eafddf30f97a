import { expect, onTestFinished, test, vi } from 'vitest'
import type { ClientFaultContext } from '../../src/faults/context.js'
import { injectFault } from '../../src/faults/inject.js'
import { sentinelAt } from '../../src/faults/targets.js'
import { startLocal } from '../../src/index.js'

const settings = { sentinels: 1, downAfterMs: 1234, failoverTimeoutMs: 5678 }
const fault = { kind: 'forget-master', sentinel: 'sentinel-0', forMs: 0 } as const

const setUp = async () => {
  const cluster = await startLocal({ replicas: 0, ...settings })
  onTestFinished(() => cluster.close())
  const context = { cluster, settings, over: new AbortController().signal } as unknown as ClientFaultContext
  return { cluster, sentinel: sentinelAt(cluster, fault.sentinel), inject: () => injectFault(context, fault) }
}

test.for([
  ['after', 'REMOVE'],
  ['before', 'MONITOR'],
  ['after', 'MONITOR'],
  ['before', 'SET'],
])('forget-master restores a sentinel that dies just %s %s', async ([when, subcommand]) => {
  const { cluster, sentinel, inject } = await setUp()
  const command = cluster.command.bind(cluster)
  let restart: Promise<unknown> | undefined
  // A real signal cannot be timed to fall between a command and its reply.
  vi.spyOn(cluster, 'command').mockImplementation(async (node, name, ...args) => {
    if (restart || args[0] !== subcommand) return command(node, name, ...args)
    if (when === 'after') await command(node, name, ...args)
    await cluster.kill(sentinel)
    restart = cluster.start(sentinel)
    throw new Error('Connection is closed.')
  })

  expect(await inject()).toMatchObject({ on: ['sentinel-0'] })
  await restart
  const fields = await command(sentinel, 'SENTINEL', 'MASTER', cluster.masterName)
  expect(fields).toEqual(expect.arrayContaining([String(cluster.master.port), '1234', '5678']))
})

test('forget-master has no effect on a sentinel that is already stopped', async () => {
  const { cluster, sentinel, inject } = await setUp()
  await cluster.kill(sentinel)
  expect(await inject()).toMatchObject({ on: [], detail: expect.stringContaining('ECONNREFUSED') })
})
