import { expect, it } from 'vitest'
import { verdictOn } from '../../../../src/bench/local/measuring/result-table.js'
import { usageBetween } from '../../../../src/bench/local/measuring/server-usage.js'
import { type FleetSample, fleetTable } from '../../../../src/bench/local/overhead/fleet-table.js'

const reading = (at: number, commands: number, bytes: number, seconds: number) => ({
  at,
  replies: [
    `total_commands_processed:${commands}\r\ntotal_net_output_bytes:${bytes}\r\n`,
    `used_cpu_sys_children:9\r\nused_cpu_sys:${seconds}\r\nused_cpu_user:${seconds}\r\n`,
  ],
})

it('gives the usage per service and second, without that of the measurement itself', () => {
  const before = reading(1_000, 100, 0, 1)
  const after = reading(3_000, 162, before.replies.join('').length + 4_000, 1.5)
  expect(usageBetween(before, after, 10)).toEqual({ cpuMs: 50, bytesSent: 200, commands: 3 })
})

const rounds = (bytes: number[], writes = 30): FleetSample[] =>
  bytes.map((bytesSent) => ({
    writes,
    master: { cpuMs: 2, bytesSent, commands: 3 },
    sentinel: { cpuMs: 0.5, bytesSent: 0, commands: 4 },
  }))

const tableWith = (plain: FleetSample[]) =>
  fleetTable('', [
    { perSecond: 30, samples: { ioredis: rounds([100, 100, 100]), plain, durable: rounds([200, 200, 200]) } },
  ])

it('counts what a client sends in only one round', () => {
  const { rows, targets } = tableWith(rounds([100, 100, 1_600]))
  expect(rows).toEqual([
    ['ioredis, 30/s', '30.0', '2.00', '', '100', '', '3.0', '0.50', '4.0'],
    [
      '`durable: false`, 30/s',
      '30.0',
      '2.00',
      '1.00× ± 0.00',
      '600',
      expect.stringMatching(/^6\.00×/),
      '3.0',
      '0.50',
      '4.0',
    ],
    ['Switchmaster, 30/s', '30.0', '2.00', '1.00× ± 0.00', '200', '2.00× ± 0.00', '3.0', '0.50', '4.0'],
  ])
  expect(targets.map(verdictOn)).toEqual([
    expect.stringMatching(/CPU.*: met/),
    expect.stringMatching(/bytes.*: missed/),
  ])
})

it('meets no goal with a fleet that falls behind', () => {
  expect(tableWith(rounds([50, 50, 50], 15)).targets.map(verdictOn)).toEqual([
    'durable: false, 30/s, served share of the offered rate: 0.500, goal 0.95: missed',
  ])
})
