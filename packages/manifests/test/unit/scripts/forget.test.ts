import { describe, expect, test } from 'vitest'
import { SHELLS, shell } from './shells.js'

const replica = (pod: number, flags = 'slave', downMs = 0): string =>
  `name\nredis-${pod}\nflags\n${flags}\n${downMs ? `s-down-time\n${downMs}\n` : ''}master-link-status\nok\n`

const [PRESENT, REMOVED] = [replica(1) + replica(2), replica(3, 's_down,slave', 11_000)]

describe.each(SHELLS.map((command) => [command.join(' '), command] as const))('in %s', (_, command) => {
  /** Whether sentinel-0 resets itself. It lists `replicas`, and sentinel-2 says `peer` where that is given. */
  const resets = (replicas: string, { peer = '', now = 0 } = {}): boolean =>
    shell(
      command,
      ['core', 'sentinel-state'],
      `SELF=sentinel-0 SENTINELS=3 REPLICAS=3 PREFIX= MASTER_NAME=mymaster FAILOVER_TIMEOUT_MS=10000
      date() { echo ${now}; }
      log() { :; }
      sentinel_names() { echo sentinel-0 sentinel-1 sentinel-2; }
      name_of() { echo "$1"; }
      is_spare() { [ "\${1#redis-}" -ge 3 ]; }
      ask_self() { if [ "$2" = RESET ]; then echo reset >&3; echo 1; else printf %s "$LISTED"; fi; }
      ask_sentinel() { if [ "$1" = sentinel-2 ] && [ -n "$PEER" ]; then printf %s "$PEER"; else printf 'OK 3 usable\\nflags\\nmaster\\n%s' "$LISTED"; fi; }
      forget_removed_pods 3>&1`,
      { env: { LISTED: replicas, PEER: peer } },
    ).includes('reset')

  test('a sentinel forgets a removed pod in its own turn', () => {
    expect([0, 10, 20, 30].map((now) => resets(PRESENT + REMOVED, { now }))).toEqual([true, false, false, true])
  })

  test('it forgets no pod that is configured, or has only just gone', () => {
    expect(resets(PRESENT + replica(0, 's_down,slave', 99_000))).toBe(false)
    expect(resets(PRESENT + replica(3, 's_down,slave', 2000))).toBe(false)
    expect(resets(replica(1) + replica(2, 's_down,slave', 3000) + REMOVED)).toBe(false)
  })

  test.each([
    ['has just been reset', `OK 1 usable\nflags\nmaster\n${PRESENT}`],
    ['runs a failover', `OK 3 usable\nflags\nmaster,failover_in_progress\n${PRESENT}`],
    ['lacks a replica', `OK 3 usable\nflags\nmaster\n${replica(1)}`],
  ])('it waits while another sentinel %s', (_, peer) => {
    expect(resets(PRESENT + REMOVED, { peer })).toBe(false)
  })
})
