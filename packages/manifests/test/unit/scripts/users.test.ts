import { spawnSync } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, describe, expect, test } from 'vitest'
import { SCRIPTS, SHELLS, shell } from './shells.js'

const folder = mkdtempSync(join(tmpdir(), 'switchmaster-users-'))
afterAll(() => rmSync(folder, { recursive: true }))

describe.each(SHELLS.map((command) => [command.join(' '), command] as const))('in %s', (_, command) => {
  const run = (servers: string, declarations: string) => {
    const file = join(folder, 'users')
    writeFileSync(file, declarations)
    return spawnSync(command[0], [...command.slice(1), `${SCRIPTS}users.sh`, servers, file], { encoding: 'utf8' })
  }
  const rulesOf = (name: string, servers: string, declarations = '') =>
    new RegExp(`^${name} \\w+ (.*)`, 'm').exec(run(servers, declarations).stdout)?.[1]

  test("a declared user has an application's commands, and only its own keys and markers", () => {
    const rules = rulesOf('billing', 'redis-7', '# a comment\n\nredis billing ~billing:*\nredis billing +keys')
    expect(rules?.match(/~\S+/g)).toEqual(['~switchmaster:once:billing/*', '~billing:*'])
    expect(rules).toMatch(/^-@all .* -georadius -georadiusbymember .* \+keys$/)
    expect(rulesOf('billing', 'sentinel', 'redis billing')).toBeUndefined()
    expect(rulesOf('billing', 'sentinel', 'sentinel billing')).toBe(rulesOf('listener', 'sentinel'))
  })

  test('a line for a shipped user adds to its rules', () => {
    expect(rulesOf('program', 'redis-6', 'redis program &news.*')).toBe(`${rulesOf('program', 'redis-6')} &news.*`)
  })

  test.each(['&[^_]*', '&billing:*', '&__keyspace@0__:*', 'CHANNELS'])('%s is accepted', (rule) => {
    expect(run('redis-7', `redis billing ${rule}`)).toMatchObject({ status: 0, stderr: '' })
  })

  test.each([
    ...['&*', 'allchannels', 'ALLCHANNELS', '&*:*', '&__*', '&[^a]*', '(+publish &*)', '(&* +publish)'].map((rule) => [
      `redis billing ${rule}`,
      '__sentinel__:hello',
    ]),
    ...['nopass', 'NOPASS', '>secret', '#abc', '# a comment'].map((rule) => [`redis billing ${rule}`, 'password']),
    ['redis billing "&*"', 'quotes'],
    ["redis billing '&*'", 'quotes'],
    ['redis program ~shop:*', 'resetkeys'],
    ['user billing', 'Write redis or sentinel'],
    ['redis', 'lowercase'],
    ['redis Billing', 'lowercase'],
    ['redis a:*', 'lowercase'],
    ['sentinel default', 'administrators'],
  ])('"%s" is refused', (line, reason) => {
    expect(run('redis-7', line)).toMatchObject({ status: 2, stdout: '', stderr: expect.stringContaining(reason) })
  })

  test("an application's connection to a sentinel shows no board, and starts no node", () => {
    const clients = ['default', 'listener'].flatMap((user, index) => [
      `id=1 name=switchmaster-waiting,10.0.0.${index}:1,data,1,master,2,abc,3,mymaster user=${user} redir=-1`,
      `id=2 name=switchmaster-recover,10.0.0.${index}:1 user=${user} redir=-1`,
    ])
    const text = 'MASTER_NAME=mymaster; redis_names() { :; }; ask_sentinel() { cat; }; named_connections sentinel-0'
    expect(shell(command, ['core-copies'], text, { input: clients.join('\n') })).toBe(
      'board 10.0.0.0:1 10.0.0.0:1 data 1 master 2 abc 3\nrecover 10.0.0.0:1\n',
    )
  })
})
