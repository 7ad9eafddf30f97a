import { type Address, sameAddress } from '#library/base/address.js'
import { type Fields, numberIn } from '#library/server/info.js'
import { hasChild, usesAof } from '#library/server/persistence.js'
import { connectedReplicas } from '#library/server/replication.js'
import { bytes } from '../quantities.js'

const PHASES = {
  load: 'loading its files',
  'resync-wait': 'waiting for the master to send a full resync',
  'resync-transfer': 'receiving a full resync',
  'resync-load': 'loading a full resync',
  'rewrite-wait': 'waiting to rewrite its AOF',
  rewrite: 'rewriting its AOF',
  'rewrite-failed': 'failing to rewrite its AOF',
} as const

/** How far a node is on its way to complete data and files. A figure that no server reports is `null`. */
export interface Progress {
  readonly phase: keyof typeof PHASES
  readonly percent: number | null
  /** The bytes that it has received or loaded in this phase. */
  readonly bytes: number | null
}

const at = (phase: Progress['phase'], percent?: number, done?: number): Progress => ({
  phase,
  percent: percent ?? null,
  bytes: done ?? null,
})

const childPercent = (info: Fields): number | undefined =>
  hasChild(info) ? numberIn(info, 'current_fork_perc') : undefined

/** Takes the INFO of a node and of its master. INFO does not distinguish the first rewrite after a resync from a routine one. */
export const progressOf = (node: Address, info: Fields, master: Fields = {}): Progress | null => {
  const isSyncing = info.master_sync_in_progress === '1'
  if (info.loading === '1' || info.async_loading === '1') {
    const phase = isSyncing ? 'resync-load' : 'load'
    return at(phase, numberIn(info, 'loading_loaded_perc'), numberIn(info, 'loading_loaded_bytes'))
  }
  const received = numberIn(info, 'master_sync_read_bytes') ?? 0
  // A diskless transfer has no known size, but the master counts the keys that it has sent.
  if (received > 0) return at('resync-transfer', numberIn(info, 'master_sync_perc') || childPercent(master), received)
  // The replica does not know of its resync until the master has forked for it.
  const isQueued = connectedReplicas(master).some(({ address, isOnline }) => !isOnline && sameAddress(address, node))
  if (isSyncing || (isQueued && info.master_link_status === 'down')) return at('resync-wait', childPercent(master))
  if (!usesAof(info)) return null
  if (info.aof_rewrite_in_progress === '1') return at('rewrite', childPercent(info))
  if (info.aof_last_bgrewrite_status === 'err') return at('rewrite-failed')
  const isPending =
    info.aof_rewrite_scheduled === '1' || (info.aof_enabled === '0' && info.master_link_status !== 'down')
  return isPending ? at('rewrite-wait') : null
}

/** Whether the node is still getting its data, as opposed to writing it to its files. */
export const isGettingData = (progress: Progress | null): progress is Progress =>
  progress?.phase.startsWith('rewrite') === false

/** For example, `receiving a full resync (40%, 812 MB)`. */
export const progressAsText = ({ phase, percent, bytes: done }: Progress): string => {
  const figures = [percent !== null && `${Math.floor(percent)}%`, done !== null && bytes(done)].filter(Boolean)
  return figures.length > 0 ? `${PHASES[phase]} (${figures.join(', ')})` : PHASES[phase]
}
