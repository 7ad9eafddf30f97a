import { describe, expect, test } from 'vitest'
import { SHELLS, shell } from './shells.js'

/** What redis-cli prints for SENTINEL MASTER: names and values, a line each. */
const MASTER = 'name\nmymaster\nip\n10.0.0.9\nport\n6379\nconfig-epoch\n4\n'

describe.each(SHELLS.map((command) => ({ command, name: command.join(' ') })))('in $name', ({ command }) => {
  const factOf = (printed: string): string => {
    const script = `ask_sentinel() { cat >/dev/null; printf '%s' "$PRINTED"; }; sentinel_fact sentinel-1`
    return shell(command, ['lib', 'core-discovery'], script, { env: { PRINTED: printed } }).trim()
  }

  test('a sentinel is believed about the address when it is asked for that, and about the epoch when asked for all', () => {
    // In a failover its leader has the old address beside the new epoch.
    expect(factOf(`10.0.0.7\n6379\n${MASTER}`)).toBe('sentinel sentinel-1 names 10.0.0.7:6379 4')
  })

  test('a pod asks its own server beside it, since some networks let none reach itself by its Service', () => {
    const asking = 'run_cli() { cat >/dev/null; echo "$2" >&3; }'
    for (const [pod, fact] of [
      ['sentinel-1', 'sentinel_fact'],
      ['redis-1', 'redis_fact'],
    ])
      expect(
        shell(command, ['lib', 'core-discovery'], `${asking}; ${fact} ${pod} 3>&1 >/dev/null </dev/null`, {
          env: { POD_NAME: pod ?? '' },
        }),
      ).toBe('127.0.0.1\n')
  })

  test('a sentinel says which replicas it reaches, and is absent if nothing listens', () => {
    const replica = (ip: string, flags: string) => `name\nany\nip\n${ip}\nport\n6379\nflags\n${flags}\n`
    const replicas = replica('10.0.0.1', 'slave') + replica('10.0.0.2', 's_down,slave')
    expect(factOf(`10.0.0.7\n6379\n${MASTER}${replicas}`).split('\n').slice(1)).toEqual([
      'replica 10.0.0.1:6379 up',
      'replica 10.0.0.2:6379 down',
    ])
    expect(factOf('Could not connect to Redis at 10.0.1.1:26379: Connection refused\n')).toBe(
      'sentinel sentinel-1 absent',
    )
  })

  test.each([
    ['down master_link_down_since_seconds:12 slave_repl_offset:90', 'down'],
    ['down master_link_down_since_seconds:13 slave_repl_offset:90', 'stale'],
    ['down master_link_down_since_seconds:5 slave_repl_offset:1', 'stale'],
    ['down master_link_down_since_seconds:-1', 'never'],
    ['up master_last_io_seconds_ago:12', 'up'],
    ['up master_last_io_seconds_ago:13', 'stale'],
  ])('beside files that are ten seconds old, a link that is %s counts as %s', (link, state) => {
    const script = `ask_redis() { printf '%s\\n' role:slave master_link_status:${link}; }
      address_of() { echo a; }; date() { echo 110; }; data_saved_until=100; redis_fact a`
    expect(shell(command, ['core', 'core-discovery'], script).split(' ')[7]).toBe(state)
  })

  test.each([
    [11_000, 'up'],
    [12_000, 'up excluded'],
  ])('a replica whose link has been down for %i ms is %s', (downMs, state) => {
    const rest = `s-down-time 1000 down-after-milliseconds 1000 name a ip a port 1 flags slave master-link-down-time ${downMs}`
    expect(factOf(`10.0.0.7\n6379\n${MASTER}${rest.replaceAll(' ', '\n')}`).split('\n')[1]).toBe(`replica a:1 ${state}`)
  })

  test('half an answer is none: the first question may be lost while the server starts', () => {
    expect(factOf(MASTER)).toBe('sentinel sentinel-1 silent')
    expect(factOf('10.0.0.7\n6379\n')).toBe('sentinel sentinel-1 silent')
    expect(factOf('')).toBe('sentinel sentinel-1 silent')
  })

  test('a sentinel that knows no master says so, and one that wants a password says that', () => {
    const unknown = 'ERR No such master with that name'
    expect(factOf(`\n${unknown}\n\n`)).toBe('sentinel sentinel-1 unknowing')
    expect(factOf(`${unknown}\n\n`)).toBe('sentinel sentinel-1 unknowing')
    const refusal = 'NOAUTH Authentication required.'
    expect(factOf(`${refusal}\n\n${refusal}\n\n`)).toBe(`sentinel sentinel-1 refuses ${refusal}`)
  })

  test('a redis pod that refuses the connection is absent; one that says nothing may be alive', () => {
    const fact = (printed: string): string =>
      shell(
        command,
        ['lib', 'core-discovery'],
        'ask_redis() { cat; }\naddress_of() { echo 10.0.0.7:6379; }\nredis_fact redis-1',
        {
          input: printed,
        },
      ).trim()
    expect(fact('Could not connect to Redis at 10.0.0.7:6379: Connection refused\n')).toBe(
      'redis redis-1 10.0.0.7:6379 absent',
    )
    expect(fact('')).toBe('redis redis-1 10.0.0.7:6379 silent')
    expect(fact('NOAUTH Authentication required.\n')).toBe(
      'redis redis-1 10.0.0.7:6379 refuses NOAUTH Authentication required.',
    )
    // Before an answer, where only the server has no password: it would refuse a replica.
    const failed = 'AUTH failed: ERR AUTH <password> called without any password configured for the default user.'
    expect(fact(`${failed}\nrole:master\r\nuptime_in_seconds:9\r\n`)).toBe(
      `redis redis-1 10.0.0.7:6379 refuses ${failed}`,
    )
    const certificate = 'Could not connect to Redis at 10.0.0.7:6379: SSL_connect failed: certificate verify failed'
    expect(fact(`${certificate}\n`)).toBe(`redis redis-1 10.0.0.7:6379 refuses ${certificate}`)
    const full = 'ERR max number of clients reached'
    for (const said of [full, `AUTH failed: ${full}`, `AUTH failed: ${full}\nError: \nError: Broken pipe`]) {
      expect(fact(`${said}\n`)).toBe('redis redis-1 10.0.0.7:6379 silent')
    }
    expect(fact('role:master\r\nuptime_in_seconds:9\r\ndb0:keys=3,expires=0\r\n')).toBe(
      'redis redis-1 10.0.0.7:6379 serves master 3 9 - -',
    )
  })
})
