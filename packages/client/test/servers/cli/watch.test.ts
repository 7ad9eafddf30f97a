import { platform } from 'node:process'
import { expect, it } from 'vitest'
import { startLocal } from '../../../../e2e/src/index.js'
import { MAIN } from './switchmaster.js'
import { Terminal } from './terminal.js'

it('watch fits its terminal, follows its size, and leaves it as it was', async ({ skip }) => {
  if (platform !== 'linux') skip("other systems' script(1) takes other arguments")
  await using redis = await startLocal({ replicas: 2, sentinels: 3 })
  await using terminal = new Terminal({ ...redis.env, NO_COLOR: '1' }, { columns: 100, rows: 30 })
  terminal.type('tty; stty -g\n')
  await terminal.shows(/\/dev\/\S+\n[\da-f:]{20,}/)
  const [tty = ''] = /\/dev\/\S+/.exec(terminal.sent) ?? []
  const settings = (): string | undefined => terminal.sent.match(/^[\da-f]+:[\da-f:]{20,}/gm)?.at(-1)
  const before = settings()

  terminal.resize(tty, { columns: 40, rows: 20 })
  terminal.type(`'${process.execPath}' '${MAIN}' watch\n`)
  const masterIs = ({ host, port }: typeof redis.master) => new RegExp(`^master +${host}:${port} +up`, 'm')
  await terminal.shows(masterIs(redis.master))
  expect(terminal.isTaken).toBe(true)
  await terminal.shows(/^round trip [\d.]+ ms [▁-█]/m)

  await redis.failover()
  await terminal.shows(masterIs(await redis.findMaster()))
  await terminal.shows(/^\d\d:\d\d:\d\d {2}\S+ was selected …$/m)
  terminal.resize(tty, { columns: 100, rows: 30 })
  await terminal.shows(/^\d\d:\d\d:\d\d {2}\S+ was selected for promotion$/m)

  terminal.type('\x03')
  terminal.type('echo ended with $?; stty -g\n')
  await terminal.shows(/ended with 0\n[\da-f:]{20,}/)
  expect(terminal.isTaken).toBe(false)
  expect(terminal.lines).toContain(before)
  expect(settings()).toBe(before)
  expect(terminal.sent.lastIndexOf('\x1b[?25h')).toBeGreaterThan(terminal.sent.lastIndexOf('\x1b[?25l'))
  // The events would be paler than the rest.
  expect(terminal.sent).not.toContain('\x1b[2m')
})
