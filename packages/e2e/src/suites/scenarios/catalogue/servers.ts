import type { Scenario } from '../scenario.js'
import {
  AFTER_FREEZE_MS,
  DOWN_AFTER_MS,
  FIRST_ACK_MS,
  FIRST_RETRY_MS,
  LONGEST_BACK_OFF_MS,
  MORE_CONNECTIONS,
  NOISE_MS,
  PING_PERIOD_MS,
  WATCH_MS,
} from './budgets.js'
import { FAILOVER, kill, SAME_MASTER, TO_THE_END_MS } from './shorthands.js'

const REFUSES_MS = 1_000

/** Half a millisecond for each write that a client can have made by then. */
const LOADING_MS = 4_000

/** To make a key for each server. */
const CERTIFIED_MS = 3_000

/** What servers do to their clients without being dead or unheard. */
export const SERVER_SCENARIOS: readonly Scenario[] = [
  {
    name: 'memory-full',
    title: 'The master runs out of memory and temporarily rejects writes',
    steps: [{ atMs: 0, fault: { kind: 'set', target: 'master', name: 'maxmemory', value: '1', forMs: REFUSES_MS } }],
    lastsMs: REFUSES_MS + WATCH_MS,
    expected: { ...SAME_MASTER, maxGapMs: REFUSES_MS + NOISE_MS },
  },
  {
    name: 'slow-script',
    title: 'A script blocks the master, which replies BUSY until a sentinel kills the script',
    config: { 'lua-time-limit': '100' },
    steps: [{ atMs: 0, fault: { kind: 'script', target: 'master' } }],
    lastsMs: DOWN_AFTER_MS + PING_PERIOD_MS + WATCH_MS,
    expected: { maxLost: 0, executedOnce: true, maxGapMs: DOWN_AFTER_MS + PING_PERIOD_MS + NOISE_MS },
  },
  {
    name: 'slow-loading',
    title: 'The master is killed, restarts immediately, and loads its data slowly',
    config: { appendonly: 'yes', appendfsync: 'always', 'key-load-delay': '500' },
    steps: [{ atMs: 0, fault: kill('master', 0) }],
    lastsMs: LOADING_MS + WATCH_MS,
    expected: { ...SAME_MASTER, maxGapMs: LOADING_MS + NOISE_MS },
  },
  {
    name: 'disk-full',
    title: 'The master cannot save to disk and rejects writes until the sentinels replace it',
    config: { save: '3600 1' },
    steps: [{ atMs: 0, fault: { kind: 'fail-disk', target: 'master', forMs: TO_THE_END_MS } }],
    lastsMs: AFTER_FREEZE_MS + WATCH_MS,
    expected: { ...FAILOVER, maxLost: 0, maxGapMs: AFTER_FREEZE_MS + FIRST_ACK_MS },
  },
  {
    name: 'clients-full',
    title: 'The master drops its clients and temporarily refuses new connections',
    steps: [
      { atMs: 0, fault: { kind: 'set', target: 'master', name: 'maxclients', value: '1', forMs: REFUSES_MS } },
      { atMs: 100, fault: { kind: 'disconnect', target: 'master' } },
    ],
    lastsMs: REFUSES_MS + LONGEST_BACK_OFF_MS + WATCH_MS,
    expected: {
      ...SAME_MASTER,
      maxMoreConnections: MORE_CONNECTIONS,
      maxGapMs: REFUSES_MS + LONGEST_BACK_OFF_MS,
    },
  },
  {
    name: 'password-rotated',
    title: "The client's password file is rotated, the old password is revoked, and the master drops all connections",
    steps: [
      { atMs: 0, fault: { kind: 'rotate-password' } },
      { atMs: 500, fault: { kind: 'disconnect', target: 'master' } },
    ],
    lastsMs: 500 + WATCH_MS,
    expected: { ...SAME_MASTER, maxGapMs: FIRST_RETRY_MS + NOISE_MS },
  },
  {
    name: 'certificates-rotated',
    title: 'The server certificates are rotated, and the master drops all connections',
    tls: true,
    steps: [
      { atMs: 0, fault: { kind: 'rotate-certificates' } },
      { atMs: CERTIFIED_MS, fault: { kind: 'disconnect', target: 'master' } },
    ],
    lastsMs: CERTIFIED_MS + WATCH_MS,
    expected: { ...SAME_MASTER, maxGapMs: FIRST_RETRY_MS + NOISE_MS },
  },
]
