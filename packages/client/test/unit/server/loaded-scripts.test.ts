import { createHash } from 'node:crypto'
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

const shaOf = (source: string): string => createHash('sha1').update(source).digest('hex')

it('keeps 1,000 scripts of SCRIPT LOAD, and forgets the one that has been unused for longest', () => {
  const scripts = new LoadedScripts()
  scripts.called(['LOAD', 'in use'])
  for (let i = 0; i < 5000; i++) {
    scripts.called(['LOAD', `return ${i}`])
    if (i % 500 === 0) scripts.used(shaOf('in use').toUpperCase())
  }
  expect(scripts.commands).toHaveLength(1000)
  const found = ['in use', 'return 4000', 'return 4001'].map((source) => scripts.sourceOf(shaOf(source)))
  expect(found).toEqual(['in use', undefined, 'return 4001'])
})

it('keeps 8 MiB of scripts, and a larger one displaces nothing', () => {
  const scripts = new LoadedScripts()
  for (const letter of 'abcdefghij') scripts.called(['LOAD', letter.repeat(2 ** 20)])
  scripts.called(['LOAD', 'z'.repeat(2 ** 23 + 1)])
  expect(scripts.commands.map(([, , source]) => source?.[0]).join('')).toBe('cdefghij')
})
