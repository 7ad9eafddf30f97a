import { describe, expect, it } from 'vitest'
import type { Kind } from '../../../../src/bench/local/jobs/job.js'
import { estimate, type Plan, schedule } from '../../../../src/bench/local/jobs/schedule.js'
import { readOptions } from '../../../../src/bench/local/options.js'
import { HEADLINE_CLIENTS } from '../../../../src/bench/local/setup/clients.js'

const CLIENTS = ['switchmaster', 'ioredis', 'node-redis']

const plan = (kind: Kind, more: Partial<Plan> = {}): Plan => ({
  kinds: [kind],
  clients: CLIENTS,
  runs: 1,
  ...more,
})

describe('the schedule', () => {
  it('lets another client go first in each run', () => {
    const jobs = schedule(plan('kill', { runs: 4 }))
    expect(jobs.flatMap(({ clients }) => clients)).toEqual([
      ...['switchmaster', 'ioredis', 'node-redis'],
      ...['ioredis', 'node-redis', 'switchmaster'],
      ...['node-redis', 'switchmaster', 'ioredis'],
      ...['switchmaster', 'ioredis', 'node-redis'],
    ])
    expect(jobs.map(({ run }) => run)).toEqual([0, 1, 2, 3])
  })

  it('rotates in a shared cluster as well, one job a run', () => {
    expect(schedule(plan('frozen-sentinel', { runs: 2 }))).toEqual([
      { kind: 'frozen-sentinel', clients: ['switchmaster', 'ioredis', 'node-redis'], run: 0 },
      { kind: 'frozen-sentinel', clients: ['ioredis', 'node-redis', 'switchmaster'], run: 1 },
    ])
  })

  it('gives each client its own cluster where reconnecting is much of the downtime', () => {
    expect(schedule(plan('planned-scripts')).map(({ clients }) => clients)).toEqual(CLIENTS.map((name) => [name]))
  })

  it('measures run by run, not kind by kind', () => {
    const jobs = schedule(plan('kill', { kinds: ['planned', 'kill'], clients: ['ioredis'], runs: 2 }))
    expect(jobs.map(({ kind }) => kind)).toEqual(['planned', 'kill', 'planned', 'kill'])
  })

  it('asks of each kind those whom it is about', () => {
    const names = (kind: Kind, clients = CLIENTS) => schedule(plan(kind, { clients })).flatMap((job) => job.clients)
    expect(names('switchover')).toEqual(CLIENTS)
    expect(names('held')).toEqual(['switchmaster'])
    expect(names('held', ['ioredis'])).toEqual([])
    expect(names('reads')).toEqual(['switchmaster', 'node-redis'])
    expect(names('staleness', ['ioredis'])).toEqual([])
    expect(names('partition')).toEqual(CLIENTS)
    expect(names('partition-long')).toEqual(['switchmaster-isolation-fence', ...CLIENTS])
    expect(names('partition-long', ['ioredis'])).toEqual(['ioredis'])
  })

  it('puts five clients through every fault of the set recommended, together and within ten minutes', () => {
    const jobs = schedule(readOptions(['--only', 'recommended', '--runs', '5']) as Plan)
    expect(jobs.map(({ clients }) => clients.length)).toEqual(Array(25).fill(5))
    expect(jobs[0]?.clients).toEqual(HEADLINE_CLIENTS)
    expect(jobs.at(-1)?.clients).toContain('node-redis-timeouts')
    expect(estimate(jobs)).toBeLessThan(600)
  })

  it.for([
    ['published', 'planned'],
    ['losses', 'partition-long-min-replicas'],
    ['scripts', 'kill-scripts'],
  ] as const)('has the group %s, with %s', ([group, kind]) => {
    expect(readOptions(['--only', group])?.kinds).toContain(kind)
  })

  it('does once what repeats itself', () => {
    expect(schedule(plan('latency', { runs: 3 }))).toMatchObject([{ rounds: 9 }])
  })

  it('gives each run of the throughput its own job, with the chosen rows, peers and rounds', () => {
    const only = { rows: ['get-64'], peers: ['node-redis'], rounds: 7 } as const
    expect(schedule(plan('throughput', { runs: 2, ...only }))).toMatchObject([0, 1].map((run) => ({ run, ...only })))
  })

  it('is estimated with the patience that it takes', () => {
    expect(estimate([])).toBe(0)
    const [slow = 0, quick = 0] = (['pause', 'kill'] as const).map((kind) => estimate(schedule(plan(kind))))
    expect(slow).toBeGreaterThan(quick)
  })
})
