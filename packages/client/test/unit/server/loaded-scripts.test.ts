import { expect, it } from 'vitest'
import { LoadedScripts } from '../../../src/server/loaded-scripts.js'

it('each script is loaded again once, until SCRIPT FLUSH', () => {
  const scripts = new LoadedScripts()
  for (const args of [
    ['LOAD', 'return 1'],
    ['load', Buffer.from('return 2')],
    ['LOAD', 'return 1'],
    ['EXISTS', 'x'],
  ]) {
    scripts.called(args)
  }
  expect(scripts.commands).toEqual([
    ['SCRIPT', 'LOAD', 'return 1'],
    ['SCRIPT', 'LOAD', 'return 2'],
  ])
  scripts.called(['FLUSH', 'ASYNC'])
  expect(scripts.commands).toEqual([])
})

it('the latest scripts that EVAL has run are loaded too, and push out none of SCRIPT LOAD', () => {
  const scripts = new LoadedScripts()
  scripts.called(['LOAD', 'kept'])
  for (let i = 0; i < 150; i++) scripts.evaluated(`return ${i}`)
  const sources = scripts.commands.map(([, , source]) => source)
  expect(sources).toEqual(['kept', ...Array.from({ length: 100 }, (_, i) => `return ${i + 50}`)])
  scripts.called(['flush'])
  expect(scripts.commands).toEqual([])
})
