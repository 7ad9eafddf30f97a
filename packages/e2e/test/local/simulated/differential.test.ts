import { rm } from 'node:fs/promises'
import { expect, it, onTestFinished, vi } from 'vitest'
import { atNight, rounds } from '../../rounds.js'
import { runDifferential } from '../differential/run.js'
import { copyWith } from '../explore/planted/copy.js'

vi.setConfig({ testTimeout: 900_000 })

it.for([['durable', '26', '146'], ...atNight(['relay', '3', '1'])])(
  'gives a seed of the mode %s the same trace alone and behind another',
  async ([mode = '', other, seed = ''], { signal }) => {
    const traceIn = async (seeds: string): Promise<string | undefined> => {
      const { code, output } = await runDifferential(
        ['--simulate', '--trace', '--mode', mode, '--seeds', seeds],
        signal,
      )
      expect(code, output.slice(-2000)).toBe(0)
      return new RegExp(`^Trace of seed ${seed}:\n.*?\n\n`, 'ms').exec(output)?.[0]
    }
    const alone = await traceIn(seed)
    expect(alone).toContain('result  await switch.healthy')
    expect(await traceIn(`${other},${seed}`)).toBe(alone)
  },
)

it.for([
  ['default', '8,16,26,80,130,181', /[1-9]\d* commands held, [1-9]\d* refused/],
  ['relay', `1-${rounds(12, 1000)}`, /relay +[1-9]\d* commands in flight, [1-9]/],
  ['combined-faults', '1,4', /partition [1-9]\d* commands in flight, [1-9]/],
] as const)('finds no difference in the mode %s', async ([mode, seeds, coverage], { signal }) => {
  const { code, output } = await runDifferential(
    ['--simulate', '--mode', mode, '--seeds', seeds, '--no-shrink'],
    signal,
  )
  expect(output).toMatch(coverage)
  expect(code, output).toBe(0)
})

it.for([
  ['a read returns from a replica to a durable connection', 'durable', '1374101517', ['--hooks']],
  ['the program selects a database while ioredis connects', 'faults', '1374101613', ['--hooks']],
  ['a transaction that loads a script waits for a replica in a failover', 'durable', '1542945891', ['--hooks']],
  ['a stream read waits for a replica, and the next master has none yet', 'combined', '1542916084', []],
  ['close() waits for a partly cached MGET in a switchover', 'combined', '1542916118', []],
  ['a retried transaction calls a script before it loads it', 'faults', '971000213', ['--hooks']],
  ['the process stalls for just as long as Sentinel takes to promote', 'combined', '970000482', []],
  ['the reply to EVAL is withheld while the next connection opens', 'default', '1593698281', []],
  ['SCRIPT LOAD succeeds behind a refused EVALSHA of its script', 'default', '1593698314', []],
  ['the master is demoted between ROLE and INFO of a handshake', 'default', '1593698342', []],
] as const)('finds no difference when %s', async ([, mode, seed, flags], { signal }) => {
  const { code, output } = await runDifferential(
    ['--simulate', ...flags, '--mode', mode, '--seeds', seed, '--no-shrink'],
    signal,
  )
  expect(code, output).toBe(0)
})

it('fails on an unhandled rejection, and prints a command that replays the shrunk program', async ({ signal }) => {
  const by = "reconsider() { Promise.reject(new Error('planted'));"
  const copy = await copyWith({ changes: [{ file: 'delivery/changeover.js', replace: 'reconsider() {', by }] })
  onTestFinished(() => rm(copy, { recursive: true }))
  const { code, output } = await runDifferential(['--simulate', '--seeds', '2', '--shrink-seconds', '2'], signal, copy)
  expect(code).toBe(1)
  const [, report = '', args = ''] = /^Shrunk from .*?\n(.*?planted).* replay .*? (--mode [^\n]*)/ms.exec(output) ?? []
  const replay = await runDifferential(args.split(' '), signal, copy)
  expect(replay.output).toContain('Trace of seed 2:')
  expect(replay.output).toContain(report)
  expect(replay.code).toBe(1)
})
