import { describe, expect, test } from 'vitest'
import { SHELLS, shell } from './shells.js'

const ME = '10.0.0.10:6379'
const OTHER = '10.0.0.11:6379'
const LIMITS = 'limits 3 15 60\nspare redis-3\nspare redis-4'
const LISTED = [0, 1, 2].map((index) => `replica 10.0.0.1${index}:6379 down`)

const named = (address: string, epochs: readonly number[]): string[] =>
  epochs.map((epoch, index) => `sentinel sentinel-${index} names ${address} ${epoch}`)

type State = 'data' | 'standby' | 'incomplete' | 'damaged' | 'blank'

/** SINCE ROLE SAVED HISTORY OFFSET. By default, a node with files is a replica, and a blank one knows no position. */
const board = (index: number, state: State, position = state === 'blank' ? '0 slave 0 - 0' : '100 slave 900 one 500') =>
  `board redis-${index} 10.0.0.1${index}:6379 ${state} ${position}`

const self = (state: State, away: number, waited: number, position?: string): string =>
  `self redis-0 ${ME} ${state} ${away} ${waited}\n${board(0, state, position)}`

const peer = (
  index: number,
  keys: number,
  uptime: number,
  link: 'up' | 'down' | 'stale' | 'never',
  master = ME,
): string => `redis redis-${index} 10.0.0.1${index}:6379 serves slave ${keys} ${uptime} ${link} ${master}`

const promoted = (index: number, keys: number, uptime: number): string =>
  `redis redis-${index} 10.0.0.1${index}:6379 serves master ${keys} ${uptime} - -`

const absent = (index: number): string => `redis redis-${index} 10.0.0.1${index}:6379 absent`

const silent = (index: number): string => `redis redis-${index} 10.0.0.1${index}:6379 silent`

const refuses = (index: number): string =>
  `redis redis-${index} 10.0.0.1${index}:6379 refuses NOAUTH Authentication required.`

type Case = readonly [behaviour: string, facts: readonly string[], verdict: string]

const ASKED = 'asked peers'
/** Among the facts, this means that the sentinels have forgotten redis-0. */
const UNLISTED = 'unlisted'
const awaiting = (names: string) => `the newest data may exist only on ${names}. Start what is missing, or run recover`
const MINE = named(ME, [4, 4, 4])

const CASES: readonly Case[] = [
  ['puts up its board when no sentinel answers', [self('data', 5, 0)], 'board only 0 of 3 sentinels report a master'],
  [
    'never takes one sentinel for a majority, whatever it says',
    [self('data', 5, 999), ...named(ME, [4]), 'sentinel sentinel-1 silent', 'sentinel sentinel-2 unknowing'],
    'board only 1 of 3 sentinels report a master; missing: sentinel-1 sentinel-2',
  ],
  [
    'counts no pod beyond its setting as proof that there is no data',
    [self('blank', 0, 0), ...MINE, ASKED, board(3, 'blank'), board(4, 'blank'), silent(1), silent(2)],
    `wait this pod is empty, and ${awaiting('redis-1 redis-2')}`,
  ],
  [
    'believes a pod beyond its setting that there is data',
    [self('blank', 0, 0), ...MINE, ASKED, board(1, 'blank'), board(2, 'blank'), board(3, 'data')],
    'yield this pod is empty, and there is data in redis-3',
  ],
  [
    'follows whom two of three name',
    [self('data', 5, 0), ...named(OTHER, [1, 1]), ASKED, promoted(1, 9, 300)],
    `follow ${OTHER}`,
  ],
  [
    'believes the highest epoch and not the many',
    [self('data', 5, 0), ...named(ME, [1, 1]), `sentinel sentinel-2 names ${OTHER} 2`, ASKED, promoted(1, 9, 300)],
    `follow ${OTHER}`,
  ],
  [
    'waits when sentinels name different masters at one epoch, and no majority names either',
    [self('data', 5, 0), ...named(ME, [0]), `sentinel sentinel-1 names ${OTHER} 0`],
    'wait the sentinels report different masters at epoch 0',
  ],
  ['asks the others before anything else', [self('data', 5, 0), ...MINE], `peers ${ME} named at epoch 4`],
  [
    'starts as master when nobody outlived it: all were restarted',
    [self('data', 20, 0), ...MINE, ASKED, peer(1, 9, 3, 'down'), peer(2, 9, 21, 'down')],
    'serve elected by the sentinels, and no reachable pod has newer data',
  ],
  [
    'starts as master with its data when nobody listens: the sentinels name it, and there is nobody to promote',
    [self('data', 20, 0), ...MINE, ASKED, absent(1), absent(2)],
    'serve elected by the sentinels, and no reachable pod has newer data',
  ],
  [
    'waits for a moment for those that may be alive and do not answer',
    [self('data', 20, 2), ...MINE, ASKED, absent(1), silent(2)],
    'wait no reply yet from redis-2, which may have newer data',
  ],
  [
    'starts as master when they have been silent for three seconds',
    [self('data', 20, 3), ...MINE, ASKED, absent(1), silent(2)],
    'serve elected by the sentinels, and no reachable pod has newer data',
  ],
  [
    'waits longer for a silent peer that a sentinel still reaches',
    [self('data', 20, 14), ...MINE, 'replica 10.0.0.12:6379 up', ASKED, absent(1), silent(2)],
    'wait no reply yet from redis-2, which may have newer data',
  ],
  [
    'does not wait longer for one that the sentinels have lost too',
    [self('data', 20, 3), ...MINE, 'replica 10.0.0.12:6379 down', ASKED, absent(1), silent(2)],
    'serve elected by the sentinels, and no reachable pod has newer data',
  ],
  [
    'yields to a peer that lived on while it was away',
    [self('data', 2, 0), ...MINE, ASKED, peer(1, 9, 300, 'down'), silent(2)],
    'yield newer data may exist on redis-1',
  ],
  [
    'waits for the sentinels to say so when a peer that lived on is master already: alone, and beside one that is not',
    [self('data', 2, 0), ...MINE, ASKED, promoted(1, 9, 300), silent(2)],
    'wait the sentinels still report this pod as master, but redis-1 has already been promoted',
  ],
  [
    'asks for no second failover while a peer is master already',
    [self('data', 2, 0), ...MINE, ASKED, promoted(1, 9, 300), peer(2, 9, 300, 'down')],
    'wait the sentinels still report this pod as master, but redis-1 has already been promoted',
  ],
  [
    'does not wait for ever for the sentinels to name a peer that somebody made master by hand',
    [self('data', 20, 15), ...MINE, ASKED, promoted(1, 9, 300), silent(2)],
    'serve elected by the sentinels, and no reachable pod has newer data',
  ],
  [
    'yields to an empty peer that lived on, because the sentinels would promote it too',
    [self('data', 2, 0), ...MINE, ASKED, peer(1, 0, 300, 'down'), absent(2)],
    'yield newer data may exist on redis-1',
  ],
  ...(['data', 'blank'] as const).flatMap((has): Case[] => [
    [
      `waits for an empty peer that is master already, with a volume that is ${has}`,
      [self(has, 10, 0), ...MINE, ASKED, promoted(1, 0, 5), peer(2, 0, 5, 'never')],
      'wait the sentinels still report this pod as master, but redis-1 has already been promoted',
    ],
    [
      `waits for its previous process in an empty cluster, with a volume that is ${has}`,
      [self(has, 10, 0), ...MINE, ASKED, peer(1, 0, 5, 'up'), peer(2, 0, 5, 'never')],
      'wait replicas are still connected to the previous process of this pod: redis-1',
    ],
  ]),
  [
    'yields without a volume to empty peers that have followed it, however young they are',
    [self('blank', 10, 0), ...MINE, ASKED, peer(1, 0, 5, 'down'), peer(2, 0, 5, 'never')],
    'yield newer data may exist on redis-1',
  ],
  [
    'starts empty when none of those is promoted',
    [self('blank', 25, 15), ...MINE, ASKED, peer(1, 0, 20, 'down'), peer(2, 0, 20, 'down')],
    'serve elected by the sentinels, and all 3 pods are empty',
  ],
  [
    'ends its patience when nobody is promoted for long enough',
    [self('data', 20, 15), ...MINE, ASKED, peer(1, 9, 300, 'down'), silent(2)],
    'serve elected by the sentinels, and no replica was promoted within 15 s',
  ],
  [
    'waits for the process before it to end: somebody is still linked to it',
    [self('data', 2, 0), ...MINE, ASKED, peer(1, 9, 300, 'up'), peer(2, 9, 300, 'down')],
    'wait replicas are still connected to the previous process of this pod: redis-1',
  ],
  [
    'is no source of emptiness: yields as long as anybody has data, however long that takes',
    [self('blank', 10, 9999), ...MINE, ASKED, peer(1, 0, 3, 'never'), peer(2, 1, 3, 'down')],
    'yield this pod is empty, and there is data in redis-2',
  ],
  [
    'starts the first history when all pods say that they are empty',
    [self('blank', 10, 0), ...named(ME, [0, 0, 0]), ASKED, peer(1, 0, 3, 'never'), peer(2, 0, 3, 'never')],
    'serve elected by the sentinels, and all 3 pods are empty',
  ],
  [
    'takes the word of the boards of others that wait as well, and not its own for another one',
    [self('blank', 10, 0), ...MINE, ASKED, board(0, 'blank'), board(1, 'blank'), peer(2, 0, 3, 'never'), silent(1)],
    'serve elected by the sentinels, and all 3 pods are empty',
  ],
  [
    'counts a pod once that is seen on its board and then at work',
    [self('blank', 10, 0), ...MINE, ASKED, board(0, 'blank'), board(1, 'blank'), peer(1, 0, 3, 'never'), silent(2)],
    `wait this pod is empty, and ${awaiting('redis-2')}`,
  ],
  [
    'yields to data that is on a board only',
    [self('blank', 10, 0), ...MINE, ASKED, board(1, 'data'), silent(1), peer(2, 0, 3, 'never')],
    'yield this pod is empty, and there is data in redis-1',
  ],
  [
    'takes no silence for emptiness',
    [self('blank', 10, 59), ...MINE, ASKED, peer(1, 0, 3, 'never'), silent(2)],
    `wait this pod is empty, and ${awaiting('redis-2')}`,
  ],
  [
    'never goes on with a minority of empty pods',
    [self('blank', 10, 9999), ...MINE, ASKED, silent(1), silent(2)],
    `wait this pod is empty, and ${awaiting('redis-1 redis-2')}`,
  ],
  [
    'never starts as master beside a living pod that refuses it, however long that takes',
    [self('data', 20, 9999), ...MINE, ASKED, refuses(1), absent(2)],
    'wait this pod is the elected master, but is refused by redis-1 (NOAUTH Authentication required.)',
  ],
  [
    'follows no master that refuses it',
    [self('data', 20, 0), ...named(OTHER, [1, 1]), ASKED, refuses(1), peer(2, 9, 300, 'up', OTHER)],
    'wait refused by redis-1 (NOAUTH Authentication required.)',
  ],
  [
    'is not there to be promoted when the master is gone and another pod refuses it',
    [self('data', 20, 0), ...named(OTHER, [1, 1]), ASKED, absent(1), refuses(2)],
    'wait refused by redis-2 (NOAUTH Authentication required.)',
  ],
  [
    'may not take the place of a master that it has outlived once, and that is there',
    [self('data', 20, 0), ...named(OTHER, [1, 1]), `outlived ${OTHER}`, ASKED, promoted(1, 9, 300), absent(2)],
    `follow ${OTHER}`,
  ],
  [
    'follows nobody at a port that the Services do not have any more',
    [self('data', 20, 0), ...named('10.0.0.11:7000', [1, 1]), ASKED, absent(1), absent(2)],
    'wait the sentinels report 10.0.0.11:7000 as master, but its Service now has a different port: restart the sentinels',
  ],
  [
    'does not follow itself at the port that it had before',
    [self('data', 20, 0), ...named('10.0.0.10:7000', [1, 1]), ASKED, absent(1), absent(2)],
    'wait the sentinels report 10.0.0.10:7000 as master, but its Service now has a different port: restart the sentinels',
  ],
  [
    'hands over what nobody can load here, to those who have it as well',
    [self('damaged', 20, 9999), ...MINE, ASKED, peer(1, 9, 3, 'never'), peer(2, 0, 3, 'never')],
    'yield the data files of this pod cannot be loaded, and there is data in redis-1',
  ],
  [
    'never begins anew beside data that nobody can load',
    [self('damaged', 20, 9999), ...MINE, ASKED, peer(1, 0, 3, 'never'), peer(2, 0, 3, 'never')],
    'wait the data files of this pod cannot be loaded, and no reachable pod has data',
  ],
  [
    'copies what nobody can load here from a master that is there',
    [self('damaged', 20, 0), ...named(OTHER, [1, 1]), ASKED, promoted(1, 9, 300)],
    `follow ${OTHER}`,
  ],
  [
    'keeps what nobody can load here as long as there is no master to copy from',
    [self('damaged', 20, 9999), ...named(OTHER, [1, 1]), ASKED, absent(1), peer(2, 9, 900, 'down', OTHER)],
    `wait the data files of this pod cannot be loaded, and the master ${OTHER} is unreachable for a full resync`,
  ],
  [
    'is not outlived by a pod that has not been linked since it started',
    [self('data', 5, 0), ...MINE, ASKED, peer(1, 9, 10, 'never'), absent(2)],
    'serve elected by the sentinels, and no reachable pod has newer data',
  ],
  [
    'follows a master that lets it in, whatever another replica says',
    [self('data', 20, 0), ...named(OTHER, [1, 1]), ASKED, promoted(1, 9, 300), refuses(2)],
    `follow ${OTHER}`,
  ],
  [
    'says which sentinels refuse it',
    [self('data', 20, 0), 'sentinel sentinel-0 refuses NOAUTH Authentication required.', 'sentinel sentinel-1 silent'],
    'board only 0 of 3 sentinels report a master; refused by sentinel-0 (NOAUTH Authentication required.)',
  ],
]

const rank = (index: number, priority: number, offset: number) => `rank redis-${index} ${priority} ${offset}`
const THEIRS = [...named(OTHER, [1, 1]), ASKED, absent(1)]
const AWAITS_MASTER = `wait the master ${OTHER} is unreachable and may have the newest data`
const CRASHED = [self('data', 2, 0), ...MINE, ASKED]
const KEEPS_ROLE = 'serve elected by the sentinels, and they would promote redis-1, which has less data'
const EMPTY_AND_COMPLETE = [...CRASHED, peer(1, 0, 300, 'never'), rank(1, 100, 1), peer(2, 9, 300, 'down')]
const LAGGING = [...CRASHED, peer(1, 9, 300, 'down'), rank(1, 1, 80), peer(2, 9, 300, 'down'), rank(2, 100, 90)]

const UNEQUAL_COPIES: readonly Case[] = [
  ['does not yield to an empty replica that is preferred', [...EMPTY_AND_COMPLETE, rank(2, 200, 90)], KEEPS_ROLE],
  [
    'does not yield to an empty replica that is the only candidate',
    [...EMPTY_AND_COMPLETE, rank(2, 0, 90)],
    KEEPS_ROLE,
  ],
  ['yields if the offsets decide', [...EMPTY_AND_COMPLETE, rank(2, 100, 90)], 'yield newer data may exist on redis-2'],
  [
    'does not give up its AOF for a preferred replica that lags',
    [...LAGGING, 'persistence aof synchronous'],
    KEEPS_ROLE,
  ],
  [
    'gives up an AOF that may lack acknowledged writes',
    [...LAGGING, 'persistence aof'],
    'yield newer data may exist on redis-1 redis-2',
  ],
  [
    'does not wait for a promotion that cannot happen',
    [...CRASHED, peer(1, 9, 300, 'down'), rank(1, 0, 90), absent(2)],
    'serve elected by the sentinels, and no current replica can be promoted',
  ],
  [
    'does not wait for a dead machine while an empty replica could be promoted',
    [...CRASHED, peer(1, 0, 300, 'never'), silent(2)],
    'serve elected by the sentinels, and no reachable pod has newer data',
  ],
  [
    'waits for the others if its files are incomplete',
    [self('incomplete', 9, 59), ...MINE, ASKED, absent(1), absent(2)],
    `wait the files of this pod are incomplete, and ${awaiting('redis-1 redis-2')}`,
  ],
  [
    'yields incomplete files to a replica that has restarted too',
    [self('incomplete', 9, 60), ...MINE, ASKED, peer(1, 9, 1, 'never'), absent(2)],
    'yield newer data may exist on redis-1',
  ],
  [
    'serves incomplete files if no node has better ones',
    [self('incomplete', 9, 0), ...MINE, ASKED, board(1, 'incomplete'), board(2, 'blank')],
    'serve elected by the sentinels, and no reachable pod has newer data',
  ],
  [
    'ignores a preferred replica that Sentinel has excluded',
    [...CRASHED, `replica ${OTHER} up excluded`, peer(1, 9, 300, 'stale'), rank(1, 1, 5), peer(2, 9, 300, 'down')],
    'yield newer data may exist on redis-2',
  ],
  [
    'does not yield damaged files to other damaged files',
    [self('damaged', 9, 999), ...MINE, ASKED, board(1, 'damaged'), board(2, 'damaged')],
    'wait the data files of this pod cannot be loaded, and no reachable pod has data',
  ],
  [
    'waits for a master that shows data',
    [self('data', 9, 999), ...THEIRS, board(1, 'data'), board(2, 'data')],
    AWAITS_MASTER,
  ],
  [
    'starts a cache without the nodes that have stopped',
    [self('blank', 9, 3), 'persistence none', ...MINE, ASKED, absent(1), absent(2)],
    'serve elected by the sentinels, and all 1 reachable pods are empty',
  ],
  [
    'does not empty a cache from which it is cut off',
    [self('blank', 9, 99), 'persistence none', ...MINE, ASKED, silent(1), silent(2)],
    `wait this pod is empty, and ${awaiting('redis-1 redis-2')}`,
  ],
]

const FINAL = 'limits 3 15 60 final'
const INHERITS = `inherit ${OTHER}`
const SECOND_IS_BEST = 'wait redis-2 has the best copy of the data, and starts first'
const AWAITS_SECOND = `wait ${awaiting('redis-1')}`
const MUTE = 'sentinel sentinel-2 absent'
const MAY_NOT_BE_NEW = 'wait a node is empty, and the cluster may not be new: no reply from the sentinels sentinel-2'
const LATE = 99_999
/** The master, redis-1, stays away. This pod and redis-2 show these boards. */
const withoutMaster = (own: string | undefined, state: State, theirs?: string) => [
  self('data', 9, LATE, own),
  ...THEIRS,
  absent(2),
  board(2, state, theirs),
]
const OURS = '100 slave 900 one 500'

const WITHOUT_MASTER: readonly Case[] = [
  ['never starts alone', [self('data', 9, LATE), ...THEIRS, absent(2)], `wait ${awaiting('redis-1 redis-2')}`],
  [
    'never starts alone, even if it has seen its master fail',
    [self('data', 9, LATE), `outlived ${OTHER}`, ...THEIRS, absent(2)],
    `wait ${awaiting('redis-1 redis-2')}`,
  ],
  [
    'never starts empty while a pod is missing',
    [self('blank', 9, LATE), ...MINE, ASKED, board(1, 'blank'), silent(2)],
    `wait this pod is empty, and ${awaiting('redis-2')}`,
  ],
  [
    'does not hand an empty master over to a copy that may be outdated',
    [self('blank', 9, LATE), ...MINE, ASKED, board(1, 'data'), silent(2)],
    `wait this pod is empty, and ${awaiting('redis-2')}`,
  ],
  [
    'does not take over from an empty master while the third pod is missing',
    [self('data', 9, LATE), ...THEIRS, board(1, 'blank'), absent(2)],
    `wait ${awaiting('redis-2')}`,
  ],
  ...(['blank', 'incomplete', 'damaged'] as const).flatMap((state): Case[] => [
    [
      `takes over at once from a master that is ${state}, if all pods are there`,
      [self('data', 9, 0), ...THEIRS, board(1, state), board(2, 'blank')],
      INHERITS,
    ],
    [
      `waits if the other replica is ${state}, and may have confirmed more`,
      withoutMaster(OURS, state, '100 slave 0 one 501'),
      AWAITS_SECOND,
    ],
    [
      `takes over if the other replica is ${state}, and has confirmed no more`,
      withoutMaster(OURS, state, '800 empty 0 one 500'),
      INHERITS,
    ],
  ]),
  ['waits if the other replica has lost its volume', withoutMaster(OURS, 'blank'), AWAITS_SECOND],
  [
    'gives the master a minute for its unconfirmed writes',
    [self('data', 9, 59), ...THEIRS, board(2, 'data')],
    AWAITS_MASTER,
  ],
  ['takes over after that minute', [self('data', 9, 60), ...THEIRS, board(2, 'data')], INHERITS],
  [
    'takes over at once if it has seen the master fail',
    [self('data', 9, 0), `outlived ${OTHER}`, ...THEIRS, board(2, 'data')],
    INHERITS,
  ],
  [
    'leaves it to the higher offset, whatever the clocks say',
    withoutMaster(OURS, 'data', '300 slave 200 one 501'),
    SECOND_IS_BEST,
  ],
  [
    'compares offsets beyond 32 bits',
    withoutMaster('1 slave 9 one 90000000000', 'data', '1 slave 9 one 90000000001'),
    SECOND_IS_BEST,
  ],
  ['leaves it to the later history', withoutMaster(OURS, 'data', '101 slave 800 two 7'), SECOND_IS_BEST],
  ['outranks a replaced master that ran longer', withoutMaster(OURS, 'data', '50 master 950 zero 9000'), INHERITS],
  ['compares times with a volume that has no position', withoutMaster(OURS, 'data', '0 slave 901 - 0'), SECOND_IS_BEST],
  [
    'does not wait for a better copy that may never be promoted',
    withoutMaster(OURS, 'standby', '100 slave 900 one 900'),
    INHERITS,
  ],
  [
    'does not take over with a volume that the sentinels have forgotten',
    [UNLISTED, ...withoutMaster(OURS, 'data', '100 slave 900 one 400')],
    AWAITS_SECOND,
  ],
  [
    'counts a removed pod that the sentinels still know',
    ['replica 10.0.0.13:6379 down', ...withoutMaster(OURS, 'data'), absent(3)],
    `wait ${awaiting('redis-1 redis-3')}`,
  ],
  ...[peer(2, 9, 900, 'down', OTHER), promoted(2, 9, 3)].map(
    (fact): Case => [
      `leaves it to a running pod: ${fact}`,
      [self('data', 9, LATE), ...THEIRS, fact],
      `wait the master ${OTHER} is down, and the sentinels have yet to promote redis-2`,
    ],
  ),
  [
    'follows a master of a joined cluster',
    [self('data', 9, 0), ...named('10.9.0.1:6379', [1, 1]), ASKED, 'replies 10.9.0.1:6379'],
    'follow 10.9.0.1:6379',
  ],
  ['starts alone after an await-seconds of the user', [self('data', 9, 60), FINAL, ...THEIRS, absent(2)], INHERITS],
  [
    'does not start alone before that',
    [self('data', 9, 59), FINAL, ...THEIRS, absent(2)],
    `wait ${awaiting('redis-1 redis-2')}`,
  ],
  [
    'starts empty with a majority after an await-seconds of the user',
    [self('blank', 9, 60), FINAL, ...MINE, ASKED, board(1, 'blank'), silent(2)],
    'serve elected by the sentinels, and all 2 reachable pods are empty',
  ],
  [
    'waits briefly for the master of a cache',
    [self('blank', 9, 2), 'persistence none', ...THEIRS, board(2, 'blank')],
    AWAITS_SECOND,
  ],
  ['waits no longer than that', [self('blank', 9, 3), 'persistence none', ...THEIRS, board(2, 'blank')], INHERITS],
  [
    'does not let a rebuilt sentinel confirm an outdated one',
    [self('data', 9, LATE), ...named(ME, [0]), `sentinel sentinel-1 names ${ME} 0 new`, MUTE],
    'board only 1 of 3 sentinels report a master, apart from rebuilt ones. Start what is missing, or run recover',
  ],
  [
    'does not take a cluster for new while a sentinel is missing',
    [self('blank', 9, LATE), 'discovered', ...named(ME, [0, 0]), MUTE, ASKED, board(1, 'blank'), board(2, 'blank')],
    MAY_NOT_BE_NEW,
  ],
  [
    'does not trust its sentinels while one machine is rebuilt and another missing',
    [self('data', 9, LATE), 'discovered', ...named(ME, [3, 3]), MUTE, ASKED, board(1, 'blank'), absent(2)],
    MAY_NOT_BE_NEW,
  ],
  [
    'gives way as master to a later history, which the sentinels have forgotten',
    [self('data', 9, 0, '100 master 900 one 500'), ...MINE, ASKED, absent(1), board(2, 'data', '800 slave 950 two 9')],
    'yield this pod was replaced as master, and there is data in redis-2',
  ],
  [
    'takes over from such a master',
    [self('data', 9, 0, '800 slave 950 two 9'), ...THEIRS, board(1, 'data', '100 master 900 one 500'), absent(2)],
    INHERITS,
  ],
  [
    'does not give way to an outdated replica whose clock is ahead',
    [self('data', 9, 0, '100 master 900 one 500'), ...MINE, ASKED, absent(1), board(2, 'data', '120 slave 130 zero 9')],
    'serve elected by the sentinels, and no reachable pod has newer data',
  ],
  [
    'leaves it to incomplete files that are far newer',
    [self('data', 9, 0), ...THEIRS, board(1, 'blank'), board(2, 'incomplete', '100 slave 5000 one 9000')],
    SECOND_IS_BEST,
  ],
  [
    'starts if recover has chosen it, with a single sentinel',
    [self('data', 9, 0), `recover ${ME}`, ...named(ME, [1_800_000_000]), ASKED, absent(1), absent(2)],
    'serve an operator has chosen this pod with recover',
  ],
  [
    'ignores recover until a sentinel names it',
    [self('data', 9, 0), `recover ${ME}`, ...named(OTHER, [3])],
    'board only 1 of 3 sentinels report a master',
  ],
  [
    'follows the choice of recover, with a single sentinel',
    [self('data', 9, 0), `recover ${OTHER}`, ...named(OTHER, [1_800_000_000]), ASKED, promoted(1, 9, 1), absent(2)],
    `follow ${OTHER}`,
  ],
]

describe.each(SHELLS.map((command) => [command.join(' '), command] as const))(
  'in %s, a redis pod that starts',
  (_, command) => {
    test.each([...CASES, ...UNEQUAL_COPIES, ...WITHOUT_MASTER])('%s', (_, facts, verdict) => {
      const said = shell(command, ['core-startup'], 'decide', {
        input: `${[LIMITS, ...(facts.includes(UNLISTED) ? LISTED.slice(1) : LISTED), ...facts].join('\n')}\n`,
      })
      expect(said.trim().replace(/ +/g, ' ')).toBe(verdict)
    })
  },
)
