import { expect, it, vi } from 'vitest'
import { atNight } from '../../rounds.js'
import { run } from './run.js'

vi.setConfig({ testTimeout: 300_000 })

/** Returns each change of the state, the ends of outages and the notes of `body` in order, with the warnings about writes. */
const observe = (client: object, body: string) =>
  run(
    `
    const cluster = await startSimulated(harness, { downAfterMs: 600_000 })
    const { master, replicas, sentinels, masterName: name } = cluster
    const command = (text) => cluster.command(master, ...text.split(' '))
    await command('ACL SETUSER app on >secret ~* &* +@all')
    const place = await cluster.place('app')
    const options = { name, sentinels: sentinels.map(({ host, port }) => ({ host, port })), ...${JSON.stringify(client)} }
    const redis = place.run(() => new (clientLibrary().Redis)(options).on('error', () => {}))
    await sleep(2000)
    await redis.incr('n')
    const seen = { events: [], warnings: [] }
    const note = (event) => seen.events.push(event)
    const { subscribe } = process.getBuiltinModule('node:diagnostics_channel')
    subscribe('switchmaster:writes-blocked', ({ reason }) => note(reason ?? 'clear'))
    subscribe('switchmaster:writes-waiting', ({ message, isOnlySlow }) => isOnlySlow || seen.warnings.push(message))
    for (const end of ['resumed', 'abandoned'])
      subscribe('switchmaster:writes-' + end, (outage) => { note(end); seen.outage ??= outage })
    const write = async (ms, send = () => redis.incr('n'), everyMs = 200) => {
      for (let at = 0; at < ms; at += everyMs) { place.run(send).catch(() => {}); await sleep(everyMs) }
    }
    ${body}
    return seen`,
    // A user who loses the right to write also loses the marker, which the client reports.
    { NODE_OPTIONS: '--disable-warning=SWITCHMASTER_PROTECTION_REDUCED' },
  )

const commands = (...texts: string[]): string => texts.map((text) => `await command('${text}')`).join('; ')

const FAULTS = {
  silent: ['await cluster.pause(master)', 'await cluster.resume(master)', /a reply/],
  unreachable: ["await cluster.isolate(place, { from: master, how: 'reset' })", 'await cluster.heal()', /a connection/],
  full: [commands('CONFIG SET maxmemory 1'), commands('CONFIG SET maxmemory 0'), /OOM/],
  'short of replicas': [
    commands('CONFIG SET min-replicas-to-write 3'),
    commands('CONFIG SET min-replicas-to-write 0'),
    /NOREPLICAS/,
  ],
  'a replica': [
    "await cluster.command(master, 'REPLICAOF', master.host, master.port)",
    commands('REPLICAOF NO ONE'),
    /to be a master/,
  ],
  'refusing the password': [
    commands('ACL SETUSER app off', 'CLIENT KILL USER app'),
    commands('ACL SETUSER app on'),
    /WRONGPASS/,
  ],
  'forbidding writes': [commands('ACL SETUSER app -@write'), commands('ACL SETUSER app +@all'), /NOPERM/],
} as const

const CLIENTS = [{}, { durable: true }, { commandTimeout: 100 }, { enableOfflineQueue: false, maxRetriesPerRequest: 0 }]

const ROWS = Object.entries(FAULTS).flatMap(([name, fault], i) =>
  CLIENTS.flatMap((client, j) => {
    const row = [name, client, fault] as const
    return (i + j) % CLIENTS.length === 0 ? [row] : atNight(row)
  }),
)

it.each(ROWS)(
  'writes are blocked without a break while the master is %s (%j)',
  (_, client, [inject, repair, cause]) => {
    const body = `${inject}; await write(12_000); note('repair'); ${repair}; await write(10_000)`
    const seen = observe({ username: 'app', password: 'secret', ...client }, body)
    expect(seen.events?.join(' '), JSON.stringify(seen)).toMatch(
      /^((?!clear)\S+ )+repair ((?!clear)\S+ )*clear resumed$/,
    )
    expect(seen.warnings.join()).toMatch(cause)
    expect(seen.outage.message).toMatch(cause)
    expect(seen.outage.outageMs).toBeGreaterThan(11_000)
  },
)

const [FILL, FREE] = FAULTS.full
const SCRIPT = `() => redis.eval("return redis.call('incr', KEYS[1])", 1, 'n')`

it.each([
  ['an idle client has no outage', {}, 'await cluster.kill(master); await sleep(8000)', ''],
  ['WRONGTYPE is no outage', {}, "await write(6000, () => redis.lpush('n', 1))", ''],
  ['a write behind a blocking pop is not blocked', {}, "redis.blpop('list', 0); await write(7000)", ''],
  [
    'closing ends the state',
    {},
    `${FILL}; await write(400); await redis.quit(); await write(2000)`,
    'refusal clear abandoned',
  ],
  [
    'a client that stops writing is no longer blocked',
    {},
    `${FILL}; await write(2000); await sleep(1500)`,
    'refusal clear',
  ],
  [
    'a rare writer stays blocked from its second failure on',
    {},
    `${FILL}; await write(20_000, undefined, 5000)`,
    'refusal clear refusal',
  ],
  [
    'what a full master accepts does not end the state',
    {},
    `${FILL}; await write(3000, () => redis.pipeline().incr('n').del('a').eval('return 1', 0).exec())`,
    'refusal',
  ],
  [
    'refused scripts are an outage, which a script ends',
    { durable: true },
    `const script = ${SCRIPT}
    ${FILL}; await write(2000, script); ${FREE}; await write(2000, script)`,
    'refusal clear resumed',
  ],
  [
    'a master that refuses every other write is reported once',
    {},
    `for (let i = 0; i < 9; i++) { ${FILL}; await write(200); ${FREE}; await write(200) }`,
    'refusal clear resumed',
  ],
  [
    'a pool that cannot connect is blocked',
    {},
    `const pool = place.run(() => clientLibrary().createPool({ ...options, pool: { acquireTimeoutMs: 1000 } }))
    const use = () => pool.use((redis) => redis.incr('n'))
    ${FAULTS.unreachable[0]}; await write(5000, use); note('repair'); await cluster.heal(); await write(5000, use)`,
    'connection repair clear resumed',
  ],
  [
    'a client that has given up reconnecting is blocked until it is closed',
    { retryStrategy: null },
    'await cluster.kill(master); await write(4000); note(redis.status); redis.disconnect(); await write(1000)',
    'connection end clear abandoned',
  ],
  [
    'a write behind an overdue pop is blocked',
    {},
    "redis.blpop('list', 1); await sleep(100); await cluster.isolate(place, { from: master }); await write(7000)",
    'reply',
  ],
  [
    'a write behind an endless pop is blocked once a sentinel suspects the master',
    {},
    `await cluster.command(sentinels[0], 'SENTINEL', 'SET', name, 'down-after-milliseconds', 2000)
    redis.blpop('list', 0); await sleep(100); await cluster.pause(master); await write(7000)`,
    'reply',
  ],
  [
    'a script that only reads does not end the refusal of rare writes',
    {},
    `${FILL}; await Promise.all([write(8000, undefined, 2000), write(8000, () => redis.eval('return 1', 0))])`,
    'refusal clear refusal',
  ],
  [
    'the first success of a refused script ends the state',
    {},
    `${FILL}; await write(6000, ${SCRIPT}, 3000); ${FREE}; await write(200, ${SCRIPT})`,
    'refusal clear refusal clear resumed',
  ],
  [
    'a write of another connection ends the refusal of a full master',
    {},
    `const other = place.run(() => redis.duplicate())
    ${FILL}; await write(6000, undefined, 3000); ${FREE}; await write(200, () => other.incr('n'))`,
    'refusal clear refusal clear resumed',
  ],
  [
    'a write of another user does not end NOPERM',
    {},
    `const other = place.run(() => redis.duplicate({ username: 'app', password: 'secret' }))
    ${FAULTS['forbidding writes'][0]}; await Promise.all([write(3000), write(3000, () => other.incr('n'))])`,
    'refusal',
  ],
  [
    'a key pattern that forbids every write is an outage',
    { username: 'app', password: 'secret' },
    "await command('ACL SETUSER app resetkeys ~a'); await write(3000); await write(200, () => redis.incr('a'))",
    'refusal clear resumed',
  ],
  [
    'one forbidden key among successful writes is no outage',
    { username: 'app', password: 'secret' },
    `await command('ACL SETUSER app resetkeys ~n')
    await Promise.all([write(4000, () => redis.incr('other')), write(4000, ${SCRIPT})])`,
    '',
  ],
  [
    'closing between two attempts to connect ends the state',
    {},
    `redis.options.retryStrategy = () => 60_000
    await cluster.kill(master); await write(3000); note(redis.status); redis.disconnect(); await write(2000)`,
    'connection reconnecting clear abandoned',
  ],
])('%s', (_, client, body, expected) => {
  const seen = observe(client, body)
  expect(seen.events?.join(' '), JSON.stringify(seen)).toBe(expected)
})
