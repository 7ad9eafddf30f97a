import { cpSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, test } from 'vitest'
import { ALLOWED_LINES, REFUSED_LINES } from '../refused-lines.js'
import { BASE, SHELLS, shell } from './shells.js'

let folder: string
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'switchmaster-own-settings-'))
  mkdirSync(join(folder, 'run'))
  cpSync(`${BASE}defaults.conf`, join(folder, 'defaults.conf'))
})
afterEach(() => rmSync(folder, { recursive: true, force: true }))

describe.each(SHELLS.map((command) => [command.join(' '), command] as const))('in %s', (_, command) => {
  const run = (text: string, ...lines: readonly string[]): string => {
    writeFileSync(join(folder, 'redis.conf'), lines.join('\n'))
    const env = { CONFIG_DIR: folder, RUN_DIR: join(folder, 'run'), REFUSAL_SECONDS: '0' }
    return shell(command, ['lib', 'own-settings'], text, { env })
  }
  const settings = (...lines: readonly string[]): string[] => run('settings', ...lines).split('\n')
  const objections = (...lines: readonly string[]): string => run('(check_own_settings) || echo refused', ...lines)

  test('two lines of one’s own are added, and switch off nothing', () => {
    const found = settings('maxmemory 100mb', 'save 900 1')
    expect(found).toEqual(expect.arrayContaining(['appendonly yes', 'min-replicas-to-write 1', 'maxmemory 100mb']))
    expect(found.filter((line) => line.startsWith('save'))).toEqual(['save 900 1'])
  })

  test.for([
    ['logfile /missing/redis.log', 'the server cannot write to its logfile /missing/redis.log\n'],
    ['logfile /missing/redis.log\nlogfile ""', ''],
    ['LOGFILE  "run/a b.log" \r', ''],
    ['logfile /dev/null', ''],
  ] as const)('%j is judged although the trial server logs elsewhere', ([lines, expected]) => {
    const text = `DATA_DIR=$CONFIG_DIR; try_settings() { :; }; why_unusable`
    expect(run(text, lines)).toBe(expected)
  })

  test('a setting that stands several times is replaced as a whole', () => {
    expect(settings('appendonly yes')).toContain('save 3600 1')
    expect(settings('AppendOnly "no"').filter((line) => /^save/.test(line))).toEqual([])
    expect(settings('Save 900 1', 'save 60 10000').filter((line) => /^save/i.test(line))).toEqual([
      'Save 900 1',
      'save 60 10000',
    ])
  })

  test.each([
    'replicaof 10.0.0.1 6379',
    'rename-command "CONFIG" ""',
    "replica-read-only 'no'",
    'user default on nopass',
    'bind 127.0.0.1 -::1',
    'include /somewhere',
    ...REFUSED_LINES,
  ])('%j is refused', (line) => {
    expect(objections(line)).toMatch(/ERROR: redis.conf sets [-\w]+, which is refused: .+\nrefused\n$/)
  })

  test('similar lines are accepted without a warning, and reach the server unchanged', () => {
    expect(objections(...ALLOWED_LINES)).toBe('')
    expect(settings(...ALLOWED_LINES)).toEqual(expect.arrayContaining([...ALLOWED_LINES]))
  })

  test('a quoted name or a tab does not hide a setting from the other scripts', () => {
    const found = settings('"maxmemory"\t1gb', "'save' 900 1")
    expect(found.filter((line) => /^(maxmemory|save) /.test(line))).toEqual(['maxmemory 1gb', 'save 900 1'])
  })

  test('aliases get the same warnings', () => {
    expect(objections('min-slaves-to-write 0', 'primaryauth x')).toMatch(/is heeded: .*\n.*is ignored: /)
  })

  test('what only costs something is said, and what the pods set themselves', () => {
    const said = objections('appendonly no', 'port 6379', '# user default', 'rename-command FLUSHALL ""', 'user bob on')
    expect(said.trim().split('\n')).toEqual([
      expect.stringContaining('WARNING: redis.conf sets appendonly, which is heeded: a pod that is killed'),
      expect.stringContaining('WARNING: redis.conf sets port, which is ignored: '),
    ])
  })

  test('the defaults cannot be missing', () => {
    rmSync(join(folder, 'defaults.conf'))
    expect(objections()).toContain('set "behavior: merge"')
  })
})
