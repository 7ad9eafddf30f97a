import { describe, expect, test } from 'vitest'
import { SHELLS, shell } from './shells.js'

const info = (
  offset: number,
  size: number,
  { role = 'slave', link = 'up', replicas = 0, id = 'one', loading = 0, rewriting = 0 } = {},
) =>
  [
    `loading:${loading}`,
    `aof_rewrite_in_progress:${rewriting}`,
    `aof_current_size:${size}`,
    'aof_buffer_length:0',
    `role:${role}`,
    ...(role === 'slave' ? [`master_link_status:${link}`] : []),
    `connected_slaves:${replicas}`,
    `master_replid:${id}`,
    `master_repl_offset:${offset}`,
    '',
  ].join('\r\n')

describe.each(SHELLS.map((command) => [command.join(' '), command] as const))('in %s', (_, command) => {
  /** ROLE HISTORY OFFSET of a node that has given these replies, and has left an AOF of 100 bytes. */
  const positionAfter = (replies: readonly string[], then = ':'): string => {
    const script = `cd "$(mktemp -d)"; trap 'rm -r "$PWD"' EXIT; STATE_DIR=. data_folder=. data_persistence=aof
      mkdir appendonlydir; aof=appendonlydir/appendonly.aof
      : >$aof.manifest; printf %40s >$aof.1.base.rdb; printf %60s >$aof.1.incr.aof
      record_position; ${then}; position_of_files | cut -d ' ' -f 2,4,5`
    return shell(command, ['core', 'core-data'], script, { input: replies.join('') }).trim()
  }
  const master = { role: 'master', id: 'two' }

  test.each([
    ['adds what the AOF has gained since the record', [info(10, 50), info(500, 70)], 'slave one 530'],
    ['subtracts what the AOF has lost', [info(500, 130)], 'slave one 470'],
    ['ignores a replica without a link', [info(500, 100), info(1, 100, { link: 'down', id: 'x' })], 'slave one 500'],
    ['ignores a server that loads', [info(500, 100), info(0, 0, { ...master, loading: 1 })], 'slave one 500'],
    ['keeps its history while a master has no replica', [info(500, 100), info(7, 100, master)], 'master one 500'],
    [
      'takes the history that a replica follows',
      [info(500, 100), info(7, 100, { ...master, replicas: 1 })],
      'master two 7',
    ],
    ['is unknown for a volume of 0.4.0', [], 'slave - 0'],
  ])('the position %s', (_, replies, expected) => {
    expect(positionAfter(replies)).toBe(expected)
  })

  test('the size of an AOF that was rewritten after the record says nothing', () => {
    expect(positionAfter([info(500, 70)], 'touch -t 202001010000 alive')).toBe('slave one 500')
  })

  test('a rewrite within the second of the record counts too', () => {
    const then = 'sleep 0.02; touch $aof.1.base.rdb'
    expect(positionAfter([info(500, 9000)], then)).toBe('slave one 500')
  })

  test.each([
    ['is still running', 100, 'printf %25s >>$aof.1.incr.aof'],
    ['has ended', 9000, 'mv $aof.1.incr.aof $aof.2.incr.aof; printf %25s >>$aof.2.incr.aof'],
    ['of the first sync has ended', 0, 'mv $aof.1.incr.aof $aof.2.incr.aof; printf %25s >>$aof.2.incr.aof'],
  ])('the writes after a record during a rewrite count when the rewrite %s', (_, size, then) => {
    expect(positionAfter([info(500, size, { rewriting: 1 })], then)).toBe('slave one 525')
  })

  test.each([
    ['has never synced', ': >$aof.1.incr.aof', 'blank'],
    ['has only writes of its own', 'echo x >$aof.1.incr.aof', 'blank'],
    ['has rewritten its empty AOF', ': >$aof.2.incr.aof', 'blank'],
    [
      'has not written the AOF of its sync',
      'echo x >appendonlydir/temp-appendonly.aof.incr; data_incomplete=yes',
      'blank',
    ],
    ['has synced and received writes', 'echo x >$aof.2.incr.aof', 'data'],
  ])('without a record, a replica that %s', (_, files, expected) => {
    const script = `cd "$(mktemp -d)"; trap 'rm -r "$PWD"' EXIT; STATE_DIR=. data_folder=. data_persistence=aof
      mkdir appendonlydir; aof=appendonlydir/appendonly.aof; ${files}; data_state`
    expect(shell(command, ['core', 'core-data'], script)).toBe(`${expected}\n`)
  })

  test.each([
    ['a replica of the same history', 'slave 900 now 5', 3, false],
    ['a replica whose master has restarted', 'slave 900 other 5', 3, false],
    ['a replica that was behind the promoted one', 'slave 900 before 100', 3, false],
    ['a replica that was ahead of the promoted one', 'slave 900 before 101', 3, true],
    ['a master after an ordinary failover', 'master 900 before 500', 3, false],
    ['a master whose successor has started from its files', 'master 900 other 5', 3, true],
    ['a node that has missed a recover', 'slave 1799999999 - 0', 1_800_000_000, true],
    ['a node that has replicated since a recover', 'slave 1800000900 other 5', 1_800_000_001, false],
  ])('%s (%s, epoch %i) keeps its files aside: %s', (_, position, epoch, expected) => {
    const input = `sentinel a names b:1 ${epoch}\nmaster_replid:now\r\nmaster_replid2:before\r\nsecond_repl_offset:101\r\n`
    const script = `if master_may_lack '1 ${position}' ${position.split(' ')[2]}; then echo true; else echo false; fi`
    expect(shell(command, ['core', 'core-data'], script, { input })).toBe(`${expected}\n`)
  })
})
