import { mkdirSync, mkdtempDisposableSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { SHELLS, shell } from './shells.js'

const BASE = 'REDIS0010'
const PING = '*1\r\n$4\r\nPING\r\n'

describe.each(SHELLS.map((command) => [command.join(' '), command] as const))('in %s', (_, command) => {
  const run = (text: string, env = {}) => shell(command, ['core', 'core-data'], text, { env }).trim()

  test.each([
    ['is idle', [PING], 1, 'intact'],
    ['has grown since INFO', [PING + PING], 1, 'intact'],
    ['goes on with a timestamp', [`${PING}#TS:1\r\n`], 1, 'intact'],
    ['has several files', [PING, '', PING], 2, 'intact'],
    ['has a short run of zeros', [`${PING}\0\0\0${PING}`], 2, 'gap'],
    ['has a long run of zeros', [PING + '\0'.repeat(4096) + PING], 2, 'gap'],
    ['has zeros in an earlier file', [`\0\0\0${PING}`, PING + PING], 2, 'gap'],
  ])('an AOF that %s', (_, parts, commands, expected) => {
    using data = mkdtempDisposableSync(join(tmpdir(), 'switchmaster-aof-'))
    const folder = join(data.path, 'appendonlydir')
    mkdirSync(folder)
    const manifest = [BASE, ...parts].map((text, index) => {
      writeFileSync(join(folder, `part-${index + 8}`), text)
      return `file part-${index + 8} seq ${index} type ${index === 0 ? 'b' : 'i'}\n`
    })
    writeFileSync(join(folder, 'appendonly.aof.manifest'), manifest.join(''))
    for (const base of [BASE.length, 0]) {
      const text = `if aof_has_gap ${base + commands * PING.length} ${base}; then echo gap; else echo intact; fi`
      expect(run(text, { DATA_DIR: data.path }), `aof_base_size ${base}`).toBe(expected)
    }
  })

  test.each([
    ['enough blocks', '4096 64 1000 50 100', 'room'],
    ['too few blocks', '4096 63 1000 50 100', 'full'],
    ['no inodes left', '4096 900 1000 0 100', 'full'],
    ['no count of inodes', '4096 900 1000 0 0', 'room'],
    ['no size', '4096 0 0 0 0', 'room'],
  ])('a file system with %s', (_, figures, expected) => {
    expect(run(`stat() { echo ${figures}; }; if has_free_space 256; then echo room; else echo full; fi`)).toBe(expected)
  })
})
