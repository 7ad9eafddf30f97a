import { type AddressInfo, connect, createServer, type Socket } from 'node:net'
import { setTimeout as sleep } from 'node:timers/promises'
import { until } from '../../../base/wait.js'
import type { ClusterNode } from '../../../clusters/cluster.js'
import type { LocalCluster } from '../../../clusters/local/cluster.js'
import { DIRECT_HOST } from '../../../clusters/simulated/network/network.js'
import type { SimulatedProcess } from '../../../clusters/simulated/node/process.js'
import type { Circumstances } from '../circumstances.js'
import type { Relay } from '../side.js'
import { lowerBatchLimit, watchEntries } from './entries.js'
import { monitorExecutions } from './executions.js'
import { Refusals } from './refusals.js'

/** The first command, or `undefined` if it is incomplete. Throws unless it is an array of bulk strings. */
const firstCommand = (bytes: string): string | undefined => {
  let at = 0
  const readLine = (expected: RegExp): number => {
    const end = bytes.indexOf('\r\n', at)
    if (end < 0) return Number.NaN
    const line = bytes.slice(at, end)
    if (!expected.test(line)) throw new Error(`The client has sent ${JSON.stringify(line)}, which is not ${expected}.`)
    at = end + 2
    return Number(line.slice(1))
  }
  for (let words = readLine(/^\*\d+$/); words > 0; words--) {
    const length = readLine(/^\$\d+$/)
    at += length
    if (Number.isNaN(length) || Number.isNaN(readLine(/^$/))) return undefined
  }
  return bytes.slice(0, at) || undefined
}

const nameOf = (command: string): string | undefined => command.split('\r\n', 3)[2]?.toLowerCase()

/** Passes the client's commands to the master one by one, so that a refusal or a cut can fall between any two. */
export const startRelay = async (
  { world }: SimulatedProcess,
  cluster: LocalCluster,
  { refusalChance = 0, cutChance = 0, relayLagMs: ms = 0, smallBatches }: Circumstances,
): Promise<Relay> => {
  const { host, port } = cluster.master
  const random = world.randomFor('relay')
  const refusals = new Refusals(cluster, random, refusalChance)
  const violations: string[] = []
  const caught = { inFlight: 0, refused: 0 }
  let isCutting = true
  const breaks = (): boolean => isCutting && random.chance(cutChance)

  const accept = (client: Socket): void => {
    const server = connect(port, DIRECT_HOST)
    let forwarded: Promise<unknown> = Promise.resolve()
    let [unparsed, hasQuit] = ['', false]
    const inTurn = (step: () => unknown): void => {
      forwarded = forwarded.then(step)
    }
    const forward = async (command: string): Promise<void> => {
      await refusals.beforeCommand(nameOf(command), client.destroyed)
      if (server.writable) server.write(command, 'latin1')
    }
    client.allowHalfOpen = true
    client.on('data', (chunk: Buffer) => {
      const commands: string[] = []
      unparsed += chunk.toString('latin1')
      for (let command = firstCommand(unparsed); command; command = firstCommand(unparsed)) {
        if (hasQuit) violations.push(`${nameOf(command)} was sent after QUIT`)
        hasQuit ||= nameOf(command) === 'quit'
        unparsed = unparsed.slice(command.length)
        commands.push(command)
      }
      if (breaks() || commands.some((command) => /#\d+#/.test(command) && breaks())) {
        caught.inFlight += commands.length
        // A server ignores an incomplete command, so a cut at any byte is a cut between two commands.
        if (random.chance(0.5)) commands.length = random.between(0, commands.length)
        client.resetAndDestroy()
        // What a lost connection has sent can arrive after the next one has been opened.
        if (random.chance(0.5)) inTurn(() => sleep(random.between(1, 100)))
      }
      for (const command of commands) inTurn(() => forward(command))
    })
    server.on('data', (chunk: Buffer) => {
      caught.refused += chunk.toString('latin1').match(/^-(NOREPLICAS|OOM|READONLY|BUSY)/gm)?.length ?? 0
      if (!client.writable) return
      if (!breaks()) return void client.write(chunk)
      client.write(chunk.subarray(0, random.between(0, chunk.length)))
      client.resetAndDestroy()
    })
    for (const event of ['end', 'close']) client.on(event, () => inTurn(() => server.end()))
    server.on('close', () => client.end())
    for (const socket of [client, server]) socket.on('error', () => {})
  }

  if (smallBatches) lowerBatchLimit(world.cleanups)
  world.network.add({ type: 'delay', from: new Set(['relay']), to: new Set(['clients']), ms, jitterMs: 0 })
  const address = createServer().listen().on('connection', accept).address() as AddressInfo
  const executed = await monitorExecutions(cluster.replicas[0] as ClusterNode)
  return {
    clientOptions: { natMap: { [`${host}:${port}`]: { host, port: address.port } }, retryStrategy: () => 5 },
    executed,
    violations,
    expectFreed: watchEntries(violations, world.cleanups),
    async stop() {
      isCutting = false
      await refusals.stop()
      return caught
    },
    async finish() {
      const ask = cluster.command.bind(cluster, cluster.master)
      // WAIT covers only what precedes a write of its own connection.
      await ask('SET', 'last', '')
      await until(async () => (await ask('WAIT', 1, 500)) || undefined, { timeoutMs: 60_000, what: 'the replica' })
      for (const [index, tag] of executed.entries())
        if (tag <= (executed[index - 1] ?? 0)) violations.push(`#${tag}# ran after #${executed[index - 1]}#`)
    },
  }
}
