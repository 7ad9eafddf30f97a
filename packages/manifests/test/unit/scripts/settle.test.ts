import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, test } from 'vitest'
import { SHELLS, shell } from './shells.js'

let folder: string
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'switchmaster-settle-'))
  writeFileSync(join(folder, 'synced'), '')
})
afterEach(() => rmSync(folder, { recursive: true, force: true }))

describe.each(SHELLS.map((command) => [command.join(' '), command] as const))('in %s', (_, command) => {
  /** What a replica tells its server that sees itself and its master so. */
  const told = (itself: string, master: string): string =>
    shell(
      command,
      ['lib', 'core-switchover', 'redis-state'],
      `STATE_DIR=$FOLDER node_role=slave node_link=down node_down_for=3 node_has_keys=some node_priority=100 node_master=10.0.0.11:6379
      ${itself}
      log() { :; }; name_of() { echo redis-1; }; redis_fact() { echo "redis $1 10.0.0.11:6379 ${master}"; }
      ask_self() { echo "$*" >&3; echo OK; }
      forbid_promotion_if_stale 3>&1`,
      { env: { FOLDER: folder } },
    )

  test('a replica that was emptied by a copy it cannot read may not be promoted, and has no data from then on', () => {
    expect(told("node_has_keys=''", 'serves master 12 900 - -')).toBe('CONFIG SET replica-priority 0\n')
    expect(existsSync(join(folder, 'synced'))).toBe(false)
    expect(told("node_has_keys='' node_priority=0", 'serves master 12 900 - -')).toBe('')
  })

  test('the last copy counts as data after its wait, even if its first sync was never recorded', () => {
    const script = `STATE_DIR=$FOLDER node_role=slave node_link=down node_has_keys=yes node_master=gone:1; rm "$FOLDER/synced"
      refusal_by_master() { :; }; named_master_and_epoch() { echo gone:1 0; }; node_replies() { false; }
      track_fault() { monitor_fault_seconds=60; }; restart_server() { ls "$FOLDER"; }; repair_role`
    expect(shell(command, ['lib', 'core-data', 'redis-state'], script, { env: { FOLDER: folder } })).toBe(
      'outlived\nsynced\n',
    )
  })

  test('one that has not followed since it started, or was master, may not be promoted while its master is there', () => {
    expect(told('node_down_for=-1', 'serves master 12 900 - -')).toBe('CONFIG SET replica-priority 0\n')
    expect(told('node_down_for=-1 node_priority=0', 'serves master 12 900 - -')).toBe('')
    expect(told('node_down_for=-1', 'absent')).toBe('')
  })

  test.each([
    ['allow_promotion_if_synced', 'node_link=up node_priority=0 monitor_sync_goal=0', 100],
    ['forbid_promotion_if_stale', 'node_link=down node_priority=100', 0],
  ])('%s asks again at each poll until the server confirms the priority', (step, state, priority) => {
    const script = `STATE_DIR=$FOLDER node_role=slave ${state}
      log() { :; }; name_of() { :; }; redis_fact() { echo 'redis a a serves master 12'; }
      ask_self() { echo "$*" >&3; echo "$answer"; }
      for answer in '' LOADING OK OK; do [ -n "$monitor_eligible" ] || ${step} 3>&1; done`
    expect(shell(command, ['lib', 'core-switchover', 'redis-state'], script, { env: { FOLDER: folder } })).toBe(
      `CONFIG SET replica-priority ${priority}\n`.repeat(3),
    )
  })

  test.each([
    ['that has lost its link a moment ago', '', 'serves master 12 900 - -'],
    ['that follows', 'node_link=up node_down_for=-1', 'serves master 12 900 - -'],
    ['whose master has nothing either', "node_has_keys=''", 'serves master 0 900 - -'],
    ['whose master is gone', "node_has_keys=''", 'absent'],
  ])('one %s stays as it is', (_, itself, master) => {
    expect(told(itself, master)).toBe('')
  })
})
