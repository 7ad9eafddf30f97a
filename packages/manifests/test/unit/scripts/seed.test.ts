import { describe, expect, test } from 'vitest'
import { SHELLS, shell } from './shells.js'

const address = (index: number): string => `10.0.0.1${index}:6379`
const limits = (waited: number): string => `limits 3 3 ${waited} 60`
const board = (index: number, text: string): string => `board redis-${index} ${address(index)} ${text}`
const blank = (index: number): string => board(index, 'blank 0 slave 0 - 0')
const silent = (index: number): string => `redis redis-${index} ${address(index)} silent`
const serves = (index: number, role: 'master' | 'slave', keys: number, master = '-'): string =>
  `redis redis-${index} ${address(index)} serves ${role} ${keys} 10 ${role === 'slave' ? 'up' : '-'} ${master}`
const nobody = [silent(0), silent(1), silent(2)]

const awaiting = (names: string): string =>
  `wait no sentinel knows the master, and these pods have not reported their state: ${names}`

type Case = readonly [behaviour: string, facts: readonly string[], verdict: string]

const CASES: readonly Case[] = [
  [
    'prefers complete files to those of a master that are incomplete',
    [limits(0), board(0, 'incomplete 5 master 90 -'), board(1, 'data 5 slave 90 -'), blank(2)],
    `choose ${address(1)} (redis-1), which has the newest data`,
  ],
  ['waits when nobody says anything', [limits(9999), ...nobody], awaiting('redis-0 redis-1 redis-2')],
  [
    'takes the master that another sentinel remembers at the highest epoch',
    [limits(0), `sentinel sentinel-1 names ${address(1)} 3`, `sentinel sentinel-2 names ${address(2)} 5`],
    `watch ${address(2)} reported by another sentinel at epoch 5`,
  ],
  [
    'founds nothing while the cluster that it joins is silent',
    [limits(9999), 'sentinel joined silent', blank(0), blank(1), blank(2)],
    'wait the cluster to join has not reported a master (silent): check the setting join',
  ],
  [
    'takes the master of the cluster that it joins',
    [limits(0), 'sentinel joined names 10.9.0.1:6379 7', blank(0), blank(1), blank(2)],
    'watch 10.9.0.1:6379 reported by another sentinel at epoch 7',
  ],
  [
    'goes on without the cluster that it has joined',
    [limits(0), 'sentinel joined silent', `sentinel sentinel-1 names ${address(1)} 8`, serves(1, 'master', 9)],
    `watch ${address(1)} reported by another sentinel at epoch 8`,
  ],
  [
    'takes the master that two of three pods are or follow',
    [limits(0), serves(0, 'slave', 9, address(2)), serves(2, 'master', 9), silent(1)],
    `watch ${address(2)} reported by 2 of 3 redis pods`,
  ],
  [
    'takes the running master of an empty cluster, beside which the first pod would be a second one',
    [limits(0), blank(0), serves(1, 'master', 0), blank(2)],
    `choose ${address(1)} which runs as master; all pods that replied are empty`,
  ],
  [
    'takes a dead master that two replicas follow, to fail over from it',
    [limits(0), serves(0, 'slave', 9, address(1)), serves(2, 'slave', 9, address(1)), silent(1)],
    `watch ${address(1)} reported by 2 of 3 redis pods`,
  ],
  [
    'begins with the first pod when all boards say that their pods are empty',
    [limits(0), ...nobody, blank(0), blank(1), blank(2)],
    `watch ${address(0)} the first of 3 empty pods`,
  ],
  ['takes no silence for emptiness', [limits(59), ...nobody, blank(0), blank(1)], awaiting('redis-2')],
  [
    'begins with a majority of empty pods after a minute, and with the first pod even if that is silent',
    [limits(60), ...nobody, blank(1), blank(2)],
    `watch ${address(0)} the first; 2 of 3 pods replied, all empty`,
  ],
  [
    'waits for all pods when there is data and nobody remembers the master',
    [limits(119), ...nobody, board(0, 'data 3 master 1000 -'), board(1, `data 4 slave 900 ${address(0)}`)],
    awaiting('redis-2'),
  ],
  [
    'chooses the later history',
    [limits(0), ...nobody, board(0, 'data 3 master 2000 one 90'), board(1, 'data 4 slave 900 two 9'), blank(2)],
    `choose ${address(1)} (redis-1), which has the newest data`,
  ],
  [
    'chooses the master within one history, though a replica was alive a moment longer',
    [
      limits(0),
      ...nobody,
      board(0, 'data 4 slave 1001 one 9'),
      board(1, 'data 4 slave 1002 one 9'),
      board(2, 'data 4 master 1000 one 8'),
    ],
    `choose ${address(2)} (redis-2), which has the newest data`,
  ],
  [
    'chooses whoever was alive last among replicas without a position, and the lower name among equals',
    [
      limits(0),
      ...nobody,
      board(0, 'data 4 slave 1000 - 0'),
      board(1, 'data 4 slave 1002 - 0'),
      board(2, 'data 4 slave 1002 - 0'),
    ],
    `choose ${address(1)} (redis-1), which has the newest data`,
  ],
  [
    'prefers what a running pod with data says to what boards say',
    [limits(0), serves(1, 'master', 9), silent(0), silent(2), board(0, 'data 9 master 2000 -'), blank(2)],
    `choose ${address(1)} which the running pods use as master`,
  ],
  [
    'goes on without one pod if the others have its durable writes',
    [limits(120), ...nobody, board(1, 'data 4 slave 900 one 8'), board(2, 'data 4 slave 900 one 9')],
    `choose ${address(2)} (redis-2), which has the newest data`,
  ],
  [
    'never goes on without a pod that may have the only copy of a write',
    [limits(9999), ...nobody, board(1, 'data 4 slave 900 one 8'), blank(0)],
    awaiting('redis-2'),
  ],
  [
    'goes on without it after an await-seconds of the user',
    [`${limits(120)} final`, ...nobody, board(1, 'data 4 slave 900 one 8'), blank(0)],
    `choose ${address(1)} (redis-1), which has the newest data`,
  ],
  [
    'does not confirm a single sentinel that may have missed a failover',
    [
      limits(9999),
      `sentinel sentinel-0 names ${address(0)} 0`,
      ...nobody,
      board(0, 'data 3 master 900 one 8'),
      blank(1),
    ],
    `wait only a minority of the sentinels reports ${address(0)} as master, and the newest data may exist only on redis-2. Start what is missing, or run recover`,
  ],
  [
    'confirms a single sentinel in a new cluster',
    [limits(0), `sentinel sentinel-0 names ${address(0)} 0`, blank(0), blank(1), blank(2)],
    `watch ${address(0)} reported by another sentinel at epoch 0`,
  ],
]

describe.each(SHELLS.map((command) => [command.join(' '), command] as const))(
  'in %s, a sentinel without a past',
  (_, command) => {
    test.each(CASES)('%s', (_, facts, verdict) => {
      const said = shell(command, ['core-copies', 'sentinel-state'], 'choose_first_master', {
        input: `${facts.join('\n')}\n`,
      })
      expect(said.trim()).toBe(verdict)
    })
  },
)
