import { execFileSync, spawnSync } from 'node:child_process'
import { describe, expect, it } from 'vitest'
import { COMMANDS } from '../../../cli/commands.js'
import { completion, SHELLS } from '../../../cli/completion.js'

/** What bash offers for a line that ends where the cursor is. */
const offered = (...words: string[]): string[] => {
  const script = `${completion('bash')}
    COMP_WORDS=("$@"); COMP_CWORD=$(($# - 1)); _switchmaster; echo "\${COMPREPLY[@]}"`
  return execFileSync('bash', ['-c', script, 'bash', ...words], { encoding: 'utf8' })
    .trim()
    .split(' ')
}

describe('the completion', () => {
  it('knows every command in every shell', () => {
    for (const shell of SHELLS) for (const name of Object.keys(COMMANDS)) expect(completion(shell)).toContain(name)
  })

  it('offers commands, then the options of the one that was chosen', (context) => {
    if (spawnSync('bash', ['-c', ':']).status !== 0) context.skip('bash is not installed')
    expect(offered('switchmaster', 's')).toEqual(['status', 'switchover'])
    expect(offered('switchmaster', 'switchover', '--d')).toEqual(['--dry-run'])
    expect(offered('switchmaster', 'watch', '--j')).toEqual([''])
    expect(offered('switchmaster', 'completion', 'f')).toEqual(['fish'])
  })
})
