import { describe, expect, test } from 'vitest'
import { SHELLS, shell } from './shells.js'

const PARTS = ['core', 'core-failover', 'core-election']
const env = { view_id: 'A', view_majority: '2', old_master: 'host:1', MASTER_NAME: 'm' }

describe.each(SHELLS.map((command) => [command.join(' '), command] as const))('in %s', (_, command) => {
  test.each([
    ['a tie', 'A a A 4 down 2,B b B 4 down 2', '4', 'stand 5'],
    ["a tie, and another master's failover", 'A a A 4 down 2,B b B 4 down 2', '10', 'stand 11'],
    ['a tie, and an outdated file', 'A a A 9 down 2,B b B 10 down 2', '0 settled', 'stand 11'],
    ['the restart of a voter', 'A a A 4 down 2,B b * 4 down 2', '4', 'stand 5'],
    ["a voter's TILT mode", 'A a A 4 down 2,B b A 4 tilted 2', '4', 'stand 5'],
    ['a partition', 'A a A 4 down 1', '4', 'fewer than a majority'],
    ['no reply', '', '4', 'fewer than a majority'],
    ["the master's return", 'A a A 4 down 2,B b B 4 up 2', '4', 'fewer than a quorum'],
    ['its own TILT mode', 'A a A 4 tilted 1,B b B 4 down 1', '4', 'fewer than a quorum'],
    ['a tie with a quorum of 3', 'A a A 4 down 3,B b B 4 down 3', '4', 'fewer than a quorum'],
    ['a defeat', 'A a A 4 down 1,B b B 4 leads 1', '4', 'another sentinel has won'],
    ['a promotion', 'A a A 4 down 1,B b * 0 moved 1', '4', 'another sentinel has won'],
    ['a vote for a silent sentinel', 'A a A 4 down 2,B b C 4 down 2', '4', 'does not reply may have won'],
    ['a new vote for another hook', 'A a B 5 down 2,B b B 5 down 2', '5', 'may be about to win'],
    ["another hook's first vote", 'A a A 4 down 2,B b B 5 down 2', '4', 'may be about to win'],
    ['the death of that hook', 'A a B 5 down 2,B b B 5 down 2', '5 settled', 'stand 6'],
  ])('the verdict after %s', (_, ballots, args, verdict) => {
    const input = ballots.replaceAll(',', '\n')
    expect(shell(command, PARTS, `judge_ballots ${args}`, { input, env })).toContain(verdict)
  })

  test.each([
    ['B b A 5 down 2', 2000, 'yes'],
    ['B b A 5 down 2', 0, 'no'],
    ['B b B 6 down 2', 2000, 'no'],
    ['B b A 5 leads 2', 2000, 'no'],
    ['', 2000, 'no'],
  ])('a winner that then reads the ballot %j with %i ms left may fail over: %s', (ballot, leftMs, result) => {
    const script = `MANDATE_MS=${leftMs}; read_ballots() { cat; }; read_clock() { REPLY=0; }; has_mandate && echo yes || echo no`
    expect(shell(command, PARTS, script, { input: `A a A 5 down 2\n${ballot}`, env })).toBe(`${result}\n`)
  })

  test.each([
    ['votes for it', '1 B 4 1 A 5', 'won'],
    ['has voted for another at that epoch', '1 B 5 1 B 5', 'lost'],
    ['has voted since its ballot', '1 C 4 1 A 5', 'lost'],
    ['knows a later epoch', '1 B 4 1 B 4', 'lost'],
    ['is silent', '', 'lost'],
  ])('a candidate whose second voter %s', (_, reply, result) => {
    const script = `ask_sentinel() { cat >/dev/null; printenv "$1" | tr ' ' '\\n'; }; collect_votes 5 && echo won || echo lost`
    const input = 'A a A 4 down 2\nB b B 4 down 2\n'
    expect(shell(command, PARTS, script, { input, env: { ...env, a: '1 A 4 1 A 5', b: reply } })).toBe(`${result}\n`)
  })
})
