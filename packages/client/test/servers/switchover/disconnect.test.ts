import { execFile } from 'node:child_process'
import { once } from 'node:events'
import { connect } from 'node:net'
import { promisify } from 'node:util'
import { describe, expect, it, onTestFinished } from 'vitest'
import { atNight, rounds } from '../../../../e2e/test/rounds.js'
import { SCRIPTS, SHELLS } from '../../../../manifests/test/unit/scripts/shells.js'
import type { Address } from '../../../src/base/address.js'
import { systemClock } from '../../../src/base/clock.js'
import { DEFAULT_NAME } from '../../../src/connection/label.js'
import { HANDOVER_CHANNEL } from '../../../src/pubsub/channels.js'
import { type Commands, exchange } from '../../../src/server/exchange.js'
import { drainClients } from '../../../src/switchover/disconnect.js'
import { Servers } from '../cli/servers.js'

const SOON = { timeout: 10_000, interval: 10 }
const OWN = `CLIENT SETNAME ${DEFAULT_NAME}`
const RULES = ['+info', '+client', '+pubsub', '+publish', 'resetchannels', `&${HANDOVER_CHANNEL}`]

/** Drains a node, and resolves with its warnings. */
type Program = (node: Address) => Promise<string>

const inTypeScript: Program = async ({ host, port }) => {
  const tell = async (commands: Commands) => {
    const socket = connect(port, host).on('error', () => {})
    const replies = exchange(socket, [['AUTH', 'drain', 'secret'], ...commands], AbortSignal.timeout(10_000))
    return (await replies.finally(() => socket.destroy())).slice(1)
  }
  return (await drainClients({ tell, abandon() {} }, systemClock, Infinity)).join('\n')
}

const inShell =
  ([shell, ...args]: readonly [string, ...string[]]): Program =>
  async ({ host, port }) => {
    const script = `set -u; for file in core host core-failover; do . "$SCRIPTS/$file.sh"; done
      ask_old_master() { ask_as drain secret ${host}:${port} "$@"; }
      drain_clients 2>&1 || :`
    const env = { ...process.env, SCRIPTS, ASK_TIMEOUT: '10' }
    return (await promisify(execFile)(shell, [...args, '-c', script], { env })).stdout
  }

const start = async (lines = '') => {
  const servers = new Servers()
  onTestFinished(() => servers[Symbol.asyncDispose]())
  const config = `repl-diskless-sync no\nmaxclients 11000\n${lines}`
  const old = await servers.start({ name: 'old', kind: 'redis', host: 0, login: {}, config })
  const next = await servers.start({ name: 'next', kind: 'redis', host: 0, login: {}, config })
  const follow = async (replica: typeof old, { host, port }: Address) => {
    await replica.ask('REPLICAOF', host, port)
    await expect.poll(() => replica.ask('INFO', 'replication'), SOON).toContain('master_link_status:up')
  }
  await old.ask('ACL', 'SETUSER', 'drain', 'on', '>secret', ...RULES)
  await follow(next, old)

  /** Opens a connection that never leaves by itself. `text` has what arrives after the replies to `commands`. */
  const open = async (...commands: string[]) => {
    const socket = connect(old.port, old.host).on('error', () => {})
    onTestFinished(() => void socket.destroy())
    const client = { socket, text: '', closed: new Promise((resolve) => socket.once('close', resolve)) }
    socket.on('data', (chunk) => {
      client.text += chunk
    })
    for (const command of ['PING', ...commands]) {
      socket.write(`${command}\r\n`)
      await once(socket, 'data')
    }
    client.text = ''
    return client
  }

  const demote = async (...paused: Array<[Awaited<ReturnType<typeof open>>, string]>) => {
    await old.ask('CLIENT', 'PAUSE', 60_000, 'WRITE')
    for (const [{ socket }, command] of paused) socket.write(`${command}\r\n`)
    await expect.poll(() => old.ask('INFO', 'clients'), SOON).toContain(`blocked_clients:${paused.length}\r`)
    await next.ask('REPLICAOF', 'NO', 'ONE')
    await follow(old, next)
  }
  const unpaused = () => open('PUBLISH nobody listens')
  return { old, next, open, demote, unpaused }
}

describe.for<readonly [string, Program]>([
  ['TypeScript', inTypeScript],
  ['sh', inShell(['sh'])],
  ...atNight(...SHELLS.slice(1).map((shell) => [shell[0], inShell(shell)] as const)),
])('draining an old master in %s', ([, drain]) => {
  it("closes other libraries' connections without a reply, and refuses this client's write", async () => {
    const { old, open, demote } = await start()
    const [own, idle, writer, both] = await Promise.all([open(OWN), open(), open(), open('HELLO 3', 'SUBSCRIBE a')])
    await demote([own, 'INCR n'], [writer, 'INCR n'], [both, 'INCR n'])
    const runs = Promise.all([drain(old), drain(old)])
    await Promise.all([idle.closed, writer.closed, both.closed])
    await expect.poll(() => own.text, SOON).toMatch(/^-READONLY/)
    own.socket.end()
    expect([writer.text, both.text, ...(await runs)]).toEqual(['', '', '', ''])
    expect(await old.ask('ACL', 'LOG')).toEqual([])
  })

  it('neither pauses the node again nor closes the connections that have chosen a replica', async () => {
    const { old, open, demote } = await start()
    await demote()
    const readers = [await open(), await open('SUBSCRIBE a')]
    await drain(old)
    await old.ask('CONFIG', 'RESETSTAT')
    await drain(old)
    expect(await old.ask('INFO', 'commandstats')).not.toMatch(/client\|(kill|pause)/)
    expect(readers.filter(({ socket }) => socket.destroyed)).toEqual([])
  })

  it('leaves a master paused and connected', async () => {
    const { old, open } = await start()
    const writer = await open()
    await old.ask('CLIENT', 'PAUSE', 60_000, 'WRITE')
    writer.socket.write('INCR n\r\n')
    await drain(old)
    expect(await old.ask('INFO', 'clients')).toContain('blocked_clients:1')
  })

  it('closes all connections of a node that has no link to the new master yet', async () => {
    const { old, next, open, demote } = await start()
    const writers = await Promise.all(Array.from({ length: 30 }, () => open()))
    await demote()
    await old.ask('CONFIG', 'SET', 'masterauth', 'wrong')
    await next.ask('CLIENT', 'KILL', 'TYPE', 'replica')
    expect(await drain(old)).toBe('')
    await Promise.all(writers.map(({ closed }) => closed))
  })

  it('lets no paused write run on a writable replica', async () => {
    const { old, open, demote, unpaused } = await start('replica-read-only no')
    const [own, both] = [await open(OWN), await open(OWN, 'HELLO 3', 'SUBSCRIBE a')]
    await demote([own, 'INCR n'], [both, 'INCR n'])
    await drain(old)
    await unpaused()
    expect(await old.ask('GET', 'n')).toBeNull()
  })

  it('releases a subscriber after the paused messages, while handovers wait for the last publisher', async () => {
    const { old, next, open, demote } = await start()
    const [other, stalled, publisher] = await Promise.all([open('SUBSCRIBE a'), open(OWN, 'SUBSCRIBE a'), open(OWN)])
    const unlabeled = await open('SUBSCRIBE a', `SUBSCRIBE ${HANDOVER_CHANNEL}`)
    await demote()
    await next.ask('PUBLISH', 'a', 'waited')
    const run = drain(old)
    await other.closed
    expect(other.text).toContain('waited')
    expect(unlabeled.text).not.toContain(HANDOVER_CHANNEL)
    publisher.socket.end()
    stalled.socket.write(`SUBSCRIBE ${HANDOVER_CHANNEL}\r\n`)
    for (const client of [unlabeled, stalled]) {
      await expect.poll(() => client.text, SOON).toMatch(/message\s+\S+\s+__switchmaster__/)
      client.socket.end()
    }
    expect(await run).toBe('')
  })

  it('closes a crowd of paused writers without a reply', async () => {
    const { old, open, demote } = await start()
    const crowd = []
    while (crowd.length < rounds(2100, 10_000))
      crowd.push(...(await Promise.all(Array.from({ length: 100 }, () => open()))))
    await demote(...crowd.map((client): [typeof client, string] => [client, 'INCR n']))
    expect(await drain(old)).toBe('')
    await Promise.all(crowd.map(({ closed }) => closed))
    expect(crowd.filter(({ text }) => text)).toEqual([])
  })

  it.for([
    ['CLIENT LIST', '-client +client|kill +client|pause +client|unpause', true],
    ['CLIENT KILL', '-client +client|list +client|pause +client|unpause', false],
    ['PUBSUB', '-pubsub', true],
  ] as const)('reports a denied %s, and ends the pause', async ([, rules, disconnects]) => {
    const { old, open, demote, unpaused } = await start()
    await old.ask('ACL', 'SETUSER', 'drain', ...rules.split(' '))
    const writer = await open()
    await demote([writer, 'INCR n'])
    expect(await drain(old)).toContain('NOPERM')
    await unpaused()
    expect(writer.text === '').toBe(disconnects)
  })
})
