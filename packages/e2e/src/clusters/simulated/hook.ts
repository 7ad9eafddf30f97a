// A model of failover-hook.sh, whose shell cannot run on the virtual clock. It sends the commands that clients can notice, under
// the same conditions. The methods have the names of the script's functions.
import { setTimeout as sleep } from 'node:timers/promises'
import type { Random } from '../../base/random.js'
import type { ClusterNode } from '../cluster.js'
import { Link } from '../link.js'
import type { LocalCluster } from '../local/cluster.js'
import { connectingFrom } from '../local/network/source-address.js'
import { majorityOf } from '../master.js'
import { fields, parseInfo } from '../observe.js'

const MAX_PAUSE_MS = 2500
const EARLY_MS = 4000
const STANDBY_DELAY_MS = 1600
const STANDBY_MS = 12_000
const GRACE_MS = 300
const HANDOVER_CHANNEL = '__switchmaster__:handover'

type Info = ReadonlyMap<string, string>
type Fields = Readonly<Record<string, string>>

/** The states of `compare_with_promoted`. */
type NodeState = 'follows' | 'parked' | 'paused' | 'linked' | 'unlinked' | 'ahead' | 'master' | 'unrelated' | 'silent'

const compareWithPromoted = (info: Info, isPaused: boolean, promoted: Info, { port }: ClusterNode): NodeState => {
  const isRelated = info.get('master_replid') === promoted.get('master_replid2')
  if (!info.has('role')) return 'silent'
  if (info.get('master_port') === String(port)) return 'follows'
  if (info.get('master_port') === '0') return 'parked'
  if (isRelated && Number(info.get('master_repl_offset')) >= Number(promoted.get('second_repl_offset'))) return 'ahead'
  if (info.get('role') === 'master') return isRelated && isPaused ? 'paused' : 'master'
  if (!isRelated) return 'unrelated'
  return info.get('master_link_status') === 'up' ? 'linked' : 'unlinked'
}

const hasEarlyObstacle = (states: readonly NodeState[], old: NodeState | undefined): boolean =>
  states.includes('ahead') ||
  states.includes('master') ||
  old === 'unrelated' ||
  (old === 'silent' && states.includes('linked'))

interface HookContext {
  readonly cluster: LocalCluster
  readonly random: Random
  readonly pauseMs: number
  readonly oldMaster: ClusterNode
  readonly newMaster: ClusterNode
}

/** What the local sentinel reports. The replicas leave out those that it has marked down. */
interface View {
  readonly master: ClusterNode | undefined
  readonly epoch: number
  readonly flags: string
  readonly replicas: readonly ClusterNode[]
}

const nodeAt = ({ nodes }: LocalCluster, port: string | undefined): ClusterNode | undefined =>
  nodes.find((node) => node.port === Number(port))

/** One run of the hook on one sentinel's machine. */
class HookRun {
  readonly #context: HookContext
  readonly #sentinel: ClusterNode

  constructor(context: HookContext, sentinel: ClusterNode) {
    this.#context = context
    this.#sentinel = sentinel
  }

  async pause(): Promise<boolean> {
    return (await this.#ask(this.#context.oldMaster, 'CLIENT', 'PAUSE', this.#context.pauseMs, 'WRITE')) === 'OK'
  }

  async lead(): Promise<void> {
    const { oldMaster, newMaster } = this.#context
    const began = performance.now()
    let view = await this.#readView()
    if (!view?.flags.includes('failover_in_progress')) return
    if (view.master === oldMaster) {
      const nodes = /s_down|disconnected/.test(view.flags) ? view.replicas : [oldMaster, ...view.replicas]
      const [promoted, isEnlisted] = await Promise.all([
        this.#awaitPromotion(began + EARLY_MS),
        this.#enlistStandbys(view),
        nodes.includes(oldMaster) && this.pause(),
      ])
      if (promoted && isEnlisted) await this.#repointEarly(await this.#survey(nodes, promoted, true))
      await sleep(GRACE_MS)
    }
    for (view = await this.#readView(); view?.master === oldMaster; view = await this.#readView()) {
      if (performance.now() > began + STANDBY_MS) return
      await sleep(100)
    }
    if (view?.master === newMaster) await this.#finish(view, 0)
  }

  async #repointEarly(states: ReadonlyMap<ClusterNode, NodeState>): Promise<void> {
    const { oldMaster } = this.#context
    if (!hasEarlyObstacle([...states.values()], states.get(oldMaster))) await this.#repointAll(states)
    const hasOtherReplica = [...states].some(([node, state]) => node !== oldMaster && /linked|follows/.test(state))
    const mayStayPaused = hasOtherReplica && states.get(oldMaster) !== 'follows'
    if (!mayStayPaused && (await this.#isDemoted())) await this.#ask(oldMaster, 'CLIENT', 'UNPAUSE')
  }

  async #enlistStandbys({ epoch: configEpoch }: View): Promise<boolean> {
    const { cluster, oldMaster } = this.#context
    const voteOf = async (sentinel: ClusterNode): Promise<readonly [down?: number, leader?: string, epoch?: number]> =>
      (await this.#ask<[]>(
        sentinel,
        'SENTINEL',
        'IS-MASTER-DOWN-BY-ADDR',
        oldMaster.host,
        oldMaster.port,
        0,
        'none',
      )) ?? []
    const [[, leader, epoch = 0], id] = await Promise.all([
      voteOf(this.#sentinel),
      this.#ask(this.#sentinel, 'SENTINEL', 'MYID'),
    ])
    if (leader !== id || epoch <= configEpoch) return false
    const majority = Promise.withResolvers<boolean>()
    let enlisted = 1
    const enlist = async (sentinel: ClusterNode): Promise<void> => {
      const [[, votedFor, votedIn], view] = await Promise.all([voteOf(sentinel), this.#readView(sentinel)])
      if (votedIn === undefined || view === undefined) return
      void new HookRun(this.#context, sentinel).#standBy(epoch, `${this.#sentinel.host},${this.#sentinel.port},${id}`)
      const isUnopposed = view.epoch < epoch && (votedIn < epoch || (votedIn === epoch && votedFor === id))
      if (isUnopposed && ++enlisted >= majorityOf(cluster.sentinels.length)) majority.resolve(true)
    }
    const all = Promise.all(cluster.sentinels.filter((other) => other !== this.#sentinel).map(enlist))
    return Promise.race([majority.promise, all.then(() => false)])
  }

  async #standBy(epoch: number, sender: string): Promise<void> {
    const { cluster, newMaster } = this.#context
    const hello = [sender, epoch, cluster.masterName, newMaster.host, newMaster.port, epoch].join()
    await sleep(STANDBY_DELAY_MS)
    for (const deadline = performance.now() + STANDBY_MS; performance.now() < deadline; await sleep(500)) {
      let view = await this.#readView()
      if (view && view.epoch < epoch && (await this.#hasFollowers())) {
        await this.#ask(this.#sentinel, 'PUBLISH', '__sentinel__:hello', hello)
        view = await this.#readView()
      }
      if (view?.master === newMaster && view.epoch === epoch) return this.#finish(view, 2)
      if (view && view.epoch >= epoch) return
    }
  }

  async #hasFollowers(): Promise<boolean> {
    const { cluster, newMaster } = this.#context
    const promoted = await this.#info(newMaster)
    return (
      promoted.get('role') !== 'slave' &&
      [...(await this.#survey(cluster.nodes, promoted, false)).values()].includes('follows')
    )
  }

  async #finish({ replicas }: View, clientAgeSeconds: number): Promise<void> {
    const { oldMaster, newMaster } = this.#context
    const promoted = await this.#info(newMaster)
    if (promoted.get('role') === 'slave') return
    const role = (await this.#info(oldMaster)).get('role')
    const nodes = role === 'master' ? [...new Set([oldMaster, ...replicas])] : replicas
    if (promoted.has('role')) await this.#repointAll(await this.#survey(nodes, promoted, role === 'master'))
    await sleep(GRACE_MS)
    const isOld = (line: string): boolean => Number(/ age=(\d+)/.exec(line)?.[1]) >= clientAgeSeconds
    if (!(await this.#listClients('normal')).some(isOld)) return this.#drainSubscribers()
    const isDemoted = await this.#isDemoted()
    if (!isDemoted && role === undefined) return
    if (isDemoted) await this.#ask(oldMaster, 'CLIENT', 'PAUSE', 1000, 'WRITE')
    await this.#killClients('normal')
    await (isDemoted ? this.#drainSubscribers() : this.#killClients('pubsub'))
  }

  async #drainSubscribers(): Promise<void> {
    const { oldMaster } = this.#context
    if (!(await this.#isDemoted())) return
    await this.#ask(oldMaster, 'CLIENT', 'UNPAUSE')
    const began = performance.now()
    while ((await this.#listClients('pubsub')).length > 0 && (await this.#isDemoted())) {
      const isHandingOver = (await this.#ask<unknown[]>(oldMaster, 'PUBSUB', 'NUMSUB', HANDOVER_CHANNEL))?.[1] !== 0
      if (performance.now() > began + (isHandingOver ? 15_000 : 5000)) break
      if (isHandingOver) await this.#ask(oldMaster, 'PUBLISH', HANDOVER_CHANNEL, '')
      await sleep(isHandingOver ? 200 : 1000)
    }
    if (await this.#isDemoted()) await this.#killClients('pubsub')
  }

  async #awaitPromotion(deadline: number): Promise<Info | undefined> {
    for (; performance.now() < deadline; await sleep(15)) {
      const info = await this.#info(this.#context.newMaster)
      if (info.get('role') === 'master') return info
    }
    return undefined
  }

  async #survey(
    nodes: readonly ClusterNode[],
    promoted: Info,
    pauses: boolean,
  ): Promise<ReadonlyMap<ClusterNode, NodeState>> {
    const { oldMaster, newMaster } = this.#context
    const describe = async (node: ClusterNode): Promise<[ClusterNode, NodeState]> => {
      const isToPause = pauses && node === oldMaster
      if (isToPause && !(await this.pause())) return [node, 'silent']
      return [node, compareWithPromoted(await this.#info(node), isToPause, promoted, newMaster)]
    }
    return new Map(await Promise.all(nodes.filter((node) => node !== newMaster).map(describe)))
  }

  async #repointAll(states: ReadonlyMap<ClusterNode, NodeState>): Promise<void> {
    const { host, port } = this.#context.newMaster
    const repoint = async ([node, state]: [ClusterNode, NodeState]): Promise<void> => {
      if (/paused|linked/.test(state) && (await this.#ask(node, 'SLAVEOF', host, port)))
        await this.#ask(node, 'CONFIG', 'REWRITE')
    }
    await Promise.all([...states].map(repoint))
  }

  async #readView(sentinel: ClusterNode = this.#sentinel): Promise<View | undefined> {
    const { cluster } = this.#context
    const replies = await this.#connect(sentinel, (link) =>
      Promise.all(
        ['GET-MASTER-ADDR-BY-NAME', 'MASTER', 'REPLICAS'].map((what) => link.ask('SENTINEL', what, cluster.masterName)),
      ),
    )
    if (replies === undefined) return undefined
    const [address, master, replicas] = replies as [string[], unknown, unknown[]]
    const { flags = '', 'config-epoch': epoch } = fields(master)
    const upOnly = (replica: Fields): ClusterNode | [] =>
      replica.flags?.includes('s_down') ? [] : (nodeAt(cluster, replica.port) ?? [])
    return {
      master: nodeAt(cluster, address[1]),
      epoch: Number(epoch),
      flags,
      replicas: replicas.map(fields).flatMap(upOnly),
    }
  }

  async #listClients(type: 'normal' | 'pubsub'): Promise<readonly string[]> {
    const list = (await this.#ask<string>(this.#context.oldMaster, 'CLIENT', 'LIST', 'TYPE', type)) ?? ''
    return list.split('\n').filter((line) => line !== '' && !line.includes(' name=sentinel-'))
  }

  async #killClients(type: 'normal' | 'pubsub'): Promise<void> {
    await this.#ask(this.#context.oldMaster, 'CLIENT', 'KILL', 'TYPE', type)
  }

  async #isDemoted(): Promise<boolean> {
    return (await this.#info(this.#context.oldMaster)).get('role') === 'slave'
  }

  async #info(node: ClusterNode): Promise<Info> {
    return parseInfo((await this.#ask<string>(node, 'INFO', 'replication')) ?? '')
  }

  #ask<Reply>(node: ClusterNode, command: string, ...args: (string | number)[]): Promise<Reply | undefined> {
    return this.#connect(node, (link) => link.ask(command, ...args) as Promise<Reply>)
  }

  /** Stands for one start of redis-cli, which takes some time and prints nothing if it fails. */
  async #connect<T>({ host, port }: ClusterNode, use: (link: Link) => Promise<T>): Promise<T | undefined> {
    await sleep(this.#context.random.between(2, 15))
    const link = new Link({ host, port, timeoutMs: 500 })
    const result = await connectingFrom(this.#sentinel.name, () => use(link)).catch(() => undefined)
    link.drop()
    return result
  }
}

/** Runs the model on the events that start the script. */
export const modelHooks = (cluster: LocalCluster, downAfterMs: number, random: Random): void => {
  const pauseMs = Math.min(Math.floor(0.9 * downAfterMs), MAX_PAUSE_MS)
  cluster.events.listen((event) => {
    if (event.kind !== 'sentinel' || !['+elected-leader', '+selected-slave'].includes(event.channel)) return
    // The text is `KIND NAME HOST PORT`, and for a replica also `@ NAME HOST PORT` of its master.
    const words = event.payload.split(' ')
    const [newMaster, oldMaster] = [words[3], words.at(-1)].map((port) => nodeAt(cluster, port)) as [
      ClusterNode,
      ClusterNode,
    ]
    const sentinel = cluster.sentinels.find(({ name }) => name === event.sentinel) as ClusterNode
    const run = new HookRun({ cluster, random, pauseMs, oldMaster, newMaster }, sentinel)
    void (event.channel === '+elected-leader' ? run.pause() : run.lead())
  })
}
