import { execFileSync } from 'node:child_process'
import { randomUUID } from 'node:crypto'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { findRedisServer } from '../../../../e2e/src/clusters/local/binary.js'
import { shippedScripts } from '../../../../e2e/src/clusters/local/server-scripts.js'
import type { LocalCluster } from '../../../../e2e/src/index.js'

/** Creates the users of users.sh with the password `secret`. As in the pods, the exporter has another one on each server. */
export const createUsers = async (cluster: LocalCluster, ...declarations: string[]): Promise<void> => {
  const file = join(cluster.folder, 'users')
  writeFileSync(file, declarations.join('\n'))
  const env = { ...process.env, SWITCHMASTER_SERVER: findRedisServer(undefined, process.env) }
  for (const [kind, servers] of Object.entries({ redis: cluster.nodes, sentinel: cluster.sentinels })) {
    const lines = execFileSync('sh', [join(shippedScripts(), 'users.sh'), kind, file], { env, encoding: 'utf8' })
    for (const [name = '', , ...rules] of lines
      .trim()
      .split('\n')
      .map((line) => line.split(' '))) {
      const password = (): string => `>${name === 'exporter' ? randomUUID() : 'secret'}`
      for (const server of servers) await cluster.command(server, 'ACL', 'SETUSER', name, 'on', password(), ...rules)
    }
  }
}
