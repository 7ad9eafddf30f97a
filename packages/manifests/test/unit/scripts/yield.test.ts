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
    ['none that cannot act', [sentinel({ tilt: 1 }), sentinel({ quorum: 'NOQUORUM 1 usable' }), ''], 'nobody'],
  ])('a master that yields asks %s', (_, answers, verdict) => {
    const env = Object.fromEntries(answers.map((answer, index) => [`S${index}`, answer]))
    const script = `ask_sentinel() { cat >/dev/null; printenv "$1"; }
      for name in ${Object.keys(env).join(' ')}; do sentinel_standing $name; done | choose_failover_sentinel`
    expect(shell(command, ['lib', 'core-discovery', 'core-startup'], script, { env })).toBe(`${verdict}\n`)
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
})
