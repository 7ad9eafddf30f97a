import { execFileSync, spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { runs } from '../scripts/shells.js'
import { folderWith, HELMS, helmMissing, problemsOf, releaseOf } from './helm.js'

const SERVER = process.env.REDIS_SERVER_BIN ?? 'redis-server'

/** Lines with which no server starts, and a part of the chart's advice. */
const MISTAKES: readonly (readonly [line: string, advice: string])[] = [
  ['timeout 300 # five minutes', 'put the comment on a line of its own'],
  ["timeout 300 # don't wait", 'put the comment on a line of its own'],
  ['user shop on >hunter2 ~* +@all # the shop', 'put the comment on a line of its own'],
  ['client-output-buffer-limit pubsub 0 0 0 #none', 'put the comment on a line of its own'],
  ['maxmemory-policy volatile-lru timeout 300', 'with | instead of >'],
  ['appendonly yes requirepass hunter2', 'with | instead of >'],
  ['user shop on >hunter2 hz 20', 'with | instead of >'],
  ['maxmemory-policy: volatile-lru', 'without a colon or an equals sign'],
  ['requirepass=hunter2', 'without a colon or an equals sign'],
  ['timeout = 300', 'without a colon or an equals sign'],
  ['requirepass "hunter2', 'close its quote'],
  ["notify-keyspace-events 'Ex", 'close its quote'],
  ['timeout\u00a0300', 'no-break space'],
  ['--timeout 300', 'start the line with the name'],
  ['- timeout 300', 'start the line with the name'],
  ['  >hunter2 ~* +@all', 'start the line with the name'],
  ['; a comment', 'start the line with the name'],
  ['[redis]', 'start the line with the name'],
  ['CONFIG SET timeout 300', 'start the line with the name'],
  ['sentinel parallel-syncs mymaster 1', 'start the line with the name'],
  ['"timeout 300"', 'start the line with the name'],
  ['volatile-lru', 'a directive and its value on one line'],
  ['timeout', 'write a whole number'],
  ['timeout 5m', 'write a whole number'],
  ['timeout 300;', 'write a whole number'],
  ['maxclients 10,000', 'write a whole number'],
  ['appendonly true', 'write yes or no'],
  ['maxmemory-policy volatile_lru', 'write one of volatile-lru,'],
  ['maxmemory-policy “volatile-lru”', 'write one of volatile-lru,'],
  ['maxmemory 100 mb', 'like 256mb'],
  ['hll-sparse-max-bytes 3Ki', 'like 256mb'],
  ['notify-keyspace-events', 'the event classes'],
  ['masterauth hunter2 two', 'one value, in quotes'],
  ['rename-command FLUSHALL', 'its new name'],
  ['client-output-buffer-limit replica 256mb 64mb', 'two sizes and seconds'],
  ['maxmemory-polcy volatile-lru', 'closest one is maxmemory-policy'],
  ['maxmemory_policy volatile-lru', 'closest one is maxmemory-policy'],
  ['max-memory-policy volatile-lru', 'closest one is maxmemory-policy'],
  ['maxmemoryPolicy volatile-lru', 'closest one is maxmemory-policy'],
  ['tiemout 300', 'closest one is timeout'],
  ['timeouts 300', 'closest one is timeout'],
]

/** Lines that at least one supported server or module accepts. */
const VALID: readonly string[] = [
  "  # it's a comment: a=b",
  'TIMEOUT\t"300" ',
  'save 3600 1 300 100',
  'save "3600 1"',
  "save ''",
  'save',
  'latency-tracking-info-percentiles',
  'slot-migration-max-failover-repl-bytes -1',
  'cluster-slot-stats-enabled cpu net',
  'maxmemory-clients 10%',
  'maxmemory-policy allkeys-lrm',
  'notify-keyspace-events ""',
  'notify-keyspace-events KEA$',
  'proc-title-template "{title} # it\'s \\"x\\": y"',
  'syslog-ident #1',
  `user timeout on #${'a'.repeat(64)} ">a # b" ~cache:* &* +@all (~x +get)`,
  'loadmodule /x.so TIMEOUT 500',
  'search-timeout 500',
  'search.reader-threads 4',
  'list-max-ziplist-entries 512',
  'gopher-enabled no',
  'dual-channel-replication-enabled yes',
  'shutdown-on-sigterm nosave now',
]

const valuesWith = (lines: readonly string[]) => ({ auth: { password: 'x' }, commonConfiguration: lines.join('\n') })

describe.skipIf(helmMissing)('the lines of redis.conf', { timeout: 60_000 }, () => {
  it.for(HELMS)('are refused with advice that shows no password, with %s', async (helm) => {
    const problems = await problemsOf(valuesWith(MISTAKES.map(([line]) => line)), { helm })
    expect(problems).toEqual(MISTAKES.map(([, advice]) => expect.stringContaining(advice)))
    expect(problems.join()).not.toContain('hunter2')
  })

  it('are accepted in every valid spelling, and an unknown directive gets a warning', async () => {
    const { warnings } = await releaseOf(valuesWith([...VALID, 'directive-of-tomorrow 1']))
    expect(warnings).toEqual([expect.stringContaining('does not know: directive-of-tomorrow.')])
  })

  it('get a warning if YAML has folded them into a comment', async () => {
    const { warnings } = await releaseOf(valuesWith(['# Eviction maxmemory-policy volatile-lru']))
    expect(warnings).toEqual([expect.stringContaining('write | instead of >')])
  })

  describe.skipIf(!runs(SERVER, '--version'))('agree with the server', () => {
    const options = (folder: string) => ['--port', '0', '--unixsocket', join(folder, 's'), '--dir', folder]

    it('which does not start with any of the mistakes', () => {
      using folder = folderWith([])
      const started = MISTAKES.filter(
        ([line]) =>
          spawnSync(SERVER, ['-', ...options(folder.path)], { input: `${line}\n`, timeout: 5_000 }).status !== 1,
      )
      expect(started).toEqual([])
    })

    it('whose own settings are all known and well formed', async () => {
      using folder = folderWith([])
      const server = spawn(SERVER, options(folder.path), { stdio: 'ignore' })
      try {
        const ask = () =>
          execFileSync('redis-cli', ['-s', join(folder.path, 's'), 'CONFIG', 'GET', '*'], { stdio: 'pipe' })
        await expect.poll(ask, { timeout: 10_000 }).toBeDefined()
        const lines = [...String(ask()).matchAll(/(.+)\n(.*)\n/g)].map(([, name, value]) => `${name} "${value}"`)
        expect(lines.length).toBeGreaterThan(100)
        const usable = lines.filter(
          (line) => !/^(aclfile|bind|include|(master|primary)user|replicaof|slaveof|tls-port|maxmemory) /.test(line),
        )
        expect((await releaseOf(valuesWith(usable))).warnings).toEqual([])
      } finally {
        server.kill('SIGKILL')
        await once(server, 'exit')
      }
    })
  })
})
