import { appendFileSync, existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { Servers } from '../../../../client/test/servers/cli/servers.js'
import { ADMIN, PASSWORD, startConfigured } from '../portable/configured.js'

const read = (file: string) => readFileSync(file, 'utf8')
const edit = (file: string, from: string | RegExp, to: string) => writeFileSync(file, read(file).replace(from, to))
const removeRecord = (file: string) => edit(file, /^# configure\.sh .*\n/gm, '')

test('a node keeps saved settings, users and edits until their input changes', async () => {
  await using servers = new Servers()
  const node = await startConfigured(servers, 'redis')
  await node.ask('ACL SETUSER program on >secret')
  await node.ask('CONFIG SET maxmemory 500000000')
  await node.ask('CONFIG SET min-replicas-max-lag 7')
  await node.ask('REPLICAOF NO ONE')
  await node.ask('CONFIG REWRITE')
  edit(node.file, /^appendfsync always/gm, 'appendfsync everysec')
  appendFileSync(node.file, 'client-output-buffer-limit pubsub 3 2 1\n')
  const saved = read(node.file)
  expect(await node.restart()).toBe('')
  expect(read(node.file)).toBe(saved)

  edit(node.template, 'min-replicas-max-lag 3', 'MIN-SLAVES-MAX-LAG 5\r')
  edit(node.template, /^tcp-keepalive .*/m, 'save 60 10000')
  appendFileSync(node.template, `client-output-buffer-limit slave 0 0 0\nreplicaof ${node.env.MASTER}`)
  expect(await node.restart()).toMatch(/^\d{4}-\d\d-\d\d.* replaced min-replicas-max-lag: 7 -> 5$/m)
  const names = ['min-replicas-max-lag', 'save', 'tcp-keepalive', 'maxmemory', 'appendfsync']
  expect(await Promise.all(names.map(node.setting))).toEqual(['5', '3600 1 60 10000', '300', '500000000', 'everysec'])
  expect(await node.setting('client-output-buffer-limit')).toMatch(/(slave|replica) 0 0 0 pubsub 3 2 1/)
  expect(await node.ask('ROLE')).toContain('master')
  expect(await node.accepts('program', 'secret')).toBe(true)
})

test.each(['redis', 'sentinel'] as const)('%s keeps a changed password until its variable changes', async (kind) => {
  await using servers = new Servers()
  const server = await startConfigured(servers, kind)
  await server.ask('ACL SETUSER default -subscribe')
  await server.ask(kind === 'redis' ? 'CONFIG SET requirepass secret-1' : 'ACL SETUSER default resetpass >secret-1')
  await server.ask(kind === 'redis' ? 'CONFIG REWRITE' : 'SENTINEL FLUSHCONFIG')
  await server.restart()
  let previous = 'secret-1'
  for (const next of [`secret-2 ${PASSWORD}`, 'secret-3']) {
    expect(await server.accepts('default', previous)).toBe(true)
    Object.assign(server.env, { REDIS_PASSWORD: next, REDIS_SENTINEL_PASSWORD: next })
    const log = await server.restart()
    expect(log).toContain('replaced requirepass')
    expect(log).not.toContain('secret')
    expect(await server.accepts('default', previous)).toBe(false)
    previous = next
  }
  expect(read(server.file)).not.toMatch(/secret-[12]/)
  expect(String(await server.ask('ACL GETUSER default'))).toContain('-subscribe')
})

test('a sentinel keeps its settings, users and other masters, and follows FAILOVER_HOOK', async () => {
  await using servers = new Servers()
  const sentinel = await startConfigured(servers, 'sentinel')
  const settingsOf = async (name: string) => String(await sentinel.ask(`SENTINEL MASTER ${name}`))
  await sentinel.ask('ACL SETUSER program on >secret')
  await sentinel.ask('SENTINEL SET mymaster down-after-milliseconds 7000 quorum 3')
  await sentinel.ask(`SENTINEL MONITOR orders ${sentinel.env.MASTER} 2`)
  await sentinel.ask('SENTINEL SET orders auth-pass it\'s"a\\b failover-timeout 4000')
  const passwords = () =>
    read(sentinel.file)
      .match(/^sentinel auth-pass .*/gm)
      ?.sort()
  const before = passwords()
  edit(sentinel.template, 'failover-timeout mymaster 10000', 'failover-timeout mymaster 20000')
  for (const hasHook of [false, true]) {
    sentinel.env.FAILOVER_HOOK = String(hasHook)
    await sentinel.restart()
    expect((await settingsOf('mymaster')).includes('failover-hook.sh')).toBe(hasHook)
  }
  expect(await settingsOf('mymaster')).toMatch(/down-after-milliseconds,7000,.*quorum,3,failover-timeout,20000,/)
  expect(await settingsOf('orders')).toContain('failover-timeout,4000,')
  expect(await sentinel.accepts('program', 'secret')).toBe(true)
  await sentinel.ask('SENTINEL FLUSHCONFIG')
  expect(passwords()).toEqual(before)

  await sentinel.ask('SENTINEL REMOVE mymaster')
  sentinel.env.REDIS_PASSWORD = 'new'
  expect(await sentinel.restart()).toContain('auth-pass mymaster: this master is not monitored')
  await sentinel.ask(`SENTINEL MONITOR mymaster ${sentinel.env.MASTER} 2`)
  await sentinel.restart()
  expect(await settingsOf('mymaster')).toContain('failover-hook.sh')

  sentinel.options.push('--listener')
  await sentinel.restart()
  expect(await settingsOf('mymaster')).not.toContain('notification-script')
  sentinel.env.SWITCHMASTER_NOTIFICATION_SCRIPT = '/own'
  await sentinel.restart()
  expect(await settingsOf('mymaster')).toContain('failover-hook.sh')
})

test('included files apply after a rewrite, and users can move to an aclfile', async () => {
  await using servers = new Servers()
  const node = await startConfigured(servers, 'redis')
  appendFileSync(node.template, `include "${servers.folder}/my *.conf"\n`)
  for (const hz of ['20', '30']) {
    writeFileSync(join(servers.folder, 'my own.conf'), `user included on >secret\nhz ${hz}`)
    await node.restart()
    expect(await node.setting('hz')).toBe(hz)
    await node.ask('ACL SETUSER program on >secret')
    await node.ask('CONFIG REWRITE')
  }
  writeFileSync(join(servers.folder, 'users.acl'), `${ADMIN}\n`)
  writeFileSync(join(servers.folder, 'my own.conf'), `aclfile ${servers.folder}/users.acl`)
  edit(node.template, ADMIN, '')
  expect(await node.restart()).toContain('turned user program into a comment')
  await node.ask('ACL SETUSER program on >secret')
  await node.ask('ACL SAVE')
  node.env.REDIS_PASSWORD = 'new'
  expect(await node.restart()).toContain('overrides requirepass')
  expect(await node.accepts('program', 'secret')).toBe(true)
})

test.each([
  [
    'redis',
    'loadmodule /usr/local/lib/redis/modules//rejson.so\nprimaryauth x\nsave 9 1 8 2\nhash-max-listpack-value 9',
  ],
  ['sentinel', 'sentinel primary-reboot-down-after-period mymaster 10000'],
] as const)('%s starts with the lines that another image has saved', async (kind, lines) => {
  await using servers = new Servers()
  const server = await startConfigured(servers, kind)
  await server.restart(() => {
    edit(server.file, /ran for server \d+/, 'ran for server 1')
    appendFileSync(server.file, `${lines}\nlatency-tracking-info-percentiles 50 99 99.9\n`)
    appendFileSync(server.file, 'user program on sanitize-payload >secret ~* resetchannels alldbs +@all\n')
  })
  expect(await server.accepts('program', 'secret')).toBe(true)
})

test.each(['redis', 'sentinel'] as const)(
  'a %s file without a record gets all inputs, and keeps the rest',
  async (kind) => {
    await using servers = new Servers()
    const server = await startConfigured(servers, kind)
    await server.ask('ACL SETUSER program on >secret')
    await server.ask(kind === 'redis' ? 'CONFIG REWRITE' : 'SENTINEL FLUSHCONFIG')
    Object.assign(server.env, { REDIS_PASSWORD: 'new', REDIS_SENTINEL_PASSWORD: 'new', FAILOVER_HOOK: 'false' })
    const log = await server.restart(() => {
      removeRecord(server.file)
      appendFileSync(server.file, `include ${servers.folder}/deleted.conf\n`)
    })
    expect(log).toContain('kept user program')
    expect(log).toContain('removed include')
    expect(await server.accepts('program', 'secret')).toBe(true)
    expect(await server.accepts('default', 'new')).toBe(true)
    expect(read(server.file)).toContain(server.env.MASTER)
    expect(read(server.file)).not.toContain('failover-hook.sh')
  },
)

test('a failed write leaves the file whole, and the next start applies the change', async () => {
  await using servers = new Servers()
  const node = await startConfigured(servers, 'redis')
  const fullDisk = 'trap "" XFSZ; ulimit -f 1'
  const before = read(node.file)
  expect(node.configure(fullDisk)).toBe('')
  appendFileSync(node.template, 'hz 20\n')
  expect(node.configure(fullDisk)).toContain('starts without these changes')
  expect(read(node.file)).toBe(before)
  writeFileSync(`${node.file}.new`, 'left by a killed run')
  await node.restart()
  expect(await node.setting('hz')).toBe('20')
})

test.each([
  ['redis', [' 6379', '127.0.0.1', '127.0.0.1:6379', '127.0.0.1 port', '127.0.0.1 6379 2']],
  ['sentinel', [' 6379', '127.0.0.1', '127.0.0.1:6379', '', undefined]],
] as const)('%s saves no malformed MASTER, so that a correction takes effect', async (kind, values) => {
  await using servers = new Servers()
  const server = await startConfigured(servers, kind)
  const { MASTER } = server.env
  await server.restart(() => {
    rmSync(server.file)
    for (const value of values) {
      server.env.MASTER = value
      expect(server.attempt()).toMatchObject({ status: 2, stderr: expect.stringContaining('ERROR: MASTER is') })
      expect(existsSync(server.file)).toBe(false)
    }
    server.env.MASTER = MASTER
  })
  expect(read(server.file)).toContain(MASTER)
  server.env.MASTER = ' 6379'
  expect(await server.restart()).toBe('')
})

test('a sentinel needs no MASTER if sentinel.conf names the master', async () => {
  await using servers = new Servers()
  const sentinel = await startConfigured(servers, 'sentinel')
  const { MASTER = '' } = sentinel.env
  edit(sentinel.template, '# sentinel monitor mymaster MASTER-IP 6379', `sentinel monitor mymaster ${MASTER}`)
  sentinel.env.MASTER = ''
  await sentinel.restart(() => rmSync(sentinel.file))
  expect(await sentinel.ask('SENTINEL GET-MASTER-ADDR-BY-NAME mymaster')).toEqual(MASTER.split(' '))
})

test.each([
  ['the shipped file', (text: string) => text],
  ['a renamed file', (text: string) => text.replaceAll('mymaster', 'orders')],
  ['its own monitor line', (text: string, master?: string) => `sentinel monitor orders ${master} 2\n${text}`],
])('a sentinel monitors only REDIS_SENTINEL_MASTER_NAME, with the settings of %s', async (_, change) => {
  await using servers = new Servers()
  const sentinel = await startConfigured(servers, 'sentinel')
  const masters = async () => (await sentinel.ask('SENTINEL MASTERS')) as string[][]
  const expected = [expect.stringMatching(/^name,orders,.*down-after-milliseconds,2500,.*failover-hook\.sh/)]
  writeFileSync(sentinel.template, change(read(sentinel.template), sentinel.env.MASTER))
  sentinel.env.REDIS_SENTINEL_MASTER_NAME = 'orders'
  await sentinel.restart(() => rmSync(sentinel.file))
  expect((await masters()).map(String)).toEqual(expected)

  sentinel.env.REDIS_SENTINEL_MASTER_NAME = ''
  expect(await sentinel.restart()).toContain('kept the name orders')
  expect((await masters()).map(String)).toEqual(expected)
  expect(read(sentinel.file)).toMatch(/^sentinel auth-pass orders /m)
})

test('a sentinel keeps the name that it monitors, and a new one refuses a file for another name', async () => {
  await using servers = new Servers()
  const sentinel = await startConfigured(servers, 'sentinel')
  sentinel.configure()
  const before = read(sentinel.file)
  sentinel.env.REDIS_SENTINEL_MASTER_NAME = 'orders'
  expect(sentinel.configure()).toContain('kept the name mymaster')
  expect(read(sentinel.file)).toBe(before)

  rmSync(sentinel.file)
  edit(sentinel.template, /mymaster/g, 'billing')
  expect(sentinel.attempt()).toMatchObject({ status: 2, stderr: expect.stringContaining('master billing, not orders') })
})

test.each([
  ['redis', 'masteruser', 'masterauth'],
  ['sentinel', 'sentinel auth-user mymaster', 'sentinel auth-pass mymaster'],
] as const)('%s uses REDIS_PASSWORD for its own user only if that has no password', async (kind, user, password) => {
  await using servers = new Servers()
  const server = await startConfigured(servers, kind)
  const passwords = () => read(server.file).match(new RegExp(`(?<=^${password} ).*`, 'gm'))
  server.env.REDIS_PASSWORD = 'shared'
  appendFileSync(server.template, `${user} replication\n`)
  server.configure()
  expect(passwords()).toEqual(['"shared"'])
  appendFileSync(server.template, `${password} own\n`)
  server.configure()
  expect(passwords()).toEqual(['own'])
})

test.each([
  ['redis', 'program', 'REDIS_PASSWORD'],
  ['sentinel', 'listener', 'REDIS_SENTINEL_PASSWORD'],
] as const)('%s has the users whose passwords are set, with two during a rotation', async (kind, user, admin) => {
  await using servers = new Servers()
  const server = await startConfigured(servers, kind)
  const logins = { default: admin, [user]: `REDIS_${user.toUpperCase()}_PASSWORD`, 'my-shop': 'REDIS_MY_SHOP_PASSWORD' }
  const accepted = async (password: string) => {
    const names = []
    for (const name of Object.keys(logins)) if (await server.accepts(name, password)) names.push(name)
    return names
  }
  const restartWith = async (password: string, alternate: string) => {
    for (const name of Object.values(logins))
      Object.assign(server.env, { [name]: password, [`${name}_ALT`]: alternate })
    expect(await server.restart()).not.toContain('secret')
  }
  expect(await server.ask('ACL USERS')).toEqual(['admin', 'default'])
  writeFileSync(join(server.template, '../users'), `\uFEFF${kind} my-shop\r\n`)
  const next = `secret ${PASSWORD}`

  await restartWith(PASSWORD, next)
  for (const password of [PASSWORD, next]) expect(await accepted(password)).toEqual(Object.keys(logins))
  await server.ask(kind === 'redis' ? 'CONFIG REWRITE' : 'SENTINEL FLUSHCONFIG')
  await restartWith(next, PASSWORD)
  for (const password of [PASSWORD, next]) expect(await accepted(password)).toEqual(Object.keys(logins))
  await server.ask(kind === 'redis' ? 'CONFIG REWRITE' : 'SENTINEL FLUSHCONFIG')
  await restartWith(next, '')
  expect([await accepted(PASSWORD), await accepted(next)]).toEqual([[], Object.keys(logins)])

  delete server.env[`REDIS_${user.toUpperCase()}_PASSWORD`]
  expect(await server.restart()).toContain(`removed user ${user}`)
  expect(await accepted(next)).toEqual(['default', 'my-shop'])
})

test('an empty password, or a user that cannot be created, is refused and changes nothing', async () => {
  await using servers = new Servers()
  const node = await startConfigured(servers, 'redis')
  const [before, template, env] = [read(node.file), read(node.template), { ...node.env }]
  const attempt = (variables: NodeJS.ProcessEnv, line = '', users = '') => {
    for (const name of Object.keys(node.env)) delete node.env[name]
    Object.assign(node.env, env, variables)
    writeFileSync(node.template, `${template}${line}\n`)
    writeFileSync(join(node.template, '../users'), users)
    return node.attempt()
  }
  const program = { REDIS_PROGRAM_PASSWORD: 'secret' }
  for (const [{ status, stderr }, reason] of [
    [attempt({ REDIS_PASSWORD: '' }), 'REDIS_PASSWORD is empty'],
    [attempt({ REDIS_SENTINEL_PASSWORD: undefined }), 'REDIS_SENTINEL_PASSWORD is empty'],
    [attempt({ REDIS_PASSWORD: '', SWITCHMASTER_AUTH: 'redis' }), 'REDIS_PASSWORD is empty'],
    [attempt({ SWITCHMASTER_AUTH: 'off' }), 'all, redis or none'],
    [attempt({ REDIS_PROGRAM_PASSWORD: '' }), 'REDIS_PROGRAM_PASSWORD is empty'],
    [attempt({ REDIS_PROGRAM_PASSWORD_ALT: 'secret' }), 'but REDIS_PROGRAM_PASSWORD is not'],
    [attempt({}, '', 'redis billing'), 'REDIS_BILLING_PASSWORD is empty'],
    [attempt({}, '', 'redis program &*'), '__sentinel__:hello'],
  ] as const)
    expect({ status, stderr }).toEqual({ status: 2, stderr: expect.stringContaining(reason) })
  expect(read(node.file)).toBe(before)

  for (const line of ['user program on >own', 'aclfile users.acl']) {
    expect(attempt(program, line)).toMatchObject({ status: 0, stderr: expect.stringContaining('applies instead') })
    expect(read(node.file)).not.toContain('+@scripting')
  }
  expect(attempt({ REDIS_SENTINEL_PASSWORD: '', SWITCHMASTER_AUTH: 'redis' }).status).toBe(0)
  expect(attempt({ REDIS_PASSWORD: '', SWITCHMASTER_AUTH: 'none' }).status).toBe(0)
  expect(read(node.file)).toContain('requirepass ""')
})

test('a shipped user gets its rules again on another server version, whose categories can have more commands', async () => {
  await using servers = new Servers()
  const node = await startConfigured(servers, 'redis')
  node.env.REDIS_PROGRAM_PASSWORD = 'secret'
  await node.restart()
  await node.ask('CONFIG REWRITE')
  expect(node.configure()).toBe('')
  const upgraded = join(servers.folder, 'upgraded')
  writeFileSync(upgraded, '#!/bin/sh\necho Redis server v=99.0.0\n', { mode: 0o755 })
  node.env.SWITCHMASTER_SERVER = upgraded
  expect(node.configure()).toContain('replaced user program')
})
