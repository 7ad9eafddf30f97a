import { execFileSync } from 'node:child_process'
import { mkdirSync, readdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, beforeEach, describe, expect, onTestFinished, test } from 'vitest'
import { ScriptedCluster } from './scripted-cluster.js'
import type { ScriptedPod } from './scripted-pod.js'

const HAS_FUNCTIONS = !execFileSync('redis-server', ['--version'], { encoding: 'utf8' }).includes(' v=6.')

describe('a restore', () => {
  let cluster: ScriptedCluster
  let master: ScriptedPod
  let volume: string
  let file: string

  const load = (library: string, name: string, result: string) =>
    master.ask(
      'FUNCTION',
      'LOAD',
      `#!lua name=${library}\nredis.register_function{function_name='${name}', callback=function() return '${result}' end, flags={'no-writes'}}\n`,
    )
  const call = (name: string, node = master) => node.ask('FCALL_RO', name, 0)
  const backups = () => readdirSync(volume).filter((name) => name.endsWith('.rdb'))
  const restore = (env: Readonly<Record<string, string>> = {}) =>
    cluster.job('backup/restore.sh', volume, { BACKUP: file, ...env })

  beforeAll(async () => {
    cluster = await ScriptedCluster.prepare({ 'down-after-ms': '5000' }, 'restore-secret')
    volume = join(cluster.config, 'backups')
    mkdirSync(volume)
    for (const pod of cluster.pods) pod.start()
    master = await cluster.healthy()
    if (HAS_FUNCTIONS) await Promise.all([load('shop', 'price', 'then'), load('stock', 'count', 'then')])
    await master.ask('SET', 'key', 'then')
    await master.ask('WAIT', 2, 5_000)
    expect(await cluster.job('backup/backup.sh', volume)).toMatchObject({ code: 0 })
    file = backups()[0] ?? ''
  })
  beforeEach(async () => {
    await master.ask('FLUSHALL')
    if (HAS_FUNCTIONS) await master.ask('FUNCTION', 'FLUSH')
  })
  afterAll(async () => {
    await cluster?.[Symbol.asyncDispose]()
  })

  test('into a cluster with keys advises a complete command, which works', async () => {
    await master.ask('SET', 'key', 'later')
    expect(await restore()).toEqual({
      code: 1,
      output: expect.stringContaining(`'kubectl switchmaster replace ${file}'`),
    })
    expect(await restore({ REPLACE: 'yes' })).toMatchObject({ code: 0 })
    expect(await master.ask('GET', 'key')).toBe('then')
  })

  test('names the search indexes that the cluster lacks', async () => {
    // These servers have no search module, so a wrapper of the command line replies in its place.
    const real = execFileSync('sh', ['-c', 'command -v valkey-cli || command -v redis-cli'], { encoding: 'utf8' })
    const wrapper = `case "$*" in -s*FT._LIST) printf 'kept\\nlost\\n' ;; *FT._LIST) echo kept ;; *) exec ${real.trim()} "$@" ;; esac`
    writeFileSync(join(volume, 'valkey-cli'), `#!/bin/sh\n${wrapper}\n`, { mode: 0o755 })
    expect(await restore({ PATH: `${volume}:${process.env.PATH}` })).toEqual({
      code: 1,
      output: expect.stringContaining('NOT RESTORED: the search indexes lost:'),
    })
    expect(await master.ask('GET', 'key')).toBe('then')
  })

  test('counts the keys that the master evicts, and fails', async () => {
    await master.ask('EVAL', "for i = 1, 2000 do redis.call('setrange', i, 4000, 'x') end", 0)
    await master.ask('WAIT', 2, 5_000)
    const before = backups()
    expect(await cluster.job('backup/backup.sh', volume, { KEEP: '9999' })).toMatchObject({ code: 0 })
    const large = backups().find((name) => !before.includes(name)) ?? ''
    await master.ask('FLUSHALL')
    const used = Number(/used_memory:(\d+)/.exec(String(await master.ask('INFO', 'memory')))?.[1])
    const [, maxmemory = ''] = (await master.ask('CONFIG', 'GET', 'maxmemory')) as string[]
    onTestFinished(async () => {
      await master.ask('CONFIG', 'SET', 'maxmemory', maxmemory)
      await master.ask('CONFIG', 'SET', 'maxmemory-policy', 'noeviction')
    })
    await master.ask('CONFIG', 'SET', 'maxmemory-policy', 'allkeys-lru')
    await master.ask('CONFIG', 'SET', 'maxmemory', used + 6_000_000)
    expect(await restore({ BACKUP: large })).toEqual({
      code: 1,
      output: expect.stringMatching(/NOT RESTORED: \d+ keys, which redis-\d evicted/),
    })
    expect(await master.ask('DBSIZE')).toBeLessThan(2000)
  })

  describe('of functions', () => {
    beforeEach(({ skip }) => skip(!HAS_FUNCTIONS, 'Redis 6.2 has no functions'))

    test('reaches every pod', async () => {
      expect(await restore()).toEqual({ code: 0, output: expect.stringContaining('1 keys, function libraries: 2') })
      await master.ask('SET', 'mark', 1)
      await master.ask('WAIT', 2, 5_000)
      for (const node of cluster.nodes) expect(await call('price', node)).toBe('then')
    })

    test('succeeds if the cluster has the same library, and keeps its other libraries', async () => {
      await Promise.all([load('shop', 'price', 'then'), load('other', 'more', 'later')])
      expect(await restore()).toMatchObject({ code: 0 })
      expect(await Promise.all(['price', 'count', 'more'].map((name) => call(name)))).toEqual(['then', 'then', 'later'])
    })

    test('keeps a different library of the same name, restores the rest, and fails', async () => {
      await load('shop', 'price', 'later')
      expect(await restore()).toEqual({
        code: 1,
        output: expect.stringMatching(/NOT RESTORED: the function library shop:.*restore incomplete/s),
      })
      expect(await Promise.all([call('price'), call('count'), master.ask('GET', 'key')])).toEqual([
        'later',
        'then',
        'then',
      ])
    })

    test('names the libraries that the master rejects, restores the keys, and fails', async () => {
      await load('other', 'price', 'later')
      expect(await restore()).toEqual({
        code: 1,
        output: expect.stringMatching(/NOT RESTORED: the function libraries shop stock: .*price already exists/),
      })
      expect(await master.ask('GET', 'key')).toBe('then')
    })

    test('replaces those of a cluster without keys, after backing them up', async () => {
      await load('other', 'price', 'later')
      await master.ask('WAIT', 2, 5_000)
      const before = backups()
      expect(await restore({ REPLACE: 'yes' })).toMatchObject({ code: 0 })
      expect(await call('price')).toBe('then')
      const saved = backups().find((name) => !before.includes(name)) ?? ''
      expect(await restore({ BACKUP: saved, REPLACE: 'yes' })).toMatchObject({ code: 0 })
      expect(await call('price')).toBe('later')
    })
  })
})
