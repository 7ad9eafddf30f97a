import { describe, expect, test } from 'vitest'
import { BASE, SHELLS, shell } from './shells.js'

const HEALTHY =
  'aof_enabled:1 aof_rewrite_in_progress:0 aof_rewrite_scheduled:0 aof_last_bgrewrite_status:ok aof_last_write_status:ok role:slave'

describe.each(SHELLS.map((command) => [command.join(' '), command] as const))('in %s', (_, command) => {
  const run = (text: string, env = {}) =>
    shell(command, ['core', 'core-process'], text, { env: { SELF: 'a', ...env } }).trim()

  test.each([
    ['a working AOF', HEALTHY, 'default', 'skips'],
    ['a failed rewrite', HEALTHY.replace('bgrewrite_status:ok', 'bgrewrite_status:err'), 'default', 'saves'],
    ['a pending rewrite', HEALTHY.replace('scheduled:0', 'scheduled:1'), 'default', 'saves'],
    ['a failed write', HEALTHY.replace('last_write_status:ok', 'last_write_status:err'), 'default', 'saves'],
    ['its own shutdown-on-sigterm', HEALTHY, 'save', 'saves'],
    ['no room for it', `${HEALTHY.replace('scheduled:0', 'scheduled:1')} full`, 'save', 'skips'],
    ['no room for it, and no AOF', `${HEALTHY.replace('enabled:1', 'enabled:0')} full`, 'default', 'saves'],
  ])('the final snapshot of a replica with %s', (_, INFO, ON_SIGTERM, expected) => {
    const text = `room_for_copy() { :; }; has_free_space() { ${!INFO.endsWith('full')}; }
      ask_redis() { echo "$4"; if [ "$4" = save ]; then sed -n 's/^save //p' "${BASE}defaults.conf"; else echo "$ON_SIGTERM"; fi; }
      if final_snapshot_is_useless "$INFO"; then echo skips; else echo saves; fi`
    expect(run(text, { INFO, ON_SIGTERM })).toBe(expected)
  })

  test.each([
    ['redis-aof-rewrite', 'master', true, ''],
    ['redis-aof-rewrite', 'master', false, '-USR1 7'],
    ['redis-aof-rewrite', 'slave', true, '-USR1 7'],
    ['redis-rdb-to-slaves', 'master', false, ''],
    ['redis-server', 'slave', false, ''],
  ])('the signal for %s on a new %s (incomplete AOF: %s)', (title, role, isIncomplete, expected) => {
    const text = `read_line() { REPLY='${title} *:6379'; }; aof_is_incomplete() { ${isIncomplete}; }; kill() { echo "$*"; }; log() { :; }
      cancel_children 7 ${role}`
    expect(run(text)).toBe(expected)
  })
})
