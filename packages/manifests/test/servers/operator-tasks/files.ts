// What an operator, or an accident, does to a node's files.
import { execFile } from 'node:child_process'
import {
  cpSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs'
import { dirname, join } from 'node:path'
import { promisify } from 'node:util'
import type { ClusterNode } from '../../../../e2e/src/clusters/cluster.js'
import { findCliBeside, findRedisServer } from '../../../../e2e/src/clusters/local/binary.js'
import type { ServerProcess } from '../../../../e2e/src/clusters/local/server-process.js'
import type { Deployment } from './deployment.js'
import type { Hosts } from './hosts.js'

const run = promisify(execFile)
const AOF = /^appendonly(dir|\.aof)$/
const DATA = /^(appendonly(dir|\.aof)|dump\.rdb)$/

const namesIn = (folder: string, pattern: RegExp): string[] => readdirSync(folder).filter((name) => pattern.test(name))

export const cli = (): string => findCliBeside(findRedisServer(undefined, process.env))

export const editFile = (file: string, change: (text: string) => string): void =>
  writeFileSync(file, change(readFileSync(file, 'utf8')))

/** Replaces a directive in the nodes' redis.conf, or removes it. */
export const edit = (cluster: Deployment, nodes: readonly ClusterNode[], name: string, value?: string): void => {
  const line = value === undefined ? '' : `${name} ${value}\n`
  for (const node of nodes)
    editFile(cluster.confOf(node), (text) => text.replace(new RegExp(`^${name} .*\n`, 'gm'), '') + line)
}

/** Moves a directive to conf.d/local.conf, which redis.conf includes by this pattern. */
export const moveToInclude = (cluster: Hosts, node: ServerProcess, name: string, pattern = 'local.conf'): void => {
  const folder = join(dirname(cluster.confOf(node)), 'conf.d')
  const line = readFileSync(cluster.confOf(node), 'utf8')
    .split('\n')
    .findLast((one) => one.startsWith(`${name} `))
  mkdirSync(folder)
  writeFileSync(join(folder, 'local.conf'), `${line}\n`)
  edit(cluster, [node], name)
  edit(cluster, [node], 'include', join(folder, pattern))
}

/** Moves the password of every node from redis.conf to an ACL file. */
export const useAclFile = (cluster: Hosts): void => {
  for (const node of cluster.nodes)
    writeFileSync(join(cluster.dataOf(node), 'users.acl'), `user default on >${cluster.password} ~* &* +@all\n`)
  for (const name of ['requirepass', 'user']) edit(cluster, cluster.nodes, name)
  edit(cluster, cluster.nodes, 'aclfile', 'users.acl')
}

/** Installs the Compose folder for a stopped node, with its settings as the template that configure.sh reads. */
export const installCompose = (cluster: Hosts, node: ServerProcess): void => {
  const folder = join(cluster.dataOf(node), 'etc')
  cpSync(cluster.sources.server, folder, { recursive: true })
  node.renew()
  for (const name of ['replicaof', 'requirepass', 'masterauth']) edit(cluster, [node], name)
  renameSync(cluster.confOf(node), join(folder, 'redis.conf'))
}

export const runConfigure = async (cluster: Hosts, node: ServerProcess, firstMaster: ServerProcess): Promise<void> => {
  const env = {
    PATH: process.env.PATH,
    MASTER: `${firstMaster.host} ${firstMaster.port}`,
    SWITCHMASTER_ADDRESS: `${node.host}:${node.port}`,
    REDIS_PASSWORD: cluster.password,
    REDIS_SENTINEL_PASSWORD: 'unused',
  }
  await run('sh', ['etc/configure.sh', 'redis', cluster.confOf(node)], { cwd: cluster.dataOf(node), env })
}

/** Takes a backup as the manual says, and returns its path. */
export const backUp = async (cluster: Hosts, master: ServerProcess): Promise<string> => {
  const file = join(cluster.dataOf(master), '../backup.rdb')
  await run(cli(), ['-h', master.host, '-p', String(master.port), '--rdb', file], { timeout: 60_000 })
  return file
}

export const dumpOf = (cluster: Deployment, node: ClusterNode): string => join(cluster.dataOf(node), 'dump.rdb')

/** The files of unfinished snapshots, transfers and rewrites. Each can be as large as the data. */
export const temporaryFilesOf = (cluster: Deployment, node: ClusterNode): string[] =>
  namesIn(cluster.dataOf(node), /^temp-/)

export const moveDataAway = (cluster: Deployment, node: ClusterNode, to?: string): void => {
  const folder = cluster.dataOf(node)
  const target = to ?? mkdtempSync(join(folder, '../moved-'))
  for (const name of namesIn(folder, DATA)) {
    cpSync(join(folder, name), join(target, name), { recursive: true, preserveTimestamps: true })
    rmSync(join(folder, name), { recursive: true })
  }
}

/** Packs the AOF with tar, which keeps its dates. Returns the step that unpacks it. */
export const archiveAof = async (cluster: Deployment, node: ClusterNode): Promise<() => Promise<unknown>> => {
  const cwd = cluster.dataOf(node)
  await run('tar', ['-cf', '../aof.tar', ...namesIn(cwd, AOF)], { cwd })
  return () => run('tar', ['-xf', '../aof.tar'], { cwd })
}

export const eraseScriptState = (cluster: Deployment, node: ClusterNode): void =>
  rmSync(join(cluster.dataOf(node), '.switchmaster'), { recursive: true, force: true })

/** Leaves a stopped node with its configuration, but with no data and no state of the scripts. */
export const eraseDisk = (cluster: Deployment, node: ClusterNode): void => {
  moveDataAway(cluster, node)
  eraseScriptState(cluster, node)
}

export const appendToAof = (cluster: Deployment, node: ClusterNode, bytes: string): void => {
  const [name = ''] = namesIn(cluster.dataOf(node), AOF)
  const path = join(cluster.dataOf(node), name)
  const file = statSync(path).isFile() ? path : join(path, namesIn(path, /incr\.aof$/).at(-1) ?? '')
  writeFileSync(file, bytes, { flag: 'a' })
}
