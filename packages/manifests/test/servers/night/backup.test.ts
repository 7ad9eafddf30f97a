import { type ChildProcess, spawn, spawnSync } from 'node:child_process'
import { createHash } from 'node:crypto'
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, truncateSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, test } from 'vitest'
import { freePorts } from '../../../../e2e/src/clusters/local/ports.js'
import { ScriptedCluster } from '../scripted-cluster.js'
import type { ScriptedPod } from '../scripted-pod.js'

describe('a backup', () => {
  let cluster: ScriptedCluster
  let master: ScriptedPod
  let volume: string
  beforeAll(async () => {
    volume = mkdtempSync(join(tmpdir(), 'switchmaster-backup-'))
    cluster = await ScriptedCluster.prepare({}, 'a "pass" word')
    for (const pod of cluster.pods) pod.start()
    master = await cluster.healthy()
    for (let i = 0; i < 1_500; i++) await master.ask('SET', `key ${i}\n"`, 'then')
    await master.ask('HSET', 'hash', 'field', 'value')
    await master.ask('PEXPIRE', 'hash', 600_000)
    await master.ask('WAIT', 2, 5_000)
  })
  afterAll(async () => {
    await cluster?.[Symbol.asyncDispose]()
    rmSync(volume, { recursive: true, force: true })
  })

  const backup = () => cluster.job('backup/backup.sh', volume, { KEEP: '1' })
  const restore = (env: Readonly<Record<string, string>> = {}) => cluster.job('backup/restore.sh', volume, env)
  const kept = () => readdirSync(volume).filter((name) => name.endsWith('.rdb'))

  test('is made of a replica, is not displaced by an empty one, and is restored into an empty cluster', async () => {
    for (const end of ['', '.sha256']) writeFileSync(join(volume, `redis-20260101T000000Z.rdb${end}`), 'an old one')
    const { code, output } = await backup()
    expect(kept()).toHaveLength(1)
    expect({ code, output }).toEqual({
      code: 0,
      output: expect.stringMatching(/backed up redis-\d: .+\.rdb, 1501 keys/),
    })
    expect(output).not.toContain(master.name)
    await master.ask('FLUSHALL')
    await master.ask('WAIT', 2, 5_000)
    const before = kept()
    expect(await backup()).toEqual({ code: 1, output: expect.stringContaining('is empty') })
    expect(kept()).toEqual(before)
    expect(await restore()).toEqual({
      code: 0,
      output: expect.stringMatching(/restored .+\.rdb: 1501 keys, on redis-/),
    })
    expect(await master.ask('WAIT', 2, 5_000)).toBe(2)
    for (const node of cluster.nodes) {
      expect(await node.ask('DBSIZE')).toBe(1_501)
      expect(await node.ask('GET', 'key 7\n"')).toBe('then')
      expect(await node.ask('PTTL', 'hash')).toBeGreaterThan(500_000)
    }
  })

  test('takes the place of newer data only where that is asked for, and what was there is backed up first', async () => {
    await master.ask('SET', 'newer', 'data')
    const [name = ''] = kept()
    expect(await restore()).toEqual({ code: 1, output: expect.stringContaining('the cluster has 1502 keys') })
    expect(await master.ask('GET', 'newer')).toBe('data')
    expect(await restore({ BACKUP: name, REPLACE: 'yes' })).toMatchObject({ code: 0 })
    expect(await master.ask('EXISTS', 'newer')).toBe(0)
    const before = kept().find((other) => other !== name) ?? ''
    expect(await restore({ BACKUP: before, REPLACE: 'yes' })).toMatchObject({ code: 0 })
    expect(await master.ask('GET', 'newer')).toBe('data')
  })

  describe('in an S3 bucket', () => {
    const env = {
      BUCKET: 'backups/shop',
      RCLONE_CONFIG_S3_ACCESS_KEY_ID: 'backup-user',
      RCLONE_CONFIG_S3_SECRET_ACCESS_KEY: 'not-a-secret',
      RCLONE_CONFIG_S3_ENDPOINT: '',
    }
    let server: ChildProcess | undefined
    let buckets: string
    let fresh: string
    beforeEach(async (context) => {
      if (spawnSync('rclone', ['version']).status !== 0) context.skip('rclone is not installed')
      buckets = mkdtempSync(join(tmpdir(), 'switchmaster-buckets-'))
      fresh = mkdtempSync(join(tmpdir(), 'switchmaster-backup-'))
      mkdirSync(join(buckets, 'backups'))
      const [port = 0] = await freePorts('127.0.0.1', 1)
      env.RCLONE_CONFIG_S3_ENDPOINT = `http://127.0.0.1:${port}`
      const args = ['serve', 's3', '--auth-key', 'backup-user,not-a-secret', '--addr', `127.0.0.1:${port}`, buckets]
      server = spawn('rclone', args, {
        stdio: 'ignore',
        env: { PATH: process.env.PATH, RCLONE_CONFIG: '/dev/null' },
      })
    })
    afterEach(() => {
      server?.kill()
      for (const folder of [buckets, fresh]) if (folder) rmSync(folder, { recursive: true, force: true })
    })

    test('it is kept as well, and comes back to an empty volume', async () => {
      // As volumes have it: root alone may read it.
      mkdirSync(join(volume, 'lost+found'), { mode: 0o000 })
      expect(await backup()).toMatchObject({ code: 0 })
      expect(await cluster.job('backup-s3/upload.sh', volume, env)).toEqual({
        code: 0,
        output: expect.stringMatching(/the bucket backups\/shop has \d backups/),
      })
      await master.ask('FLUSHALL')
      expect(await cluster.job('backup-s3/download.sh', fresh, env)).toMatchObject({ code: 0 })
      expect(await cluster.job('backup/restore.sh', fresh)).toMatchObject({ code: 0 })
      expect(await master.ask('GET', 'newer')).toBe('data')
    })

    test('a wrong key fails the Job with the reason, and the backups on the volume and in the bucket stay', async () => {
      expect(await cluster.job('backup-s3/upload.sh', volume, env)).toMatchObject({ code: 0 })
      const both = () => [kept(), readdirSync(join(buckets, 'backups/shop'))]
      const before = both()
      // All of them are too old: whoever got as far would remove them.
      const wrong = { ...env, RCLONE_CONFIG_S3_SECRET_ACCESS_KEY: 'another', KEEP_FOR: '1ms' }
      const refused = { code: 1, output: expect.stringContaining('SignatureDoesNotMatch') }
      expect(await cluster.job('backup-s3/upload.sh', volume, wrong)).toEqual(refused)
      expect(await cluster.job('backup-s3/download.sh', fresh, wrong)).toEqual(refused)
      expect(both()).toEqual(before)
    })

    test('it stays when another cluster saves there, on the same second', async () => {
      // The clock that both have.
      writeFileSync(join(fresh, 'date'), '#!/bin/sh\necho 20260101T000000Z\n', { mode: 0o755 })
      const sameSecond = { PATH: `${fresh}:${process.env.PATH}` }
      for (const name of ['a', 'b']) {
        const own = join(fresh, name)
        mkdirSync(own)
        expect(await cluster.job('backup/backup.sh', own, sameSecond)).toMatchObject({ code: 0 })
        expect(await cluster.job('backup-s3/upload.sh', own, env)).toMatchObject({ code: 0 })
      }
      const saved = readdirSync(join(buckets, 'backups/shop')).filter((name) => name.endsWith('.rdb'))
      expect(saved).toHaveLength(2)
    })
  })

  test('that was cut short, or is of a newer version, is refused before anything is changed', async () => {
    const [name = ''] = kept()
    const file = join(volume, name)
    const content = readFileSync(file)
    truncateSync(file, content.length / 2)
    expect(await restore({ BACKUP: name, REPLACE: 'yes' })).toEqual({
      code: 1,
      output: expect.stringContaining('does not match its checksum'),
    })
    content.write('REDIS0999')
    writeFileSync(file, content)
    writeFileSync(`${file}.sha256`, `${createHash('sha256').update(content).digest('hex')}  ${name}\n`)
    expect(await restore({ BACKUP: name, REPLACE: 'yes' })).toEqual({
      code: 1,
      output: expect.stringMatching(/cannot be loaded: .*version 999/),
    })
    expect(await master.ask('GET', 'newer')).toBe('data')
  })

  test('of a cluster without a replica that follows is none, and the ones before it stay', async () => {
    await Promise.all(cluster.nodes.map((node) => node !== master && node.kill()))
    const before = kept()
    expect(await backup()).toEqual({
      code: 1,
      output: expect.stringContaining('no replica is connected to its master'),
    })
    expect(kept()).toEqual(before)
  })
})
