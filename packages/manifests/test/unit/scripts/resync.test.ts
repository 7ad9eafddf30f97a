import { describe, expect, test } from 'vitest'
import { render } from '../../../src/render/render.js'
import { SHELLS, shell } from './shells.js'

const LINKED = 'master_link_status:up aof_enabled:1 slave_repl_offset:100'
const LONG_DOWN = 'master_link_status:down master_link_down_since_seconds:500'
const RECEIVING = `${LONG_DOWN} master_sync_in_progress:1 master_sync_read_bytes:5000000000 master_sync_total_bytes:-1`
const FAILED = `${LINKED} aof_last_bgrewrite_status:err`

describe.each(SHELLS.map((command) => [command.join(' '), command] as const))('in %s', (_, command) => {
  /** Polls a replica every five seconds, and runs the step each time. Its master is at offset 100, and does not reply to PING. */
  const polled = (step: string, infos: readonly string[]): string[] => {
    const script = `cd "$(mktemp -d)"; trap 'rm -r "$PWD"' EXIT; RUN_DIR=. STATE_DIR=. FALLBACK_CONF=none monitor_discovered=yes now=0
      date() { echo "$now"; }; sleep() { :; }; log() { :; }; is_redis_6() { false; }; aof_is_incomplete() { false; }
      ask_self() { if [ "$1" = INFO ]; then printf '%s\\r\\n' role:slave master_host:a master_port:1 $info; else echo "$* at $now"; fi; }
      ask_node() { [ "$2" = PING ] || echo master_repl_offset:100; }
      named_master_and_epoch() { echo a:1 0; }; name_of() { echo redis-1; }; redis_fact() { :; }
      for info in '${infos.join("' '")}'; do poll_server; track_resync; ${step}; now=$((now + 5)); done`
    return shell(command, ['lib', 'core-discovery', 'core-data', 'redis-state'], script).split('\n').filter(Boolean)
  }
  const readiness = (...infos: string[]): string[] => polled('write_readiness; cat state', infos)
  const REPAIR = '[ "$node_loading" = 1 ] || repair_role'

  test('a replica catches up after every resync before it is ready', () => {
    expect(readiness(LINKED, RECEIVING, `${LINKED} slave_repl_offset:40`, LINKED)).toEqual([
      'ready slave',
      'not ready: receiving a snapshot (5000000000 bytes)',
      'not ready: catching up with its master, at offset 40 of 100',
      'ready slave',
    ])
  })

  test('a ready replica does not ask its master', () => {
    const step = 'write_readiness 3>&1; ask_node() { echo asked >&3; }'
    expect(polled(step, [LINKED, LINKED, `${LINKED} master_replid:new`])).toEqual([])
  })

  test('a failed rewrite makes a pod unready only after a resync', () => {
    expect(readiness(FAILED, `${FAILED} aof_rewrite_scheduled:1`, LINKED)).toEqual([
      'ready slave',
      'not ready: incomplete files, and the last AOF rewrite failed',
      'ready slave',
    ])
  })

  test('a fence does not wait for a rewrite that fails', () => {
    expect(polled(`: >fenced; ${REPAIR}`, [`${FAILED} aof_rewrite_scheduled:1`])).toContain('SHUTDOWN FORCE at 0')
  })

  test('a replica restarts only after a lasting silence of its master, which a load or a transfer interrupts', () => {
    expect(polled(REPAIR, [LONG_DOWN, LONG_DOWN, LONG_DOWN])).toEqual(['SHUTDOWN at 10'])
    expect(polled(REPAIR, [LONG_DOWN, `${LONG_DOWN} loading:1`, LONG_DOWN])).toEqual([])
    expect(polled(REPAIR, [LONG_DOWN, RECEIVING, RECEIVING, RECEIVING, LONG_DOWN])).toEqual([])
  })

  test('a transfer continues although the master refuses new connections', () => {
    const step = `redis_fact() { echo 'redis redis-1 a:1 refuses WRONGPASS'; }; ${REPAIR}`
    expect(polled(step, [RECEIVING, RECEIVING, LONG_DOWN, LONG_DOWN])).toEqual(['SHUTDOWN at 15'])
  })
})

test('every Service that can lead to the master does so while its pod is unready', () => {
  const readyOnly = render({ overlays: ['role-labels'], noPassword: true }).filter(
    (object) => object.kind === 'Service' && !object.spec?.publishNotReadyAddresses,
  )
  expect(readyOnly.map(({ metadata }) => metadata.name).sort()).toEqual(['redis-ro', 'redis-sentinel'])
})
