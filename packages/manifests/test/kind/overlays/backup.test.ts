import { expect } from 'vitest'
import type { KindCluster } from '../../../../e2e/src/kind.js'
import { test } from '../../../../e2e/test/kind/kind.js'
import { fill, kept } from '../hold/state.js'
import { startS3 } from './s3-server.js'

/** Runs a Job of the overlay now, and returns what it has said. */
const done = async ({ namespace }: KindCluster, name: string): Promise<string> => {
  await namespace.kubectl('create', 'job', `${name}-now`, `--from=cronjob/${name}`)
  await namespace.kubectl('wait', '--for=condition=complete', `job/${name}-now`, '--timeout=90s')
  return namespace.kubectl('logs', `job/${name}-now`, '--all-containers')
}

test('backup: a Job copies a replica to a volume, and another one restores it into an empty cluster', {
  timeout: 300_000,
}, async ({ start }) => {
  const cluster = await start({ hint: 'backup', overlays: ['backup'] })
  await fill(cluster, 100)
  expect(await done(cluster, 'redis-backup')).toMatch(/backed up redis-\d: redis-\w+\.rdb, \d+ keys/)
  await cluster.command(cluster.master, 'FLUSHALL')
  expect(await kept(cluster, 100)).toBe(0)
  expect(await done(cluster, 'redis-restore')).toMatch(/restored redis-\w+\.rdb: \d+ keys, on redis-\d/)
  expect(await kept(cluster, 100)).toBe(100)
})

test('backup-s3: what is in the bucket outlives the cluster, and another one starts from it', {
  timeout: 300_000,
}, async ({ start, skip }) => {
  const old = await start({ hint: 'bucket', overlays: ['backup-s3'] })
  const bucket = await startS3(old.namespace)
  if (bucket === undefined) return skip('no node has the image of rclone, or can pull it')
  await old.namespace.apply(bucket)
  await fill(old, 100)
  expect(await done(old, 'redis-backup')).toMatch(/the bucket backups\/shop has 1 backups/)

  const next = await start({ hint: 'restored', overlays: ['backup-s3'] })
  await next.namespace.apply(bucket)
  expect(await done(next, 'redis-restore')).toMatch(/restored redis-\w+\.rdb: \d+ keys, on redis-\d/)
  expect(await kept(next, 100)).toBe(100)
})
