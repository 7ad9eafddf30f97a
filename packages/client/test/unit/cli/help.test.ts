import { expect, it } from 'vitest'
import { COMMANDS } from '../../../cli/commands.js'
import { readFlags } from '../../../cli/flags.js'

it.each([60, 80, 120])('the help fits into a terminal of %i columns', (columns) => {
  for (const args of [['--help'], ...Object.keys(COMMANDS).map((command) => [command, '--help'])]) {
    const lines = (readFlags(args, columns) as { text: string }).text.split('\n')
    expect(lines.length).toBeGreaterThan(10)
    expect(lines.filter((line) => line.length > columns || line !== line.trimEnd())).toEqual([])
  }
})
