import { appendFileSync, cpSync, existsSync, mkdirSync } from 'node:fs'
import { join, relative } from 'node:path'
import { expect, test } from 'vitest'
import { Redis } from '../../../../client/dist/import.mjs'
import { accountFor } from '../../../../e2e/src/checks/writers/lost-writes.js'
import { startWriters } from '../../../../e2e/src/index.js'
import { checkoutOf, STORED_KEYS, snapshot, writeEveryType } from '../../kind/overlays/stored-data.js'
import { BASE, ScriptedCluster } from '../scripted-cluster.js'

test.each(['49e84382', '0a7be955', '41971480', '8d0a972', '7589c5c'])(
  'the scripts of %s run beside the current ones in a rolling upgrade, and no data is lost',
  { timeout: 400_000 },
  async (commit) => {
    await using old = await checkoutOf(commit)
    await using cluster = await ScriptedCluster.prepare({ 'down-after-ms': '5000' })
    const manifests = join(old.folder, 'packages/manifests/kustomize')
    const before = { SCRIPTS: join(manifests, 'base/scripts'), CONFIG_DIR: join(old.folder, 'config') }
    cpSync(cluster.config, before.CONFIG_DIR, { recursive: true })
    // 7589c5c has its defaults in redis.conf.
    if (existsSync(join(manifests, 'base/redis.conf'))) {
      cpSync(join(manifests, 'base/redis.conf'), join(before.CONFIG_DIR, 'redis.conf'))
      appendFileSync(join(before.CONFIG_DIR, 'redis.conf'), '\nbind 127.0.0.1\n')
    }
    for (const pod of cluster.pods) pod.start(before)
    let master = await cluster.healthy()
    await writeEveryType(master.ask.bind(master))
    const stored = await snapshot(master.ask.bind(master))
    expect(stored).toHaveLength(STORED_KEYS + 1)
    await master.ask('WAIT', 2, 5_000)

    const volume = join(old.folder, 'backups')
    mkdirSync(volume)
    const backup = join(manifests, 'components/backup/backup.sh')
    if (existsSync(backup))
      expect(await cluster.job(relative(join(BASE, '../components'), backup), volume, before)).toMatchObject({
        code: 0,
      })

    await using redis = new Redis({ sentinels: cluster.sentinels.map(({ host, port }) => ({ host, port })) })
    redis.on('error', () => {})
    const writers = startWriters({ count: 2, write: async (id) => void (await redis.rpush('ids', id)) })
    // The latest three releases are also rolled back to.
    for (const release of ['49e84382', '0a7be955', '41971480'].includes(commit) ? [{}, before] : [{}])
      for (const pod of cluster.pods.toReversed()) {
        await writers.acknowledge(100)
        await pod.terminate()
        pod.start(release)
        master = await cluster.healthy()
      }
    await writers.acknowledge(100)
    const history = await writers.stop()
    const survivors = (await master.ask('LRANGE', 'ids', 0, -1)) as string[]
    expect(accountFor(history, { master: master.name, survivors, byNode: {} }).lost).toEqual([])
    for (const node of cluster.nodes) expect(await snapshot(node.ask.bind(node)), node.name).toEqual(stored)

    if (!existsSync(backup)) return
    await master.ask('FLUSHALL')
    expect(await snapshot(master.ask.bind(master))).toEqual(stored.slice(STORED_KEYS))
    expect(await cluster.job('backup/restore.sh', volume)).toMatchObject({ code: 0 })
    expect(await snapshot(master.ask.bind(master))).toEqual(stored)
  },
)
