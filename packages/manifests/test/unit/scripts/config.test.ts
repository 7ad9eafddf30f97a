import { cpSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, utimesSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, test } from 'vitest'
import { BASE, SHELLS, shell } from './shells.js'

let folder: string
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'switchmaster-config-'))
  for (const part of ['config', 'run/auth', 'data']) mkdirSync(join(folder, part), { recursive: true })
  cpSync(`${BASE}defaults.conf`, join(folder, 'config/defaults.conf'))
})
afterEach(() => rmSync(folder, { recursive: true, force: true }))

const put = (name: string, text: string): string => {
  writeFileSync(join(folder, name), text)
  return join(folder, name)
}

const services = (prefix = '', net = '10.0.0'): Record<string, string> =>
  Object.fromEntries([
    ...[0, 1, 2].map((index) => [`${prefix}REDIS_${index}_SERVICE_HOST`, `${net}.1${index}`]),
    ...[0, 1, 2].map((index) => [`${prefix}SENTINEL_${index}_SERVICE_HOST`, `${net}.2${index}`]),
  ])

const environment = (podName: string, more: Readonly<Record<string, string>> = {}): Record<string, string> => ({
  POD_NAME: podName,
  POD_NAMESPACE: 'shop',
  CONFIG_DIR: join(folder, 'config'),
  RUN_DIR: join(folder, 'run'),
  DATA_DIR: join(folder, 'data'),
  TLS_DIR: join(folder, 'tls'),
  REFUSAL_SECONDS: '0',
  ...services(),
  ...more,
})

const REDIS = ['lib', 'own-settings', 'pod-users', 'redis-conf']
const SENTINEL = ['lib', 'pod-users', 'redis-conf', 'core-discovery', 'sentinel-state']

describe.each(SHELLS.map((command) => [command.join(' '), command] as const))('in %s', (_, command) => {
  const linesOf = (parts: readonly string[], text: string, env: Record<string, string>): string[] =>
    shell(command, parts, text, { env }).split('\n')

  test('a replica announces the address of its Service and names its master', () => {
    const lines = linesOf(REDIS, 'redis_conf 10.0.0.11:6379 0', environment('redis-0'))
    expect(lines).toEqual(
      expect.arrayContaining([
        'port 6379',
        'replica-announce-ip 10.0.0.10',
        'replica-announce-port 6379',
        'replica-priority 0',
        'replicaof 10.0.0.11 6379',
      ]),
    )
    expect(lines.join('\n')).not.toMatch(/requirepass|maxmemory |min-replicas-to-write 0/)
  })

  test('a master names nobody', () => {
    const text = shell(command, REDIS, "redis_conf '' 100", { env: environment('redis-0') })
    expect(text).not.toContain('replicaof')
  })

  test('a password with quotes, backslashes and blanks arrives as it is', () => {
    put('run/auth/password', 'a "b" \\c $d')
    const text = shell(command, REDIS, "redis_conf '' 100", { env: environment('redis-0') })
    expect(text).toContain('requirepass "a \\"b\\" \\\\c $d"\nmasterauth "a \\"b\\" \\\\c $d"')
  })

  test('memory follows from the limit of the container, unless redis.conf says something', () => {
    const env = environment('redis-0', { MEMORY_LIMIT_BYTES: '1000000000' })
    expect(shell(command, REDIS, "redis_conf '' 100", { env })).toContain('\nmaxmemory 650000000\n')
    put('config/redis.conf', 'maxmemory 5mb\n')
    expect(shell(command, REDIS, "redis_conf '' 100", { env })).not.toContain('maxmemory 650')
  })

  /** In MiB: maxmemory, the backlog, and the output buffers of a replica and of a subscriber. */
  const memoryOf = (limitMib: number, ...own: string[]) => {
    put('config/redis.conf', own.join('\n'))
    const env = environment('redis-0', { MEMORY_LIMIT_BYTES: String(limitMib * 2 ** 20) })
    const text = shell(command, REDIS, "is_redis_6() { false; }; redis_conf '' 100", { env })
    return [
      'maxmemory',
      'repl-backlog-size',
      'client-output-buffer-limit replica',
      'client-output-buffer-limit pubsub',
    ].map((name) => {
      const [, bytes] = new RegExp(`^${name} (\\d{5,})( |$)`, 'm').exec(text) ?? []
      return bytes && Math.round(Number(bytes) / 2 ** 20)
    })
  }

  test.each([
    [64, [26, 5, 15, 3]],
    [100, [54, 11, 22, 5]],
    [512, [333, 64, 109, undefined]],
    [8192, [5325, 64, 781, undefined]],
  ])('the backlog and the buffers fit into a limit of %i MiB', (limit, expected) => {
    expect(memoryOf(limit)).toEqual(expected)
  })

  test('they follow a maxmemory of redis.conf, and give way to its own lines', () => {
    expect(memoryOf(512, 'MaxMemory "50mb"')).toEqual([undefined, 10, 126, 5])
    expect(memoryOf(512, 'maxmemory 0')).toEqual([undefined, 64, 109, undefined])
    expect(memoryOf(100, 'repl-backlog-size 1m', 'client-output-buffer-limit slave 0 0 0')).toEqual([
      54,
      undefined,
      undefined,
      5,
    ])
  })

  test.each([
    [3, ''],
    [10, ''],
    [5, 'repl-backlog-size 100000000'],
  ])("on Redis 6.2, a replica's buffer holds the whole backlog with %i pods and %j", (pods, own) => {
    put('config/replicas', String(pods))
    put('config/redis.conf', own)
    const env = environment('redis-0', { MEMORY_LIMIT_BYTES: String(512 * 2 ** 20) })
    const text = shell(command, REDIS, "is_redis_6() { true; }; redis_conf '' 100", { env })
    const bytesOf = (name: string): number => Number(new RegExp(`^${name} (\\d+)`, 'm').exec(text)?.[1])
    expect(bytesOf('client-output-buffer-limit replica')).toBeGreaterThan(bytesOf('repl-backlog-size'))
  })

  test('two pods alone go on writing when one is lost', () => {
    put('config/replicas', '2')
    const text = shell(command, REDIS, "redis_conf '' 100", { env: environment('redis-0') })
    expect(text).toContain('min-replicas-to-write 0')
  })

  test('names are announced where that is asked for, and the prefix of kustomize is in them', () => {
    const env = environment('shop-redis-0', { ANNOUNCE: 'hostnames' })
    const text = shell(command, REDIS, "redis_conf '' 100", { env })
    expect(text).toContain('replica-announce-ip shop-redis-0.shop.svc.cluster.local\n')
  })

  test.each([
    ['search shop.svc.example.org svc.example.org example.org\noptions ndots:2\n', 'example.org'],
    ['nameserver 10.0.0.1\n', 'cluster.local'],
  ])('names end as the kubelet says: %j', (text, domain) => {
    const env = environment('redis-0', { ANNOUNCE: 'hostnames', RESOLV_CONF: put('resolv.conf', text) })
    expect(shell(command, ['lib'], 'address_of redis-1', { env })).toBe(`redis-1.shop.svc.${domain}:6379\n`)
  })

  test('what leads there from outside is announced in its place, and the port inside stays', () => {
    put('config/redis-0-external', '203.0.113.10:31379\n')
    put('config/sentinel-1-external', 'fd00::1:31380')
    const lines = linesOf(REDIS, "redis_conf '' 100", environment('redis-0'))
    expect(lines).toEqual(
      expect.arrayContaining(['port 6379', 'replica-announce-ip 203.0.113.10', 'replica-announce-port 31379']),
    )
    const sentinel = linesOf(SENTINEL, 'sentinel_conf 10.0.0.11:6379 /nonexistent', environment('sentinel-0'))
    expect(sentinel).toContain('sentinel known-replica mymaster 203.0.113.10 31379')
    expect(sentinel.join('\n')).toContain('sentinel known-sentinel mymaster fd00::1 31380 ')
  })

  test.each([
    ['nothing for the others', {}, /^.*ERROR: the setting redis-1-external is ''\. Set it for all pods or for none/],
    ['no port', { 'redis-1': '203.0.113.11' }, /redis-1-external is '203\.0\.113\.11'\. Set it for all pods/],
    [
      'a name',
      { 'redis-1': 'redis.example.com:1' },
      /redis-1-external .* A host name requires the hostnames component/,
    ],
    ['no password', { 'redis-1': 'a::1:1', 'redis-2': '1.2.3.4:2' }, /the Secret redis-auth has an empty password/],
  ])('what cannot be announced is refused: %s', (_, pods, sentence) => {
    put('config/redis-0-external', '203.0.113.10:6379')
    for (const [name, address] of Object.entries(pods)) put(`config/${name}-external`, address)
    if (Object.keys(pods).length > 1)
      for (const index of [0, 1, 2]) put(`config/sentinel-${index}-external`, `203.0.113.2${index}:26379`)
    const text = '(check_external) || true'
    const [first] = linesOf(['lib', 'bootstrap'], text, environment('redis-0'))
    expect(first).toMatch(sentence)
  })

  test('the prefix of kustomize may be the name of a sentinel', () => {
    const names = (podName: string): string | undefined =>
      linesOf(['lib'], 'echo "$PREFIX $SELF"', environment(podName))[0]
    expect(names('redis-sentinel-redis-1')).toBe('redis-sentinel- redis-1')
    expect(names('redis-sentinel-sentinel-2')).toBe('redis-sentinel- sentinel-2')
    expect(names('sentinel-redis-0')).toBe('sentinel- redis-0')
    expect(names('sentinel-0')).toBe(' sentinel-0')
  })

  test('a pod whose clock has gone back was away for no time', () => {
    mkdirSync(join(folder, 'data/.switchmaster'))
    const away = (seconds: number): number => {
      const then = Date.now() / 1000 - seconds
      utimesSync(put('data/.switchmaster/alive', ''), then, then)
      return Number(linesOf(['lib', 'core-data'], 'seconds_away', environment('redis-0'))[0])
    }
    expect(away(-200)).toBe(0)
    expect(away(40)).toBeGreaterThanOrEqual(40)
  })

  test('the prefix of kustomize is in the variables', () => {
    const env = { ...environment('my-app-redis-0'), ...services('MY_APP_', '10.9.9') }
    expect(shell(command, ['lib'], 'address_of redis-2; address_of sentinel-1', { env })).toBe(
      '10.9.9.12:6379\n10.9.9.21:26379\n',
    )
  })

  test('a sentinel knows every other one by an id that follows from its name', () => {
    const id = (name: string): string =>
      shell(command, ['lib'], `sentinel_id ${name}`, { env: environment('sentinel-0') }).trim()
    const lines = linesOf(SENTINEL, 'sentinel_conf 10.0.0.10:6379 /nonexistent', environment('sentinel-1'))
    expect(lines).toContain(`sentinel myid ${id('sentinel-1')}`)
    expect(lines).toContain('sentinel monitor mymaster 10.0.0.10 6379 2')
    expect(lines.filter((line) => line.startsWith('sentinel known-sentinel'))).toEqual([
      `sentinel known-sentinel mymaster 10.0.0.20 26379 ${id('sentinel-0')}`,
      `sentinel known-sentinel mymaster 10.0.0.22 26379 ${id('sentinel-2')}`,
    ])
    expect(lines.filter((line) => line.startsWith('sentinel known-replica'))).toEqual([
      'sentinel known-replica mymaster 10.0.0.11 6379',
      'sentinel known-replica mymaster 10.0.0.12 6379',
    ])
  })

  test("only the user's own setting limits how long a restarted master may load", () => {
    const line = 'sentinel master-reboot-down-after-period mymaster'
    const state = put('data/sentinel.conf', `${line} 10000\n`)
    const limits = (): string[] =>
      linesOf(SENTINEL, `sentinel_conf 10.0.0.10:6379 ${state}`, environment('sentinel-0')).filter((it) =>
        it.startsWith(line),
      )
    expect(limits()).toEqual([])
    put('config/sentinel.conf', `${line} 30000`)
    expect(limits()).toEqual([`${line} 30000`])
  })

  test('a sentinel keeps its epochs and its replicas, and takes all else from the settings', () => {
    put('config/down-after-ms', '7000')
    const state = put(
      'data/sentinel.conf',
      [
        'sentinel monitor mymaster 10.0.0.12 6379 2',
        'sentinel down-after-milliseconds mymaster 5000',
        'sentinel config-epoch mymaster 7',
        'sentinel leader-epoch mymaster 8',
        'sentinel current-epoch 8',
        'sentinel known-replica mymaster 10.0.0.13 6379',
        'sentinel known-replica mymaster 10.0.0.10 6379',
        'sentinel auth-pass mymaster old',
      ].join('\n'),
    )
    const lines = linesOf(SENTINEL, `sentinel_conf "$(saved_master ${state})" ${state}`, environment('sentinel-0'))
    const count = (start: string): number => lines.filter((line) => line.startsWith(start)).length
    expect(lines).toEqual(
      expect.arrayContaining([
        'sentinel monitor mymaster 10.0.0.12 6379 2',
        'sentinel config-epoch mymaster 7',
        'sentinel leader-epoch mymaster 8',
        'sentinel current-epoch 8',
        'sentinel down-after-milliseconds mymaster 19000',
        'sentinel known-replica mymaster 10.0.0.13 6379',
      ]),
    )
    expect(count('sentinel down-after')).toBe(1)
    // It has forgotten redis-1, whose volume may be outdated.
    expect(count('sentinel known-replica')).toBe(2)
    expect(lines.join('\n')).not.toContain('auth-pass')
  })

  test('a sentinel without state knows all configured pods', () => {
    expect(linesOf(SENTINEL, 'known_replicas 10.0.0.10:6379 /nonexistent', environment('sentinel-0'))).toEqual([
      ...['10.0.0.11', '10.0.0.12'].map((host) => `sentinel known-replica mymaster ${host} 6379`),
      '',
    ])
  })

  test.each([
    ['while it joins another cluster', 'old:26379', ['old-1.old']],
    ['alone', '', []],
  ])('a sentinel forgets replicas whose names it could not start with: %s', (_, joined, kept) => {
    put('config/join', joined)
    const line = (host: string): string => `sentinel known-replica mymaster ${host} 6379`
    const state = put(
      'data/sentinel.conf',
      `sentinel monitor mymaster 10.0.0.10 6379 2\n${line('old-1.old')}\n${line('old-2.old')}\n`,
    )
    const answers = 'run_cli() { [ "$2" != old-1.old ] || echo PONG; }'
    const lines = linesOf(SENTINEL, `${answers}\nknown_replicas 10.0.0.10:6379 ${state}`, environment('sentinel-0'))
    expect(lines.filter(Boolean)).toEqual(kept.map(line))
  })

  test.each([
    ['10.0.0.11', 'no'],
    ['fd00::1:2', 'no'],
    ['old-0.old', 'yes'],
  ])('a sentinel whose master is %s takes names: %s', (host, takes) => {
    const text = shell(command, SENTINEL, `sentinel_conf ${host}:6379 /nonexistent`, { env: environment('sentinel-0') })
    expect(text.includes('sentinel resolve-hostnames yes') ? 'yes' : 'no').toBe(takes)
  })

  test.each([
    ['', '', '', /^$/],
    ['true', '/own', '', /^sentinel notification-script mymaster \/own\n$/],
    ['true', '', '/own', /^sentinel notification-script mymaster ".*failover-hook.sh"\n$/],
    ['false', '/own', '', /^sentinel notification-script mymaster \/own\n$/],
    ['off', '', '', /^.*ERROR: the setting failover-hook is 'off'. Set it to true or false.\n$/],
  ])("failover-hook=%j with the user's script in a line %j or a variable %j", (setting, own, variable, expected) => {
    put('config/failover-hook', setting)
    if (own) put('config/sentinel.conf', `sentinel notification-script %MASTER% ${own}`)
    const text = '(check_failover_hook; sentinel_conf 10.0.0.10:6379 /nonexistent | grep notification-script) || :'
    const env = { ...environment('sentinel-0'), SWITCHMASTER_NOTIFICATION_SCRIPT: variable }
    expect(shell(command, SENTINEL, text, { env })).toMatch(expected)
  })

  test('what a sentinel remembers outlives a full disk', () => {
    const state = put('sentinel.conf', 'remembered')
    symlinkSync('/dev/full', `${state}.new`)
    const ended = `if replace_file ${state} cut; then echo replaced; else cat ${state}; fi`
    expect(linesOf(SENTINEL, ended, environment('sentinel-2'))).toEqual(['remembered'])
  })

  test('addresses of Services that were created anew take the place of the old ones', () => {
    const old = put('data/addresses', 'redis-0 10.0.0.10 6379\nredis-1 10.0.0.11 6379\n')
    const state = put(
      'data/sentinel.conf',
      'sentinel monitor mymaster 10.0.0.10 6379 2\nsentinel known-replica mymaster 10.0.0.11 6379\nsentinel current-epoch 3\n',
    )
    const env = { ...environment('sentinel-0'), ...services('', '10.7.7') }
    expect(shell(command, SENTINEL, `with_current_addresses ${state} ${old}`, { env })).toBe(
      'sentinel monitor mymaster 10.7.7.10 6379 2\nsentinel known-replica mymaster 10.7.7.11 6379\nsentinel current-epoch 3\n',
    )
  })

  test('a sentinel forgets a replica whose Service has been removed', () => {
    const old = put('addresses', 'redis-1 10.0.0.11 6379 6379\nredis-7 10.0.0.17 6379 6379\n')
    const lines = ['10.0.0.11', '10.0.0.17', '10.9.9.9'].map((host) => `sentinel known-replica mymaster ${host} 6379\n`)
    const state = put('sentinel.conf', lines.join(''))
    expect(shell(command, SENTINEL, `with_current_addresses ${state} ${old}`, { env: environment('sentinel-0') })).toBe(
      `${lines[0]}${lines[2]}`,
    )
  })
})
