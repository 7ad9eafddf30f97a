import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { Redis } from '@switchmaster/client'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { makeCertificates, TLS_FOLDER } from '../../../../../e2e/src/clusters/certificates.js'
import { type LocalCluster, startLocal } from '../../../../../e2e/src/index.js'
import { codeOf, errorsOf, failOver, next, reached } from '../../support.js'
import { underLoad } from '../load.js'
import { fingerprintOf, mount, readFrom, type Secret, shownBy } from '../mounted.js'

let cluster: LocalCluster
let folder: string
beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), 'authority-'))
  cluster = await startLocal({ replicas: 1, sentinels: 3, tls: 'mutual' })
})
afterEach(async () => {
  vi.unstubAllEnvs()
  await cluster?.close()
  await rm(folder, { recursive: true, force: true })
})

const SETTINGS = { 'tls-ca-cert-file': 'ca.crt', 'tls-cert-file': 'node.crt', 'tls-key-file': 'node.key' }

/** Redis reads its files while it runs. A sentinel has to start again, and the next one waits for it. */
const install = async ({ ca, cert, key }: Secret): Promise<void> => {
  const file = (name: string): string => join(cluster.folder, TLS_FOLDER, name)
  for (const [name, text] of Object.entries({ 'ca.crt': ca, 'node.crt': cert, 'node.key': key }))
    await writeFile(file(name), text)
  const settings = Object.entries(SETTINGS).flatMap(([setting, name]) => [setting, file(name)])
  for (const node of cluster.nodes) await cluster.command(node, 'CONFIG', 'SET', ...settings)
  for (const sentinel of cluster.sentinels) {
    await cluster.stop(sentinel)
    await cluster.start(sentinel)
    await cluster.waitHealthy({ hurry: true })
  }
}

it('another authority takes the place of the first in three steps, under load, and no command fails', async () => {
  const first = readFrom(folder, cluster)
  const second = await makeCertificates(join(folder, 'second'), '127.0.0.1')
  const ca = first.ca + second.ca
  await mount(folder, first)
  await using redis = new Redis()
  await using copy = redis.duplicate()
  await Promise.all([redis, copy].map((client) => reached(client, 'ready', 20_000)))
  const errors = [errorsOf(redis), errorsOf(copy)]
  const load = underLoad(
    [redis, copy].flatMap((client) => [
      () => client.incr('counter'),
      () => client.from('replicaPreferred').get('counter'),
    ]),
  )

  for (const step of [{ ...first, ca }, { ...second, ca }, second]) {
    await mount(folder, step)
    await install(step)
    await failOver(cluster, redis)
    await reached(copy, 'ready')
    await load.more()
    const shown = fingerprintOf(step)
    expect([shownBy(redis), shownBy(copy)]).toEqual([
      [shown, shown],
      [shown, shown],
    ])
  }
  expect(await load.stop()).toEqual([])
  expect(errors).toEqual([[], []])

  // Nobody trusts the first any more.
  await mount(folder, first)
  await using late = new Redis()
  expect(codeOf(await next(late, 'error'))).toBe('TLS_FAILED')
})
