import { spawnSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, describe, expect, test } from 'vitest'
import { SCRIPTS, SHELLS, shell } from './shells.js'

const folder = mkdtempSync(join(tmpdir(), 'portable-'))
const conf = join(folder, 'redis.conf')
afterAll(() => rmSync(folder, { recursive: true }))

test.each([
  [{ REDIS_SENTINELS: '' }, 'set REDIS_SENTINELS'],
  [{ REDIS_SENTINELS: '127.0.0.1:port' }, "contains '127.0.0.1:port'"],
  [{ REDIS_SENTINELS: '127.0.0.1,127.0.0.1:26379' }, 'twice'],
  [{}, "SWITCHMASTER_ADDRESS is ''"],
  [{ SWITCHMASTER_CLI: '/missing' }, 'found no redis-cli'],
])('the supervisor refuses %j', (variables, message) => {
  writeFileSync(conf, '')
  const env = {
    PATH: process.env.PATH,
    SWITCHMASTER_SERVER: 'false',
    SWITCHMASTER_CLI: 'false',
    REDIS_SENTINELS: '[::1]',
    ...variables,
  }
  expect(spawnSync('sh', [`${SCRIPTS}supervise.sh`, conf], { env, encoding: 'utf8' })).toMatchObject({
    status: 2,
    stdout: expect.stringContaining(message),
  })
})

describe.each(SHELLS.map((command) => [command.join(' '), command] as const))('in %s', (_, command) => {
  test.each([
    [String.raw`"a \"b\" \\n \xc3\xa4"`, String.raw`a "b" \n ä`],
    [String.raw`'it\'s'`, "it's"],
    [String.raw`a "b" \n $(c) #d`, String.raw`a "b" \n $(c) #d`],
  ])('the hook reads the password %s', (text, password) => {
    writeFileSync(conf, `sentinel auth-pass ours old\n  SENTINEL auth-pass ours ${text}\r\nsentinel auth-pass other x`)
    const script = `MASTER_NAME=ours; load_conf "${conf}"; conf_value auth-pass; printf %s "$REPLY"`
    expect(shell(command, ['core', 'host'], script)).toBe(password)
  })

  test('includes are read as the server reads them: in order, with wildcards, and from the latest dir', () => {
    const included = join(folder, "it's $(a) folder")
    mkdirSync(included, { recursive: true })
    writeFileSync(join(included, '2.conf'), 'appendonly yes\ninclude 2.conf\n')
    writeFileSync(join(included, '1.conf'), 'appendonly no\ninclude missing\n')
    writeFileSync(conf, `dir "${included}"\ninclude *.conf\ninclude none/*\nport 1\n`)
    expect(shell(command, ['core'], `load_conf "${conf}"; printf %s "$conf_lines"`).split('\n').slice(2)).toEqual([
      'appendonly no',
      `unreadable ${included}/missing`,
      'appendonly yes',
      `unreadable ${included}/2.conf`,
      'port 1',
    ])
  })
})
