import { describe, expect, test } from 'vitest'
import { SHELLS, shell } from './shells.js'

const info = (offset: number, { role = 'master', state = 'online', replid = 'one' } = {}): string =>
  [
    '# Replication',
    `role:${role}`,
    `slave0:ip=fd00::1,port=6379,state=${state},offset=1,lag=0`,
    `master_replid:${replid}`,
    'master_replid2:before',
    `master_repl_offset:${offset}`,
    'repl_backlog_active:1',
    '',
  ].join('\r\n')

describe.each(SHELLS.map((command) => [command.join(' '), command] as const))('in %s', (_, command) => {
  /** How far a master with one replica was when it last saw that replica, once it looks again. */
  const followedUpTo = (answers: readonly string[], meanwhile = ':'): number => {
    const script = `cd "$(mktemp -d)"; trap 'rm -r "$PWD"' EXIT; RUN_DIR=. STATE_DIR=. AUTH_DIR=. CONFIG_DIR=.
      monitor_pod_count=3 node_role=master node_link='' node_replica_count=1 node_replid=one monitor_readiness='ready master' node_replicas=' fd00::1:6379 ' node_replica_offsets='fd00::1:6379=0 '
      ask_self() { printf %s "$ANSWERS"; }
      ${meanwhile}
      await_change 5
      echo "\${node_replica_offsets#fd00::1:6379=}"`
    const parts = ['lib', 'credentials', 'pod-users', 'redis-state']
    return Number(shell(command, parts, script, { env: { ANSWERS: answers.join('') } }))
  }
  const steady = [1, 2, 3, 4, 5, 6, 7, 8].map((offset) => info(offset))

  test('a server at which nothing changes is looked at when the time is up', () => {
    expect(followedUpTo(steady)).toBe(6)
  })

  test.each([{ role: 'slave' }, { state: 'wait_bgsave' }, { replid: 'another' }])('at once for %j', (change) => {
    expect(followedUpTo([info(1), info(2, change), info(3)])).toBe(1)
  })

  test('a replica that had left before has not followed any further', () => {
    expect(followedUpTo(steady, "node_replicas=' fd00::2:6379 '")).toBe(0)
  })

  test('a server that answers no more is looked at', () => {
    expect(followedUpTo([])).toBe(0)
  })

  test.each([
    ': >fenced',
    'echo new >password',
    'echo new >sentinel-password',
    'USERS=users; echo program >users; echo new >program-password',
  ])('within seconds of %s', (meanwhile) => {
    expect(followedUpTo(steady, meanwhile)).toBe(3)
  })

  test.each([
    ['redis-1', true],
    ['redis-0, redis-1', true],
    ['redis-1,redis-2', true],
    ['redis-10, my-redis-1', false],
  ])('the list %j fences redis-1: %s', (list, isFenced) => {
    const script = `read_line() { REPLY='${list}'; }; if is_fenced; then echo true; else echo false; fi`
    expect(shell(command, ['lib'], script, { env: { POD_NAME: 'redis-1' } })).toBe(`${isFenced}\n`)
  })
})
