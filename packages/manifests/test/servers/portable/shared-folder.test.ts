import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { readdirSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { Servers } from '../../../../client/test/servers/cli/servers.js'
import { SCRIPTS } from '../../unit/scripts/shells.js'
import { SOON } from './cluster.js'

/** Runs supervisors whose servers all keep their files in one folder. */
const shareFolder = async (servers: Servers) => {
  const { folder } = servers
  // A sentinel that knows no master lets each node start as configured.
  const sentinel = await servers.start({ name: 'sentinel', kind: 'sentinel', host: 0, login: {}, config: '' })
  /** Starts a node on a new port, stops it cleanly, and returns its log. */
  const run = async (name: string, file = name) => {
    const { host, port } = await servers.reserve(name, 0)
    const conf = join(folder, `${name}.conf`)
    writeFileSync(conf, `bind ${host}\nport ${port}\ndir ${folder}\ndbfilename ${file}.rdb\n`)
    const env = {
      PATH: process.env.PATH,
      REDIS_SENTINELS: `${sentinel.host}:${sentinel.port}`,
      SWITCHMASTER_ADDRESS: `${host}:${port}`,
    }
    const child = spawn('sh', [`${SCRIPTS}supervise.sh`, conf], { env })
    const exited = once(child, 'exit')
    let log = ''
    child.stdout.on('data', (chunk) => {
      log += chunk
    })
    try {
      await expect.poll(() => log, SOON).toMatch(/Ready to accept connections|ERROR: not started/)
    } finally {
      child.kill()
      await exited
    }
    return log
  }
  return { run, stateFolders: () => readdirSync(folder).filter((name) => name.startsWith('.switchmaster')) }
}

test('nodes that share a data folder each keep their own state, also at a new address', async () => {
  await using servers = new Servers()
  const { run, stateFolders } = await shareFolder(servers)
  expect((await Promise.all([run('a'), run('b')])).join()).not.toContain('ERROR')
  expect(await run('b')).not.toContain('ERROR')
  expect(await run('a', 'renamed')).toMatch(/ERROR: the data is in \S+\/a\.rdb/)
  expect(stateFolders()).toEqual(['.switchmaster', '.switchmaster-2'])
})

test('state without an owner goes to the node whose data it describes', async () => {
  await using servers = new Servers()
  const { run, stateFolders } = await shareFolder(servers)
  await run('a')
  await run('b')
  rmSync(join(servers.folder, '.switchmaster/owner'))
  rmSync(join(servers.folder, '.switchmaster-2'), { recursive: true })
  expect(await run('b')).not.toContain('ERROR')
  expect(await run('a', 'renamed')).toMatch(/ERROR: the data is in \S+\/a\.rdb/)
  expect(stateFolders()).toHaveLength(2)
})
