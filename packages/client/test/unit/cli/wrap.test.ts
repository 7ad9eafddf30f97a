import { describe, expect, it } from 'vitest'
import { COMMANDS, type CommandName } from '../../../cli/commands.js'
import { help } from '../../../cli/help.js'

const commands: ReadonlyArray<CommandName | undefined> = [undefined, ...(Object.keys(COMMANDS) as CommandName[])]

describe('the help', () => {
  it.each([40, 60, 80, 120])('fits into a terminal of %i columns', (columns) => {
    for (const command of commands) {
      const lines = help(command, columns).split('\n')
      expect(lines.filter((line) => line.length > columns)).toEqual([])
      expect(lines.filter((line) => line !== line.trimEnd())).toEqual([])
    }
  })
})
