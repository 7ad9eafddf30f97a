import { describe, expect, test } from 'vitest'
import { SHELLS, shell } from './shells.js'

const LIBRARIES = ['core', 'core-discovery', 'core-switchover']

const INFO = (...replicas: readonly string[]): string =>
  ['# Replication', 'role:master', ...replicas, 'master_replid:ours', 'master_repl_offset:120', ''].join('\r\n')

const replica = (index: number, ip: string, offset: number, state = 'online'): string =>
  `slave${index}:ip=${ip},port=6379,state=${state},offset=${offset},lag=0`

/** Whether the replicas have caught up, after so many tries of thirty that are left; `own` is what each says itself. */
const caughtUp = (
  command: (typeof SHELLS)[number],
  info: string,
  { triesLeft = 30, chosen = '', own = '' } = {},
): boolean =>
  shell(
    command,
    LIBRARIES,
    `ask_old_master() { cat; }
    replication_of() { printf '%s\\r\\n' ${own}; }
    switch_tries_left=${triesLeft} switch_target=${chosen}
    if replicas_caught_up; then echo yes; else echo no; fi`,
    { input: info },
  ).trim() === 'yes'

/** Stands for the steps from the verification on, which the hook shares. */
const MOVE = `sentinel_names() { :; }; read_view() { view_master=\${switch_new:-$NAMED:6379} view_flags=\${FLAGS:-} view_script=; }
  complete_move() { [ "$(ask_old_master MOVE "$new_master")" = OK ]; }; drain_clients() { false; }`

/** A switchover whose servers do this, in parts of the shell; returns how it ended, and what it told the old master. */
const handedOver = (command: (typeof SHELLS)[number], servers: string): readonly string[] =>
  shell(
    command,
    LIBRARIES,
    `MASTER_NAME=mymaster switch_sentinel=sentinel-0 switch_old=redis-0 switch_step_began=$(date +%s)
    log() { echo "$*"; }
    sleep() { :; }
    replicas_caught_up() { switch_old_info=; }
    connected_replicas() { echo 10.0.0.11:6379; }
    replication_of() { :; }
    continues_history() { :; }
    find_promoted_replica() { switch_new=10.0.0.11:6379; }
    ask_old_master() { echo "$*" >&3; echo OK; }
    address_of() { echo 10.0.0.10:6379; }
    ask_sentinel() { echo OK; }
    FLAGS=master NAMED=10.0.0.10 switch_named=10.0.0.10:6379 switch_new_info=
    ${MOVE}
    ${servers}
    { hand_over; echo "ended with $?"; } 3>&1`,
  )
    .trim()
    .split('\n')

/** A replica as a sentinel lists it. */
type Listed = readonly [flags: string, priority: number, offset?: number]

describe.each(SHELLS.map((command) => [command.join(' '), command] as const))('in %s', (_, command) => {
  const [even, behind] = [replica(0, '10.0.0.11', 120), replica(1, '10.0.0.12', 100)]

  test('a switchover waits for all replicas, and after a second for one', () => {
    expect(caughtUp(command, INFO(even, replica(1, '10.0.0.12', 120)))).toBe(true)
    expect(caughtUp(command, INFO(even, behind))).toBe(false)
    expect(caughtUp(command, INFO(even, behind), { triesLeft: 15 })).toBe(true)
    expect(caughtUp(command, INFO(behind), { triesLeft: 15 })).toBe(false)
    expect(caughtUp(command, INFO(), { triesLeft: 15 })).toBe(false)
  })

  test('a replica that says itself that it has everything is not waited for until it has told its master', () => {
    const bySaying = (own: string, triesLeft = 30) => caughtUp(command, INFO(even, behind), { own, triesLeft })
    expect(bySaying('master_replid:ours master_repl_offset:120')).toBe(true)
    expect(bySaying('master_replid:ours master_repl_offset:119')).toBe(false)
    expect(bySaying('master_replid:another master_repl_offset:120')).toBe(false)
    expect(bySaying('master_replid:ours master_repl_offset:120', 29)).toBe(false)
  })

  test('one that has told its master already is not asked while clients wait', () => {
    const asked = shell(
      command,
      LIBRARIES,
      `switch_old_info=$(cat)
      replication_of() { echo "$1" >&3; }
      replicas_at_master_offset 3>&1`,
      { input: INFO(even, behind) },
    )
    expect(asked).toBe('10.0.0.12:6379\n')
  })

  test('for the one that the sentinels are going to choose it waits in any case', () => {
    expect(caughtUp(command, INFO(even, behind), { triesLeft: 15, chosen: '10.0.0.12:6379' })).toBe(false)
    expect(caughtUp(command, INFO(even, behind), { triesLeft: 15, chosen: '10.0.0.11:6379' })).toBe(true)
    expect(caughtUp(command, INFO(even), { triesLeft: 15, chosen: '10.0.0.12:6379' })).toBe(false)
  })

  test('followers are those that are online, under IPv6 addresses as well', () => {
    const info = INFO(even, replica(1, 'fd00::1:2', 120), replica(2, '10.0.0.13', 0, 'wait_bgsave'))
    expect(shell(command, LIBRARIES, 'switch_old_info=$(cat)\nconnected_replicas', { input: info })).toBe(
      '10.0.0.11:6379\nfd00::1:2:6379\n',
    )
  })

  test('a sentinel that is silent may have heard all the same: the master stays paused until somebody is promoted', () => {
    const told = handedOver(command, 'ask_sentinel() { :; }')
    expect(told).toEqual(['CLIENT PAUSE 10000 WRITE', 'MOVE 10.0.0.11:6379', 'ended with 0'])
  })

  test('a failover that takes long is waited for under further pauses', () => {
    const told = handedOver(
      command,
      `left=75 FLAGS=master,failover_in_progress
      find_promoted_replica() { left=$((left - 1)); switch_new=10.0.0.11:6379; [ $left -lt 0 ]; }`,
    )
    expect(told.filter((line) => line.startsWith('CLIENT PAUSE')).length).toBeGreaterThan(2)
    expect(told.at(-1)).toBe('ended with 0')
  })

  test('one that the sentinel has given up leaves the master as it was', () => {
    const told = handedOver(command, 'find_promoted_replica() { return 1; }')
    expect(told.slice(-2)).toEqual([
      'no switchover: sentinel-0 ended the failover without a promotion (its reply: OK)',
      'ended with 1',
    ])
  })

  test('one that ended with a master that did not follow leaves the old one paused, with what only it has', () => {
    const told = handedOver(
      command,
      'find_promoted_replica() { return 1; }\nNAMED=10.0.0.12 switch_deadline=$(($(date +%s) + 1))',
    )
    expect(told.slice(-2)).toEqual([
      'no switchover: sentinel-0 may still promote a replica (its reply: OK). If it does, writes accepted after the pause expires can be lost',
      'ended with 2',
    ])
  })

  /** After so many seconds, with these replicas as a sentinel lists them. The first two follow the master. */
  const replaceable = (seconds: number, ...replicas: readonly Listed[]): string => withSecond('100', seconds, replicas)

  /** The same, if the second follower says this priority itself, or nothing. `after` runs next. */
  const withSecond = (own: string, seconds: number, replicas: readonly Listed[], after = ''): string =>
    shell(
      command,
      LIBRARIES,
      `ask_sentinel() { cat; }
      ask_node() { :; }
      ask_old_master() { printf '%s' "$INFO_TEXT"; }
      replication_of() { case $1 in *.11:*) echo slave_priority:100 ;; *) ${own ? `echo slave_priority:${own}` : ':'} ;; esac; }
      date() { echo ${seconds}; }
      MASTER_NAME=mymaster switch_sentinel=sentinel-0 switch_step_began=0
      if has_eligible_replica; then echo yes; else echo no; fi
      ${after}`,
      {
        env: { INFO_TEXT: INFO(even, behind) },
        input: replicas
          .map(
            ([flags, priority, offset = 120], n) =>
              `ip\n10.0.0.${11 + n}\nport\n6379\nflags\n${flags}\nslave-priority\n${priority}\nslave-repl-offset\n${offset}\n`,
          )
          .join(''),
      },
    ).trim()

  test('nobody waits for a switchover before there is a replica that may be promoted', () => {
    expect(replaceable(0, ['slave', 0], ['slave', 100])).toBe('yes')
    expect(replaceable(0, ['slave', 0], ['s_down,slave', 100])).toBe('no')
    expect(replaceable(0)).toBe('no')
  })

  test('one that may be promoted and does not follow is waited for, and must not be preferred after that', () => {
    const beside = (seconds: number, follower: number, straggler: number) =>
      replaceable(seconds, ['slave', 0], ['slave', follower], ['slave', straggler, 100])
    expect(beside(0, 100, 0)).toBe('yes')
    expect(beside(2, 100, 100)).toBe('no')
    expect(beside(3, 100, 100)).toBe('yes')
    expect(beside(3, 102, 101)).toBe('no')
    expect(beside(3, 0, 101)).toBe('no')
  })

  test('a terminating follower is waited for until the sentinel knows that it must not be promoted', () => {
    const seenAs = (priority: number, seconds: number) =>
      withSecond('0', seconds, [
        ['slave', 100],
        ['slave', priority],
      ])
    expect([seenAs(100, 0), seenAs(100, 4), seenAs(0, 0)]).toEqual(['no', 'no', 'yes'])
  })

  test('a silent follower is waited for until it is down, and the handover then leaves it out', () => {
    const seenAs = (flags: string, seconds: number) =>
      withSecond(
        '',
        seconds,
        [
          ['slave', 100],
          [flags, 100],
        ],
        'connected_replicas',
      ).split('\n')
    expect(seenAs('slave', 0)[0]).toBe('no')
    expect(seenAs('s_down,slave', 0)).toEqual(['yes', '10.0.0.11:6379'])
    expect(seenAs('slave', 3)).toEqual(['yes', '10.0.0.11:6379', '10.0.0.12:6379'])
  })

  test('among equals Sentinel takes who has got furthest, in whatever history: that has to be one that follows', () => {
    expect(replaceable(3, ['slave', 100, 90], ['slave', 100, 120], ['slave', 100, 119])).toBe('yes')
    expect(replaceable(3, ['slave', 100, 90], ['slave', 100, 120], ['slave', 100, 120])).toBe('no')
    expect(replaceable(3, ['slave', 100, 90], ['slave', 100, 120], ['slave', 100, 1000])).toBe('no')
    expect(replaceable(3, ['slave', 1, 90], ['slave', 100, 120], ['slave', 100, 1000])).toBe('yes')
  })

  test('a master that is silent is called so, and not one without a replica', () => {
    const said = shell(
      command,
      LIBRARIES,
      `log() { echo "$*"; }
      sleep() { :; }
      previous_failover_is_over() { switch_named=10.0.0.10:6379; }
      address_of() { echo 10.0.0.10:6379; }
      pick_sentinel() { echo sentinel-0; }
      ask_old_master() { :; }
      ask_sentinel() { :; }
      MASTER_NAME=mymaster
      switch_over redis-0 || :`,
    )
    expect(said).toBe('no switchover: redis-0 does not reply\n')
  })

  test('in a pod that has to end soon nothing is waited for any longer, and the master accepts nothing', () => {
    const told = handedOver(
      command,
      'find_promoted_replica() { return 1; }\nFLAGS=master,failover_in_progress switch_deadline=0',
    )
    expect(told).toEqual([
      'CLIENT PAUSE 10000 WRITE',
      'no switchover: sentinel-0 may still promote a replica (its reply: OK). If it does, writes accepted after the pause expires can be lost',
      'ended with 2',
    ])
  })

  /** A whole switchover with servers that do this; returns its log, what it told the master, and its exit status. */
  const switched = (servers: string): string =>
    shell(
      command,
      LIBRARIES,
      `MASTER_NAME=mymaster now=100 unanswered=
      date() { echo $now; }; log() { echo "$*"; }; sleep() { :; }
      address_of() { echo 10.0.0.10:6379; }; named_master() { :; }; pick_sentinel() { echo sentinel-0; }
      previous_failover_is_over() { switch_named=10.0.0.10:6379; }; has_eligible_replica() { :; }; preflight() { :; }
      replicas_caught_up() { switch_old_info=; }; connected_replicas() { echo 10.0.0.11:6379; }; continues_history() { :; }
      find_promoted_replica() { switch_new=10.0.0.11:6379 switch_new_info=; }
      ask_old_master() { echo "$1 $2" >&3; [ "$1" = "$unanswered" ] || echo OK; }
      ask_sentinel() { echo "$3" >&3; echo OK; }
      ${MOVE}
      ${servers}
      { switch_over redis-0; echo "status $?"; } 3>&1`,
    )

  test('the failover is requested and completed under the pause', () => {
    expect(switched(':')).toMatch(/^CLIENT PAUSE\nFAILOVER\nCLIENT PAUSE\nMOVE .*\nswitched over.*\nstatus 0/)
  })

  test.each([
    [
      'the sentinels are too slow to report a master',
      'previous_failover_is_over() { switch_named=; }',
      'no majority of the sentinels',
    ],
    ['the pod has to end within five seconds', 'switch_deadline=105', 'too little of the termination grace period'],
  ])('nothing is paused if %s', (_, servers, reason) => {
    expect(switched(servers)).toMatch(new RegExp(`^no switchover: ${reason}.*\nstatus 1\n$`))
  })

  test.each([
    [100, 'status 0'],
    [0, 'status 1'],
  ])('a replica with priority %i, which the sentinel polls after ten seconds, gives %s', (priority, status) => {
    const servers = `has_eligible_replica() { [ $((now += 1)) -gt 110 ]; }; replica_priorities() { echo a ${priority}; }`
    expect(switched(servers)).toContain(status)
  })

  test('a stop says why it cannot switch over when the server refuses it', () => {
    const script = 'SELF=a; ask_redis() { echo NOAUTH Authentication required.; }; prepare_shutdown 35'
    expect(shell(command, LIBRARIES, script)).toMatch(/^\d{4}-\d\d-\d\dT.*no switchover: .*NOAUTH/)
  })

  test('no sentinel is asked once most of the pause has passed', () => {
    expect(switched('replicas_caught_up() { switch_old_info= now=107; }')).toMatch(
      /^CLIENT PAUSE\nno switchover: too little of the write pause.*\nCLIENT UNPAUSE\nstatus 1/,
    )
  })

  test('a pause that expired before the demotion is not reported as a success', () => {
    expect(switched('find_promoted_replica() { switch_new=10.0.0.11:6379 switch_new_info= now=111; }')).toMatch(
      /may have expired.*\nstatus 1/,
    )
  })

  test('a master that does not confirm its demotion is paused again, and never unpaused', () => {
    const told = switched('unanswered=MOVE; sleep() { now=$((now + 1)); }')
    expect(told).toMatch(/MOVE .*\nCLIENT PAUSE\n.*did not confirm its demotion.*\nstatus 1/s)
    expect(told).not.toContain('UNPAUSE')
  })

  test.each([
    ['', 7, '100 7'],
    ['notification-script', 7, '104 7'],
    ['notification-script', 0, '104 5'],
  ])('with the script "%s" and the vote %i, it announces at the time and epoch %s', (script, vote, expected) => {
    const servers = `sleep() { now=$((now + 1)); }
      read_view() { view_master=$switch_named view_script=${script} view_epoch=4 view_own_epoch=${vote}; }
      complete_move() { echo "announced $now $view_own_epoch"; }`
    expect(switched(servers)).toContain(`announced ${expected}`)
  })

  test('a master that does not answer any more accepts nothing once another one is promoted', () => {
    const told = handedOver(command, 'ask_old_master() { :; }')
    expect(told.at(-1)).toBe('ended with 2')
  })
})
