import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import type { NodeKind } from '../../../../e2e/src/clusters/cluster.js'
import { findRedisServer, isRedis6 } from '../../../../e2e/src/clusters/local/binary.js'
import type { ServerProcess } from '../../../../e2e/src/clusters/local/server-process.js'
import { aclRules, aclUsers } from '../../../../e2e/src/clusters/local/users.js'
import { Servers, START_TIMEOUT_MS } from '../cli/servers.js'
import { type Command, commandsOf, outcomeOf, permitted, ROUTES } from '../credentials/permitted.js'

const IS_REDIS_6 = isRedis6(findRedisServer(undefined, process.env))
const HELLO = '__sentinel__:hello'

const declarations = `
redis    billing ~billing:* &billing:*
redis    wide    ~* CHANNELS
sentinel billing
`

const DATA_TYPES = 'keyspace string list set sortedset hash stream geo bitmap hyperloglog array'.split(' ')

/** A command of this class reaches only the keys that it names. Any other must be listed below, after a review. */
const isDataCommand = ({ hasKeys, categories }: Command): boolean =>
  hasKeys &&
  DATA_TYPES.some((type) => categories.includes(`@${type}`)) &&
  !categories.some((category) => ['@admin', '@dangerous'].includes(category))

const words = (text: string): string[] => text.trim().split(/\s+/)

const APPLICATION = words(`
  auth hello quit reset ping echo select time role info wait waitaof
  multi exec discard watch unwatch
  eval eval_ro evalsha evalsha_ro fcall fcall_ro script|exists script|load
  publish subscribe unsubscribe psubscribe punsubscribe spublish ssubscribe sunsubscribe
  pubsub|channels pubsub|numpat pubsub|numsub pubsub|shardchannels pubsub|shardnumsub
  scan randomkey dbsize memory|usage
  client|caching client|getname client|id client|info client|setinfo client|setname client|tracking client|unblock
  command command|count command|getkeys command|info
`)

const PROGRAM = [...APPLICATION, ...words('keys sort sort_ro client|list')]

const LISTENER = words(`
  auth hello ping client|setname subscribe unsubscribe psubscribe punsubscribe
  sentinel|get-master-addr-by-name sentinel|master sentinel|masters sentinel|myid sentinel|replicas sentinel|sentinels sentinel|slaves
`)

/** Some versions' categories include these. They describe the server, or affect only the caller's own connection. */
const HARMLESS = words(`
  asking readonly readwrite lolwut host: post
  client|capa client|getredir client|help client|import-source client|no-touch client|reply client|trackinginfo
  command|docs command|getkeysandflags command|help command|list pubsub|help
`)

/** Each user, with what it needs besides the data commands. */
const USERS: [NodeKind, string, string[]][] = [
  ['redis', 'program', PROGRAM],
  ['redis', 'billing', APPLICATION],
  ['redis', 'wide', APPLICATION],
  ['sentinel', 'listener', LISTENER],
  ['sentinel', 'billing', LISTENER],
]

const servers = new Servers()
const commands = {} as Record<NodeKind, Command[]>

/** Each server has every user in its configuration file. The sentinel monitors nothing, so no test can cause a failover. */
const start = (name: string, kind: NodeKind): Promise<ServerProcess> => {
  const users = [...aclUsers(kind, { declarations })].map(
    ([user, rules]) => `user ${user} on >secret ${rules.join(' ')}`,
  )
  // These settings would otherwise hide a permission.
  const unprotected = kind === 'redis' && !IS_REDIS_6 ? ['enable-debug-command yes', 'enable-module-command yes'] : []
  const config = ['protected-mode no', 'requirepass admin', ...unprotected, ...users].join('\n')
  return servers.start({ name, kind, host: 0, login: { password: 'admin' }, config })
}

beforeAll(async () => {
  for (const kind of ['redis', 'sentinel'] as const) commands[kind] = await commandsOf(await start(kind, kind))
})
afterAll(() => servers[Symbol.asyncDispose]())

const loginOf = (kind: NodeKind, username: string) => {
  const { host, port } = servers.named(kind)
  return { host, port, username, password: 'secret' }
}

const unreviewed = async (
  kind: NodeKind,
  user: string,
  reviewed: string[],
  route?: keyof typeof ROUTES,
): Promise<string[]> => {
  const others = commands[kind].filter(
    (command) => !isDataCommand(command) && ![...reviewed, ...HARMLESS].includes(command.name),
  )
  return permitted(loginOf(kind, user), others, route)
}

/** Creates the user `planted`, who has one more rule than this user. */
const plant = (kind: NodeKind, user: string, rule: string): Promise<unknown> =>
  servers.named(kind).ask('ACL', 'SETUSER', 'planted', 'reset', 'on', '>secret', ...aclRules(kind, user), rule)

describe.each(USERS)('on a %s server, %s', (kind, user, reviewed) => {
  const routes = kind === 'redis' ? (Object.keys(ROUTES) as (keyof typeof ROUTES)[]) : ['directly' as const]

  it.each(routes)('can run no command %s that has not been reviewed', async (route) => {
    expect(await unreviewed(kind, user, reviewed, route)).toEqual([])
  })

  it('can run every data command and every one that it needs', async () => {
    const wanted = commands[kind].filter((command) => isDataCommand(command) || reviewed.includes(command.name))
    const names = await permitted(loginOf(kind, user), wanted)
    // These two can write a key that the server has not checked, so only a user with all keys has them.
    const withheld = kind === 'redis' && user !== 'program' ? ['georadius', 'georadiusbymember'] : []
    const denied = wanted.map(({ name }) => name).filter((name) => !names.includes(name))
    expect(denied.sort()).toEqual(withheld)
  })
})

it.each([
  ['redis', 'program', 'flushall'],
  ['redis', 'program', 'config|set'],
  ['redis', 'program', 'replicaof'],
  ['sentinel', 'listener', 'sentinel|failover'],
  ['sentinel', 'listener', 'sentinel|is-master-down-by-addr'],
  ['sentinel', 'listener', 'publish'],
] as const)('the list for a %s server shows when %s gains %s', async (kind, user, command) => {
  await plant(kind, user, `+${command}`)
  expect(await unreviewed(kind, 'planted', kind === 'redis' ? PROGRAM : LISTENER)).toEqual([command])
})

it.each(['in a script', 'in a transaction'] as const)(
  'the list shows a FLUSHALL that is permitted %s',
  async (route) => {
    await plant('redis', 'program', '+flushall')
    expect(await unreviewed('redis', 'planted', PROGRAM, route)).toEqual(['flushall'])
  },
)

describe('channels', () => {
  const PUBLISHERS = IS_REDIS_6 ? ['PUBLISH'] : ['PUBLISH', 'SPUBLISH']
  const EVERY_WAY = PUBLISHERS.flatMap((name) => Object.keys(ROUTES).map((route) => `${name} ${route}`))

  /** The ways in which the user can publish there. */
  const waysToPublish = async (user: string, channel: string): Promise<string[]> => {
    const ways: string[] = []
    for (const name of PUBLISHERS) {
      for (const [route, callsOf] of Object.entries(ROUTES)) {
        const outcome = await outcomeOf(loginOf('redis', user), ...callsOf([name, channel, 'text']))
        if (!/NOPERM|ACL failure|can't publish/.test(outcome)) ways.push(`${name} ${route}`)
      }
    }
    return ways
  }

  const OWN = ['&__switchmaster__:durable', '&__switchmaster__:handover*']
  const ALL_OTHERS = ['&[^_]*', '&_', '&_[^_]*', '&__[^s]*', '&__s[^e]*']

  it.each([
    ['program', ALL_OTHERS],
    ['wide', ALL_OTHERS],
    ['billing', ['&billing:*']],
  ])('%s has only the reviewed patterns, and no way to publish on the hello channel', async (user, patterns) => {
    const lines = (await servers.named('redis').ask('ACL', 'LIST')) as string[]
    const line = lines.find((text) => text.startsWith(`user ${user} `)) ?? ''
    // A selector that permits only PSUBSCRIBE may have every channel.
    const rules = words(line.replace(/\((alldbs |resetchannels |&\* |-@all )*\+psubscribe\)/, ''))
    expect(rules.filter((rule) => /^\(?(&|allchannels)/.test(rule)).sort()).toEqual([...OWN, ...patterns].sort())
    expect(await waysToPublish(user, HELLO)).toEqual([])
  })

  it.each(['&*', 'allchannels', '&__s*'])(
    'the rule %s shows as a way to publish on the hello channel',
    async (rule) => {
      await plant('redis', 'program', rule)
      expect(await waysToPublish('planted', HELLO)).toEqual(EVERY_WAY)
    },
  )

  it.each([
    'news',
    'a',
    '_',
    '_a',
    '__a',
    'socket.io#/#',
    '{queue}:events',
    'größe',
    '__keyspace@0__:key',
    '__redis__:invalidate',
  ])('program can publish and subscribe on %s', async (channel) => {
    expect(await waysToPublish('program', channel)).toEqual(EVERY_WAY)
    expect(await outcomeOf(loginOf('redis', 'program'), ['SUBSCRIBE', channel])).toContain(`${channel}\r\n:1`)
  })

  it("a declared user cannot publish on or listen to another application's channel", async () => {
    expect(await waysToPublish('billing', 'billing:paid')).toEqual(EVERY_WAY)
    expect(await waysToPublish('billing', 'news')).toEqual([])
    for (const call of [
      ['SUBSCRIBE', 'news'],
      ['PSUBSCRIBE', '*'],
    ])
      expect(await outcomeOf(loginOf('redis', 'billing'), call)).toContain('NOPERM')
  })
})

it.each([
  ['redis', 'CONFIG', 'REWRITE'],
  ['sentinel', 'SENTINEL', 'FLUSHCONFIG'],
] as const)(
  'every user of a %s server has the same permissions after %s %s and a restart',
  async (kind, ...rewrite) => {
    const server = await start(`restarted-${kind}`, kind)
    const names = [...aclUsers(kind, { declarations }).keys()]
    // The order of the rules may change, and Redis 6.2 then spells out one default.
    const users = async () =>
      ((await server.ask('ACL', 'LIST')) as string[]).map((line) => words(line.replace(' sanitize-payload', '')).sort())
    const before = await users()
    expect(await server.ask('ACL', 'USERS')).toEqual(['default', ...names].sort())
    await server.ask(...rewrite)
    await server.stop()
    await server.launch(START_TIMEOUT_MS)
    expect(await users()).toEqual(before)
  },
)
