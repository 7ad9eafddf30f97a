import { describe, expect, it } from 'vitest'
import type { NodeSeen, Observation } from '../../../cli/cluster/observation.js'
import { waitingIn } from '../../../cli/cluster/waiting.js'
import { type Plan, type Promotion, planRecovery } from '../../../cli/recover/plan.js'
import { consequencesOf, surveyAsText } from '../../../cli/recover/text.js'
import { report } from '../../../cli/status/report.js'
import { reportAsText } from '../../../cli/status/status.js'
import type { Fields } from '../../../src/server/info.js'
import { HOST, masterAt, observed, recorded, replicaAt, sentinelAt, unreached } from './observations.js'

const NOW = 1_800_000_000
const KEYS = { db0: 'keys=7,expires=0,avg_ttl=0' }

const gone = (port: number): NodeSeen => ({ host: HOST, port, seen: unreached('route') })

/** All nodes are gone, apart from these. */
const lost = (...servers: Parameters<typeof observed>): Observation =>
  observed(...servers, gone(6379), gone(6380), gone(6381))

/** A replica in the history `a` that lost its master at NOW - 100. */
const running = (port: number, info: Fields = {}): NodeSeen =>
  replicaAt(port, {
    info: { ...KEYS, master_replid: 'a', master_link_status: 'down', master_link_down_since_seconds: '100', ...info },
  })

const client = (name: string, more = 'age=1 user=default'): string => `id=7 addr=${HOST}:5 name=${name} ${more} resp=2`

interface Shown {
  readonly state?: string
  readonly since?: number
  readonly role?: string
  readonly ago?: number
  readonly history?: string
  readonly offset?: number
}

const waits = (port: number, shown: Shown = {}): string => {
  const { state = 'data', since = 1000, role = 'slave', ago = 100, history = 'a', offset = 4900 } = shown
  return client(`switchmaster-waiting,${HOST}:${port},${state},${since},${role},${NOW - ago},${history},${offset},main`)
}

const planOf = (...parts: ReadonlyArray<string | Parameters<typeof observed>[number]>): Plan => {
  const observation = lost(...parts.filter((part) => typeof part !== 'string'))
  const lines = parts.filter((part) => typeof part === 'string')
  return planRecovery(observation, waitingIn([lines.join('\n')], observation, ['default']), NOW)
}

const NEVER = { master_link_down_since_seconds: '-1', master_replid: 'random', slave_repl_offset: '99999' }

describe('recover promotes', () => {
  /** The best node has the port 6381, which is last by address. */
  it.each<readonly [string, ...Parameters<typeof planOf>]>([
    ['the higher offset', waits(6380), waits(6381, { offset: 4901, ago: 200 })],
    ['the master of a history', waits(6380), waits(6381, { role: 'master', offset: 1 })],
    [
      'the later history',
      waits(6380, { role: 'master', ago: 1 }),
      waits(6381, { history: 'b', since: 2000, offset: 1 }),
    ],
    [
      'the later history, even if a node has joined the earlier one late',
      waits(6379, { state: 'blank' }),
      waits(6380, { since: 3000 }),
      waits(6381, { history: 'b', since: 2000 }),
    ],
    ['the later files if a history is unknown', waits(6380), waits(6381, { history: '-', ago: 99 })],
    [
      'the higher offset beside an older copy without a history',
      waits(6379, { history: '-', ago: 500 }),
      waits(6380, { ago: 99 }),
      waits(6381, { offset: 4901 }),
    ],
    ['data before a standby', waits(6380, { state: 'standby', offset: 9999 }), waits(6381)],
    ['a standby before incomplete files', waits(6380, { state: 'incomplete' }), waits(6381, { state: 'standby' })],
    ['incomplete files before an empty node', running(6380, { db0: '' }), waits(6381, { state: 'incomplete' })],
    ['data before damaged files', waits(6380, { state: 'damaged', offset: 9999 }), waits(6381)],
    ['an empty node if no other has data', waits(6381, { state: 'blank' })],
    ['a node of 0.4.0', waits(6380, { state: 'blank' }), client(`switchmaster-waiting,${HOST}:6381,data`)],
    ['a running replica that is ahead of a waiting one', waits(6380), running(6381, { slave_repl_offset: '4901' })],
    ['a waiting replica that is ahead of a running one', running(6380), waits(6381, { offset: 4901 })],
    ['a waiting node whose history began later', running(6380), waits(6381, { history: 'b', since: NOW - 50, ago: 9 })],
    [
      'a running replica whose history was forked from that of a waiting master',
      waits(6380, { role: 'master', ago: 1 }),
      running(6381, { master_replid: 'b', master_replid2: 'a' }),
    ],
    [
      'a replica that an unfinished failover has promoted',
      waits(6379, { history: 'old', ago: 900 }),
      running(6380),
      masterAt(6381, { info: { ...KEYS, master_replid: 'b', master_replid2: 'a' } }),
    ],
    ['a later history before a master that it has replaced', masterAt(6380, { info: KEYS }), waits(6381)],
    ['a dated copy before a replica that has never synced', running(6380, NEVER), waits(6381, { offset: 1 })],
    [
      'a restarted replica by what its supervisor shows',
      waits(6380),
      running(6381, NEVER),
      waits(6381, { offset: 4901 }),
    ],
    ['data before a running standby', running(6380, { slave_priority: '0' }), waits(6381, { offset: 1 })],
    [
      'a pod whose priority is still 0',
      waits(6380, { offset: 1 }),
      running(6381, { slave_priority: '0', config_file: '/././run/switchmaster/redis.conf' }),
    ],
  ])('%s', (_, ...parts) => {
    expect(planOf(...parts)).toMatchObject({ type: 'promote', chosen: { port: 6381 } })
  })

  it("at the time of the sentinels' clock, or above any epoch that they know", () => {
    const ahead = sentinelAt(26379, { info: { server_time_usec: `${NOW + 9}500000` } })
    expect(planOf(waits(6381), ahead)).toMatchObject({ epoch: NOW + 10 })
    const counted = sentinelAt(26379, { record: { 'config-epoch': `${NOW + 50}` } })
    expect(planOf(waits(6381), counted)).toMatchObject({ epoch: NOW + 51 })
  })
})

describe('recover refuses', () => {
  it("if the sentinels' master serves", () => {
    expect(planOf(masterAt(6379), waits(6381))).toMatchObject({ type: 'serving', master: { port: 6379 } })
  })

  it.each<readonly [string, RegExp, ...Parameters<typeof planOf>]>([
    ['without any node', /No data node/],
    ['a damaged node', /damaged files of .*6381/, waits(6381, { state: 'damaged' })],
    [
      'an empty node beside a damaged one',
      /damaged/,
      waits(6380, { state: 'blank' }),
      waits(6381, { state: 'damaged' }),
    ],
    ['while the master loads', /6379 is loading/, masterAt(6379, { info: { loading: '1' } }), waits(6381)],
    ['if a node rejects the password', /6379 is running/, { ...gone(6379), seen: unreached('password') }, waits(6381)],
    ['if only this machine cannot reach a node', /still sees it as up/, ...recorded(6379, { runid: 'x' }), waits(6381)],
    ['during a failover', /are promoting/, ...recorded(6381, { flags: 'slave,promoted' }), running(6381)],
  ])('%s', (_, reason, ...parts) => {
    expect(planOf(...parts)).toMatchObject({ type: 'refused', reason: expect.stringMatching(reason) })
  })

  it('if it cannot see the waiting nodes', () => {
    expect(planRecovery(lost(running(6381)), undefined, NOW)).toMatchObject({ type: 'refused' })
  })
})

describe('a waiting node', () => {
  const seen = (...lines: string[]) => waitingIn(lines, lost(), ['default'])

  it('is described by its newest connection', () => {
    const older = waits(6381, { state: 'incomplete' }).replace('age=1', 'age=4')
    expect(seen(waits(6381), older)).toMatchObject([{ state: 'data' }])
  })

  it('can have an IPv6 address that no sentinel lists', () => {
    expect(seen(waits(7000).replace(`,${HOST}`, ',fd00::1'))).toMatchObject([{ host: 'fd00::1', port: 7000 }])
  })

  it.each([
    ['belongs to another master', waits(6381).replace(',main', ',other')],
    ['names no master, and is not listed', client(`switchmaster-waiting,${HOST}:7000,data`)],
    ['is introduced by an application', waits(7000).replace('user=default', 'user=shop')],
    ['is listed, but described by an application', waits(6381).replace('user=default', 'user=shop')],
    ['has an unknown state', waits(6381, { state: 'fine' })],
  ])('is ignored if it %s', (_, line) => {
    expect(seen(line)).toEqual([])
  })

  it('makes status say for whom it waits', () => {
    const text = reportAsText(report(lost(), { host: HOST, port: 6379 }, undefined, seen(waits(6381))))
    expect(text).toMatch(
      /^waiting +10.0.0.1:6381 \(complete\)\nwaits for +10.0.0.1:6379: .*\nwaits for +10.0.0.1:6380: /m,
    )
  })
})

it('recover shows what each node has, and what may be lost', () => {
  const plan = planOf(running(6380, NEVER), waits(6381)) as Promotion
  expect(surveyAsText(lost(), plan).split('\n').slice(1, 4)).toEqual([
    '10.0.0.1:6381  waiting  complete  -     a        4900    2027-01-15T07:58:20Z',
    '10.0.0.1:6380  running  complete  7     -        -       -',
    '10.0.0.1:6379  missing  unknown   -     -        -       -',
  ])
  expect(consequencesOf(plan).join(' ')).toMatch(
    /only reached 10.0.0.1:6379 are lost.*6380 cannot be compared.*really stopped/,
  )
})
