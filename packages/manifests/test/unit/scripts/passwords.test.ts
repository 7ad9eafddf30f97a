import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, test } from 'vitest'
import { SHELLS, shell } from './shells.js'

const PRINTABLE = Array.from({ length: 95 }, (_, index) => String.fromCharCode(32 + index))

/** All printable characters, each time in another order, so that each stands beside many others. */
const shuffled = (seed: number): string => {
  const order = PRINTABLE.map(
    (character, index) => [Math.imul(index + 7, seed * 2_654_435_761) >>> 0, character] as const,
  )
  return order
    .toSorted(([one], [other]) => one - other)
    .map(([, character]) => character)
    .join('')
}

const PASSWORDS = [1, 2, 3, 4, 5].map(shuffled).concat(' ends blank ', '\\x41\\n\\', '$(id)`id`$HOME', '-n', '%s%%')

/** What Redis makes of a quoted word in a configuration file: sdssplitargs() in sds.c. */
const unquoted = (word: string): string => {
  expect(word).toMatch(/^"(?:[^"\\]|\\["\\])*"$/)
  return word.slice(1, -1).replace(/\\(.)/g, '$1')
}

let folder: string
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'switchmaster-passwords-'))
  mkdirSync(join(folder, 'run/auth'), { recursive: true })
})
afterEach(() => rmSync(folder, { recursive: true, force: true }))

describe.each(SHELLS.map((command) => [command.join(' '), command] as const))('in %s', (_, command) => {
  test.each(PASSWORDS)('every configuration holds the password %j as it is', (password) => {
    // With a newline at its end, as `echo` and `--from-file` leave it.
    for (const key of ['password', 'sentinel-password']) writeFileSync(join(folder, 'run/auth', key), `${password}\n`)
    const services = Object.fromEntries([0, 1, 2].map((index) => [`REDIS_${index}_SERVICE_HOST`, `10.0.0.1${index}`]))
    writeFileSync(join(folder, 'defaults.conf'), '')
    const env = { POD_NAME: 'redis-0', RUN_DIR: join(folder, 'run'), CONFIG_DIR: folder, ...services }
    const text = shell(
      command,
      ['lib', 'own-settings', 'redis-conf', 'sentinel-state', 'bootstrap'],
      `redis_conf '' 100; sentinel_conf 10.0.0.10:6379 /nonexistent
      SERVER=:; board_port_of() { echo 1; }; start_board; cat "$RUN_DIR/board/board.conf"`,
      { env },
    )
    const words = text.split('\n').flatMap((line) => {
      const [, word] =
        /^(?:requirepass|masterauth|sentinel sentinel-pass|sentinel auth-pass mymaster) (.*)$/.exec(line) ?? []
      return word === undefined ? [] : [unquoted(word)]
    })
    expect(words).toEqual(Array(6).fill(password))
  })
})
