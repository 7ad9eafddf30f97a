import { mkdtemp, readFile, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { Redis } from '@switchmaster/client'
import { afterAll, beforeAll, expect, it, vi } from 'vitest'
import { certify, makeCertificates, TLS_FOLDER } from '../../../../e2e/src/clusters/certificates.js'
import { type LocalCluster, startLocal } from '../../../../e2e/src/index.js'
import { errorsOf, failOver, next, reached } from '../support.js'
import { underLoad } from './load.js'
import { fingerprintOf, mount, readFrom, type Secret, shownBy } from './mounted.js'

let cluster: LocalCluster
let folder: string
let first: Secret

beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'certificates-'))
  cluster = await startLocal({ replicas: 1, sentinels: 3, tls: 'mutual' })
  first = readFrom(folder, cluster)
})
afterAll(async () => {
  vi.unstubAllEnvs()
  await cluster?.close()
  await rm(folder, { recursive: true, force: true })
})

it.each(['ca', 'cert'] as const)(
  'a client that was given a wrong %s gets in when the files are right',
  async (part) => {
    const foreign = await makeCertificates(join(folder, 'foreign'), '127.0.0.1')
    const { ca, cert, key } = foreign
    await mount(folder, part === 'ca' ? { ...first, ca } : { ...first, cert, key })
    await using redis = new Redis()
    await next(redis, 'error')
    errorsOf(redis)
    await mount(folder, first)
    await reached(redis, 'ready', 10_000)
  },
)

it('certificates that are renewed under load are shown from the next connection on, and no command fails', async () => {
  await mount(folder, first)
  await using redis = new Redis()
  await using copy = redis.duplicate()
  const errors = [errorsOf(redis), errorsOf(copy)]
  await Promise.all([reached(redis, 'ready'), reached(copy, 'ready')])
  const load = underLoad(
    [redis, copy].flatMap((client) => [
      () => client.incr('counter'),
      () => client.from('replicaPreferred').get('counter'),
    ]),
  )

  const authority = join(cluster.folder, TLS_FOLDER)
  await certify(authority, 'renewed', '127.0.0.1')
  const [certFile, keyFile] = [join(authority, 'renewed.crt'), join(authority, 'renewed.key')]
  const cert = await readFile(certFile, 'utf8')
  await mount(folder, { ...first, cert, key: await readFile(keyFile, 'utf8') })
  for (const node of cluster.nodes)
    await cluster.command(node, 'CONFIG', 'SET', 'tls-cert-file', certFile, 'tls-key-file', keyFile)
  await failOver(cluster, redis)
  await reached(copy, 'ready')
  expect(await load.stop()).toEqual([])
  const renewed = fingerprintOf({ cert })
  expect([shownBy(redis), shownBy(copy)]).toEqual([
    [renewed, renewed],
    [renewed, renewed],
  ])
  expect(errors).toEqual([[], []])
})
