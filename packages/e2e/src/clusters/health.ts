import type { NodeKind } from './cluster.js'

/** What a data node says of itself. */
export interface DataNodeView {
  readonly name: string
  readonly address: string
  readonly role: 'master' | 'slave' | 'unknown'
  /** For a replica: whom it follows, and whether the link is up. */
  readonly follows?: string
  readonly linked?: boolean
}

/** What one sentinel says of the cluster. */
export interface SentinelView {
  readonly name: string
  /** The address it gives to clients. */
  readonly master: string
  readonly flags: string
  readonly epoch: number
  readonly replicas: readonly { readonly address: string; readonly flags: string; readonly linked: boolean }[]
  /** The flags it has for each of the other sentinels. */
  readonly otherSentinels: readonly string[]
  /** The reply to CKQUORUM. */
  readonly quorum: string
}

/** One look at a whole cluster. */
export interface ClusterView {
  readonly nodes: readonly DataNodeView[]
  readonly sentinels: readonly SentinelView[]
  /** Servers that do not run or do not answer, with the reason. */
  readonly silent: readonly { readonly name: string; readonly kind: NodeKind; readonly reason: string }[]
}

const dataProblems = (view: ClusterView): string[] => {
  const masters = view.nodes.filter((node) => node.role === 'master')
  const master = masters[0]
  if (master === undefined) return ['no data node is a master']
  if (masters.length > 1) return [`${masters.map((node) => node.name).join(' and ')} are both masters`]
  return view.nodes.flatMap((node) => {
    if (node === master) return []
    if (node.role !== 'slave') return [`${node.name} has no role yet`]
    if (node.follows !== master.address) return [`${node.name} replicates from ${node.follows}, not ${master.name}`]
    return node.linked ? [] : [`${node.name} is not in sync with ${master.name}`]
  })
}

const sentinelProblems = (view: ClusterView, sentinel: SentinelView): string[] => {
  const problems: string[] = []
  const say = (problem: string) => problems.push(`${sentinel.name}: ${problem}`)
  const master = view.nodes.find((node) => node.role === 'master')
  const replicas = view.nodes.length - 1
  const others = view.sentinels.length + view.silent.filter(({ kind }) => kind === 'sentinel').length - 1
  if (master && sentinel.master !== master.address) say(`reports ${sentinel.master} as the master, not ${master.name}`)
  if (sentinel.flags !== 'master') say(`flags the master as ${sentinel.flags}`)
  if (sentinel.replicas.length !== replicas) say(`knows ${sentinel.replicas.length} of ${replicas} replicas`)
  for (const replica of sentinel.replicas) {
    if (replica.flags !== 'slave') say(`flags the replica ${replica.address} as ${replica.flags}`)
    else if (!replica.linked) say(`has not yet seen the replica ${replica.address} connect to the master`)
  }
  if (sentinel.otherSentinels.length !== others) {
    say(`knows ${sentinel.otherSentinels.length} of ${others} other sentinels`)
  }
  for (const flags of sentinel.otherSentinels) {
    // `master_down` is the peer's last vote, which Valkey 9.1 never clears after a failover (valkey-io/valkey#2763).
    // The peer's current opinion is checked in its own view.
    if (flags !== 'sentinel' && flags !== 'sentinel,master_down') say(`flags another sentinel as ${flags}`)
  }
  if (!sentinel.quorum.startsWith('OK')) say(sentinel.quorum)
  return problems
}

/**
 * What is wrong with a cluster, one line each; nothing when it is healthy: one master, every replica in sync with it,
 * every sentinel of the same mind, at the same epoch, and seeing everybody else.
 */
export const problemsOf = (view: ClusterView): readonly string[] => {
  const epochs = new Set(view.sentinels.map((sentinel) => sentinel.epoch))
  return [
    ...view.silent.map(({ name, reason }) => `${name} ${reason}`),
    ...dataProblems(view),
    ...view.sentinels.flatMap((sentinel) => sentinelProblems(view, sentinel)),
    ...(epochs.size > 1 ? [`the sentinels are at different epochs: ${[...epochs].join(', ')}`] : []),
  ]
}
