import { describe, expect, test } from 'vitest'
import { SHELLS, shell } from './shells.js'

/** What a sentinel answers of its quorum, the master, its replicas (flags and link of each), and itself. */
const sentinel = ({ quorum = 'OK 3 usable', flags = 'master', replicas = ['slave err', 'slave err'], tilt = 0 } = {}) =>
  [
    quorum,
    `flags\n${flags}`,
    ...replicas.map((replica) => `flags\n${replica.replace(' ', '\nmaster-link-status\n')}`),
    `sentinel_tilt:${tilt}\r`,
  ].join('\n')

const BEHIND = sentinel({ replicas: ['slave err', 'slave ok'] })
const LEADER = sentinel({ flags: 's_down,master,failover_in_progress' })

describe.each(SHELLS.map((command) => [command.join(' '), command] as const))('in %s', (_, command) => {
  test.each([
    ['the first sentinel', [sentinel(), sentinel()], 'ask S0'],
    ['one that has asked every replica since the master ended', [BEHIND, sentinel()], 'ask S1'],
    ['one that has asked all that it reaches', [sentinel({ replicas: ['slave err', 's_down,slave ok'] })], 'ask S0'],
    ['none that would choose by old offsets', [BEHIND, BEHIND], 'too-early'],
    ['none while another leads a failover', [sentinel(), LEADER], 'under-way'],
    ['none that cannot act', [sentinel({ tilt: 1 }), sentinel({ quorum: 'NOQUORUM 1 usable' }), ''], 'no-sentinel'],
  ])('a master that yields asks %s', (_, answers, verdict) => {
    const env = Object.fromEntries(answers.map((answer, index) => [`S${index}`, answer]))
    const script = `ask_sentinel() { cat >/dev/null; printenv "$1"; }
      for name in ${Object.keys(env).join(' ')}; do sentinel_standing $name; done | choose_failover_sentinel`
    expect(shell(command, ['lib', 'core-discovery', 'core-startup'], script, { env })).toBe(`${verdict}\n`)
  })

  test.each([
    [1, 12],
    [11, 19],
    [59, 12],
  ])('a master that finds a failover under way after %i s yields for %i s', (waited, limit) => {
    const script = `date() { echo ${waited}; }; failover_facts() { echo S fit leads 0; }
      log() { :; }; may_request_failover() { :; }; delay_next_request() { :; }
      startup_yield_seconds=12 startup_await_seconds=60; request_when_safe 0; echo $startup_yield_seconds`
    expect(shell(command, ['core-startup'], script)).toBe(`${limit}\n`)
  })

  // A replica reports LINK OFFSET PRIORITY, and the sentinel has seen ADDRESS,PRIORITY,OFFSET,AGE.
  test.each([
    ['level replicas', ['down 90 100', 'down 90 100'], 'a,100,10,200 b,100,20,200', 'ask S'],
    ['a sentinel that has seen the best offset', ['down 90 100', 'down 80 100'], 'a,100,90,5 b,100,20,200', 'ask S'],
    ['a sentinel that will poll again', ['down 90 100', 'down 80 100'], 'a,100,10,4000 b,100,20,200', 'ask S'],
    ['a sentinel that will not', ['down 90 100', 'down 80 100'], 'a,100,10,200 b,100,20,4000', 'too-early'],
    ['a replica that still receives', ['down 90 100', 'up 90 100'], 'a,100,90,5 b,100,20,200', 'too-early'],
    ['a replica that only the sentinel reaches', ['down 90 100'], 'a,100,90,5 b,100,20,200', 'too-early'],
    ['a best replica that the sentinel has lost', ['down 90 100', 'down 80 100'], 'a,0,90,5 b,100,80,5', 'too-early'],
    ['a best replica with priority 0', ['down 90 0', 'down 80 100'], 'a,0,90,5 b,100,20,5', 'ask S'],
    ['a dead second replica', ['down 90 100'], 'a,100,10,200 b,0,20,200', 'ask S'],
    ['replicas that have restarted too', ['never 0 100', 'never 0 100'], 'a,100,0,5 b,100,0,5', 'no-replicas'],
    ['only a replica with priority 0', ['down 90 0'], 'a,0,90,5', 'no-replicas'],
    ['an empty replica beside one with priority 0', ['never 1 100', 'down 90 0'], 'a,100,1,5 b,0,90,5', 'worse a'],
    ['a preferred replica that is stale', ['stale 10 100', 'down 90 200'], 'a,100,10,5 b,200,90,5', 'worse a'],
    ['a preferred replica that lags', ['down 80 100', 'down 90 200'], 'a,100,80,5 b,200,90,5', 'worse a'],
    ['a preferred replica that is level', ['down 90 100', 'down 90 200'], 'a,100,90,5 b,200,90,5', 'ask S'],
    ['an empty replica of equal priority', ['never 1 100', 'down 90 100'], 'a,100,1,5 b,100,90,5', 'ask S'],
    [
      'a restart that the sentinel has missed',
      ['never 1 100', 'down 90 100'],
      'a,100,50,2000 b,100,50,2000',
      'too-early',
    ],
    ['a restarted replica with a higher offset', ['never 95 100', 'down 90 100'], 'a,100,1,5 b,100,90,5', 'worse a'],
    ['replicas of another master', [], 'a,100,10,200 b,100,20,200', 'no-replicas'],
  ])('after a crash with %s', (_, replicas, seen, verdict) => {
    const input = [...replicas.map((line, i) => `offset ${'ab'[i]} ${line}`), `S fit idle 1 ${seen}`].join('\n')
    expect(
      shell(command, ['core-startup'], 'choose_failover_sentinel 1', { input, env: { data_is_synchronous: 'yes' } }),
    ).toBe(`${verdict}\n`)
  })

  test.each([
    ['10.0.0.1', 400, true],
    ['10.0.0.1', 1_900, false],
    ['10.0.0.1', 3_500, false],
    ['10.0.0.1', 9_000, true],
    ['10.0.0.2', 0, false],
  ])('10.0.0.1 asks a sentinel that names %s and has missed it for %i ms: %s', (ip, missedMs, asks) => {
    const input = `ip\n${ip}\nport\n6379\nlast-ping-sent\n${missedMs}\ndown-after-milliseconds\n2500\n`
    const script = 'if no_election_is_near 10.0.0.1:6379; then echo true; else echo false; fi'
    expect(shell(command, ['core-startup'], script, { input })).toBe(`${asks}\n`)
  })

  test.each([
    ['all have time left', [2500, 2500], true],
    ['another one is about to begin an election', [4500, 1200], false],
    ['another one is silent', [2500], true],
    ['it is silent itself', [undefined, 2500], false],
  ])('a sentinel gets the request if %s: %j, %s', (_, downAfterMs, isSent) => {
    const record = 'name\nm\nip\n10.0.0.1\nport\n6379\nlast-ping-sent\n400\ndown-after-milliseconds\n'
    const env = Object.fromEntries(downAfterMs.map((ms, i) => [`S${i}`, ms ? record + ms : '']))
    const script = `MASTER_NAME=m; sentinel_names() { echo S0 S1; }; delay_next_request() { :; }
      ask_sentinel() { if [ "$3" = FAILOVER ]; then echo OK; else printenv "$1"; fi; }
      send_failover_request S0 10.0.0.1:6379`
    expect(shell(command, ['core', 'core-startup'], script, { env })).toContain(
      isSent ? 'asked S0 for a failover: OK' : 'no failover requested',
    )
  })
})
