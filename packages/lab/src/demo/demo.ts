import { createRequire } from 'node:module'
import { type LocalCluster, startLocal } from '@switchmaster/e2e'
import { duration, paint, WRITERS, wrap } from '@switchmaster/e2e/internal'
import { FAULTS, type Fault } from './faults.js'
import type { DemoOptions } from './options.js'
import { type RoundResult, runRound } from './round.js'
import { legend } from './strip.js'
import { conclusion, type Round, summary } from './summary.js'

const IOREDIS: string = createRequire(import.meta.url)('ioredis/package.json').version

const IS_LINUX = process.platform === 'linux'

const SERVERS = IS_LINUX
  ? 'These are the recommended servers, with persistence and the server scripts, which help every client.'
  : 'These are plain servers with the recommended settings, because the server scripts need Linux.'

const start = async ({ screen, signal }: DemoOptions, network: 'direct' | 'proxied'): Promise<LocalCluster> => {
  screen.live(paint('dim', 'starting 1 master, 2 replicas and 3 sentinels ...'))
  const since = performance.now()
  const cluster = await startLocal({ recommended: true, hooks: IS_LINUX, network })
  if (signal.aborted) await cluster.close()
  signal.throwIfAborted()
  screen.live()
  const where = network === 'direct' ? 'on this machine' : 'behind a network proxy'
  screen.print(`Started 1 master, 2 replicas and 3 sentinels ${where} in ${duration(performance.now() - since)}.`)
  return cluster
}

/** A partition needs the proxied network, which would slow the other rounds down and which only Linux has. */
const runPartition = async (fault: Fault, options: DemoOptions): Promise<RoundResult> => {
  await using cluster = await start(options, 'proxied')
  return await runRound(fault, { ...options, cluster })
}

/** The whole demo, from the start of the cluster to its end. */
export const demo = async (options: DemoOptions): Promise<void> => {
  const { screen, unicode } = options
  const since = performance.now()
  const faults = FAULTS.filter(({ partitionMs }) => partitionMs === undefined || IS_LINUX)
  await using cluster = await start(options, 'direct')
  const introduction =
    `${SERVERS} Two clients each run ${WRITERS} writers through ${faults.length} faults: Switchmaster and ioredis ${IOREDIS}, both with ` +
    'their defaults. A tuned ioredis does better; docs/benchmarks.md compares that.'
  screen.print(...wrap(introduction, screen.width))
  if (faults.length < FAULTS.length) screen.print('The network partition is skipped, because it needs Linux.')
  const rounds: Round[] = []
  for (const [index, fault] of faults.entries()) {
    screen.print('', paint('bold', `${index + 1}/${faults.length}  ${fault.title}`))
    const result = await (fault.partitionMs ? runPartition(fault, options) : runRound(fault, { ...options, cluster }))
    rounds.push({ fault: fault.name, ...result })
  }
  screen.print('', paint('dim', legend(unicode)), '', ...summary(rounds, screen.width), '')
  await cluster.close()
  screen.print(paint('dim', `Finished in ${duration(performance.now() - since)}. All servers have been stopped.`))
  screen.print(
    '',
    ...conclusion(rounds)
      .flatMap((line) => wrap(line, screen.width))
      .map((line) => paint('bold', line)),
  )
}
