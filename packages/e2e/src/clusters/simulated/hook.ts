// A model of hook-listener.sh, failover-hook.sh and core-failover.sh, whose shell cannot run on the virtual clock. It sends the commands
// that clients can notice, under the same conditions. The methods have the names of the scripts' functions.
import { setTimeout as sleep } from 'node:timers/promises'
import type { Random } from '../../base/random.js'
import type { ClusterNode } from '../cluster.js'
import type { SentinelEvent } from '../events.js'
import { Link } from '../link.js'
import type { LocalCluster } from '../local/cluster.js'
import { connectingFrom } from '../local/network/source-address.js'
import { majorityOf } from '../master.js'
import { fields, parseInfo } from '../observe.js'
import { drainClients, killIdleCommands } from './drain.js'
import { type ElectionView, retryElection, type Vote, voteQuery } from './election.js'

const MAX_PAUSE_MS = 2500
const FOLLOW_UP_MS = 700
const ELECTION_TIMEOUT_MS = 2000

type Info = ReadonlyMap<string, string>
type Fields = Readonly<Record<string, string>>

/** The states of `compare_with_promoted`. `diverged` includes `unpaused`, and `unrelated` includes `master`. */
type NodeState = 'follows' | 'paused' | 'linked' | 'unlinked' | 'ahead' | 'diverged' | 'unrelated' | 'silent'
type States = ReadonlyMap<ClusterNode, NodeState>

interface HookContext {
  readonly cluster: LocalCluster
  readonly random: Random
  readonly pauseMs: number
  readonly sentinel: ClusterNode
  readonly oldMaster: ClusterNode
  readonly newMaster: ClusterNode
}

/** The variables of `read_view`. */
interface View extends ElectionView {
  readonly epoch: number
  readonly ownEpoch: number
  readonly nodes: readonly ClusterNode[]
  readonly peers: readonly Fields[]
}

const serverAt = ({ nodes, sentinels }: LocalCluster, port: string | undefined): ClusterNode =>
  [...nodes, ...sentinels].find((server) => server.port === Number(port)) as ClusterNode

const isUp = ({ flags = '' }: Fields): boolean => !/s_down|disconnected/.test(flags)

const compareWithPromoted = (info: Info, isPaused: boolean, chosen: Info, { port }: ClusterNode): NodeState => {
  const isFormer = info.get('master_replid') === chosen.get('master_replid2')
  const isAhead = isFormer && Number(info.get('master_repl_offset')) >= Number(chosen.get('second_repl_offset'))
  if (!info.has('role')) return 'silent'
  if (info.get('master_port') === String(port)) return 'follows'
  if (info.get('role') === 'master' && isFormer) return isPaused && !isAhead ? 'paused' : 'diverged'
  if (!isFormer && info.get('master_replid') !== chosen.get('master_replid')) return 'unrelated'
  if (isAhead) return 'ahead'
  return info.get('master_link_status') === 'up' ? 'linked' : 'unlinked'
}

const hasEarlyObstacle = ({ oldMaster, newMaster }: HookContext, view: View, states: States): boolean => {
  const isSilent = (node: ClusterNode): boolean => node !== newMaster && (states.get(node) ?? 'silent') === 'silent'
  return (
    [...states.values()].some((state) => /ahead|diverged|unrelated/.test(state)) ||
    view.nodes.some((node) => node !== oldMaster && isSilent(node)) ||
    (isSilent(oldMaster) && [...states.values()].includes('linked') && !view.flags.includes('s_down')) ||
    view.peers.length < Math.max(1, view.majority - 1) ||
    view.ownEpoch <= view.epoch
  )
}

/** One run of the hook on one sentinel's machine. */
class HookRun {
  readonly #context: HookContext
  readonly #voteQuery: string

  constructor(context: HookContext) {
    this.#context = context
    this.#voteQuery = voteQuery(context.oldMaster)
  }

  async pause(): Promise<boolean> {
    return (await this.#ask(this.#context.oldMaster, `CLIENT PAUSE ${this.#context.pauseMs} WRITE`)).length > 0
  }

  /** The listener also restores the timeout afterwards, which changes nothing while it runs. */
  async shortenElection(): Promise<void> {
    const since = performance.now()
    await sleep(ELECTION_TIMEOUT_MS / 2)
    const isOver = ['+elected-leader', '+switch-master'].some((channel) => (this.#latest(channel)?.at ?? 0) >= since)
    if (!isOver) await this.#ask(this.#context.sentinel, `SENTINEL DEBUG ELECTION-TIMEOUT ${ELECTION_TIMEOUT_MS}`)
  }

  retryElection(): Promise<void> {
    return retryElection({
      ...this.#context,
      masterName: this.#context.cluster.masterName,
      readView: () => this.#readView(),
      currentEpoch: () => Number(this.#latest('+new-epoch')?.payload ?? 0),
      ask: (server, ...commands) => this.#ask(server, ...commands),
    })
  }

  async lead(): Promise<void> {
    const { oldMaster, newMaster } = this.#context
    const view = await this.#readView()
    const isInProgress = view?.master === oldMaster && view.flags.includes('failover_in_progress')
    if (!view || !(isInProgress || view.master === newMaster) || (await this.#completeMove(view, 'follows'))) return
    while ((await sleep(100).then(() => this.#readView()))?.master === oldMaster)
      if (performance.now() > view.readAt + 12_000) return
    while (!(await this.followUp('follows')) && performance.now() < view.readAt + 12_000) await sleep(300)
  }

  async followUp(alsoSave?: NodeState): Promise<boolean> {
    const view = await this.#readView()
    const isCurrent = view?.master === this.#context.newMaster
    if (isCurrent && (await this.#completeMove(view, alsoSave))) return true
    await this.#drainClients()
    return (view !== undefined && !isCurrent) || (await this.#info(this.#context.oldMaster)).get('role') === 'slave'
  }

  async #completeMove(view: View, alsoSave = ''): Promise<boolean> {
    const { oldMaster, newMaster } = this.#context
    const listing = this.#ask(oldMaster, 'CLIENT LIST')
    const states = await this.#verifyPromotion(view)
    const standings = states && (await this.#announcePromotion(view))
    if (!states || !standings) return false
    const forNodes = (wanted: string, ...commands: string[]): Promise<unknown> =>
      Promise.all([...states].map(([node, state]) => wanted.includes(state) && this.#ask(node, ...commands)))
    const due = `paused linked unlinked ${standings.includes('leads') ? '' : 'ahead'}`
    const kills = states.get(oldMaster) === 'paused' ? killIdleCommands(await listing) : []
    const repoint = `SLAVEOF ${newMaster.host} ${newMaster.port}`
    await Promise.all([forNodes('paused', ...kills, repoint), forNodes(due.replace('paused', ''), repoint)])
    const oldState = states.get(oldMaster) ?? 'silent'
    const isDemoted = `${due} follows`.includes(oldState)
    if (!isDemoted) await sleep(300)
    if (oldState === 'diverged' && (await this.#info(oldMaster)).get('role') !== 'slave')
      await this.#ask(oldMaster, 'CLIENT KILL TYPE normal', 'CLIENT KILL TYPE pubsub')
    else if (isDemoted || oldState === 'diverged') await this.#drainClients()
    await forNodes(`${due} ${alsoSave}`, 'CONFIG REWRITE')
    return true
  }

  async #verifyPromotion(view: View): Promise<States | undefined> {
    const { oldMaster, newMaster, pauseMs } = this.#context
    const isEarly = view.master === oldMaster
    const describe = async (node: ClusterNode): Promise<[ClusterNode, NodeState]> => {
      const pauses =
        node === oldMaster &&
        (isEarly || compareWithPromoted(await this.#info(node), false, await chosen, newMaster) === 'diverged')
      if (pauses && !(await this.pause())) return [node, 'silent']
      return [node, compareWithPromoted(await this.#info(node), pauses, await chosen, newMaster)]
    }
    const survey = async (): Promise<States> =>
      new Map(await Promise.all(view.nodes.filter((node) => node !== newMaster).map(describe)))
    const chosen = this.#awaitPromotion(isEarly ? performance.now() + 1000 : 0)
    let states = await survey()
    const role = (await chosen).get('role')
    if (!isEarly) return role === 'slave' ? undefined : states
    if (states.get(oldMaster) !== 'paused' && [...states.values()].includes('linked')) states = await survey()
    const isInTime = performance.now() < view.readAt + Math.min(pauseMs, 1000)
    return role === 'master' && isInTime && !hasEarlyObstacle(this.#context, view, states) ? states : undefined
  }

  async #awaitPromotion(deadline: number): Promise<Info> {
    const { newMaster } = this.#context
    while (performance.now() < deadline) if ((await this.#info(newMaster)).get('role') !== 'slave') break
    return this.#info(newMaster)
  }

  /** Resolves with the sentinels' standings if enough of them agree. */
  #announcePromotion(view: View): Promise<readonly string[] | undefined> {
    const { cluster, sentinel, oldMaster } = this.#context
    const isEarly = view.master === oldMaster
    const standings: string[] = []
    const agreed = (): number => standings.filter((standing) => standing !== 'differs').length
    return new Promise((resolve) => {
      const hellos = [sentinel, ...view.peers.map(({ port }) => serverAt(cluster, port))].map(async (receiver) => {
        const standing = await this.#sendHello(view, receiver, isEarly ? view.ownEpoch : view.epoch)
        if (standing === 'replaces') resolve(undefined)
        if (standing) standings.push(standing)
        if (isEarly && agreed() === view.majority) resolve(standings)
      })
      void Promise.all(hellos).then(() => resolve(!isEarly && 2 * agreed() > standings.length ? standings : undefined))
    })
  }

  async #sendHello(view: View, receiver: ClusterNode, epoch: number): Promise<string | undefined> {
    const { cluster, newMaster } = this.#context
    const sender =
      view.peers.find(({ port }) => Number(port) !== receiver.port) ?? (await this.#readView(receiver))?.peers[0]
    const hello = [
      sender?.ip,
      sender?.port,
      sender?.runid,
      epoch,
      cluster.masterName,
      newMaster.host,
      newMaster.port,
      epoch,
    ]
    const replies = await this.#ask<[Vote, unknown, unknown, string[]]>(
      receiver,
      this.#voteQuery,
      sender ? `PUBLISH __sentinel__:hello ${hello}` : 'PING',
      ...['MASTER', 'GET-MASTER-ADDR-BY-NAME'].map((what) => `SENTINEL ${what} ${cluster.masterName}`),
    )
    if (replies.length === 0) return undefined
    const [vote, , master, address] = replies
    const [{ flags, port, 'failover-state': state, 'config-epoch': stored }, [, leader, voted]] = [fields(master), vote]
    if (state === 'reconf_slaves' && Number(port) === newMaster.port && Number(stored) === epoch)
      void this.#resetOutdatedLeader(receiver)
    if (Number(address[1]) !== newMaster.port) return 'differs'
    if (flags?.includes('failover_in_progress')) return Number(port) === newMaster.port ? 'replaces' : 'leads'
    return voted > epoch || (voted === epoch && leader !== view.id) ? 'differs' : 'agrees'
  }

  async #resetOutdatedLeader(leader: ClusterNode): Promise<void> {
    const { cluster, newMaster } = this.#context
    if ((await this.#info(newMaster)).get('role') !== 'master') return
    const view = await new HookRun({ ...this.#context, oldMaster: newMaster }).#readView(leader)
    if (view && view.ownEpoch > 0 && view.ownEpoch < view.epoch)
      await this.#ask(leader, `SENTINEL RESET ${cluster.masterName}`)
  }

  async #readView(sentinel: ClusterNode = this.#context.sentinel): Promise<View | undefined> {
    const { cluster } = this.#context
    const readAt = performance.now()
    const replies = await this.#ask<[Vote, string, unknown, unknown[], unknown[], string[]]>(
      sentinel,
      this.#voteQuery,
      'SENTINEL MYID',
      ...['MASTER', 'REPLICAS', 'SENTINELS', 'GET-MASTER-ADDR-BY-NAME'].map(
        (what) => `SENTINEL ${what} ${cluster.masterName}`,
      ),
    )
    if (replies.length === 0) return undefined
    const [vote, id, reply, replicas, peers, address] = replies
    const master = fields(reply)
    const up = replicas
      .map(fields)
      .flatMap(({ flags, port }) => (flags?.includes('s_down') ? [] : serverAt(cluster, port)))
    const upPeers = peers.map(fields).filter(isUp)
    return {
      readAt,
      master: serverAt(cluster, address[1]),
      epoch: Number(master['config-epoch']),
      flags: master.flags ?? '',
      id,
      ownEpoch: vote[1] === id ? vote[2] : 0,
      nodes: up.concat(isUp(master) ? serverAt(cluster, master.port) : []),
      peers: upPeers,
      voters: new Map(upPeers.map(({ runid = '', port }) => [runid, serverAt(cluster, port)])).set(id, sentinel),
      majority: majorityOf(peers.length + 1),
    }
  }

  #latest(channel: string): SentinelEvent | undefined {
    const { cluster, sentinel } = this.#context
    const events = cluster.events.all.filter((event) => event.kind === 'sentinel')
    return events.findLast((event) => event.sentinel === sentinel.name && event.channel === channel)
  }

  #drainClients(): Promise<void> {
    const ask = async (command: string): Promise<unknown> => (await this.#ask(this.#context.oldMaster, command))[0]
    return drainClients(async (command) => (await ask(command)) ?? ask(command))
  }

  async #info(node: ClusterNode): Promise<Info> {
    return parseInfo((await this.#ask<[string]>(node, 'INFO replication'))[0] ?? '')
  }

  /** Stands for one start of redis-cli, which takes some time and prints nothing if it fails. */
  async #ask<Replies extends unknown[]>({ host, port }: ClusterNode, ...commands: string[]): Promise<Replies | []> {
    await sleep(this.#context.random.between(2, 15))
    const link = new Link({ host, port, timeoutMs: 500 })
    const send = (): Promise<unknown[]> =>
      Promise.all(commands.map((line) => link.ask(...(line.split(' ') as [string]))))
    const replies = await connectingFrom(this.#context.sentinel.name, send).catch(() => [])
    link.drop()
    return replies as Replies | []
  }
}

/** Runs the model on the events that start the script. */
export const modelHooks = (cluster: LocalCluster, downAfterMs: number, random: Random): void => {
  const pauseMs = Math.min(Math.floor(0.9 * downAfterMs), MAX_PAUSE_MS)
  cluster.events.listen((event) => {
    if (event.kind !== 'sentinel') return
    const words = event.payload.split(' ')
    const sentinel = cluster.sentinels.find(({ name }) => name === event.sentinel) as ClusterNode
    const run = (oldPort?: string, newPort?: string): HookRun => {
      const [oldMaster, newMaster] = [serverAt(cluster, oldPort), serverAt(cluster, newPort)]
      return new HookRun({ cluster, random, pauseMs, sentinel, oldMaster, newMaster })
    }
    if (event.channel === '+try-failover') void run(words[3], words[3]).shortenElection()
    if (event.channel === '-failover-abort-not-elected') void run(words[3], words[3]).retryElection()
    if (event.channel === '+elected-leader') void run(words[3], words[3]).pause()
    if (event.channel === '+selected-slave') void run(words[7], words[3]).lead()
    if (event.channel === '+switch-master') void sleep(FOLLOW_UP_MS).then(() => run(words[2], words[4]).followUp())
  })
}
