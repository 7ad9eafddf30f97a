import { type Fields, numberIn } from './info.js'

/** What a server that has loaded its data says in INFO persistence. */
export interface Persistence {
  /** The size of its append-only file; `undefined` without one. */
  readonly aofBytes: number | undefined
  /** Whether it started with data, or has received a copy with data since; `undefined` if its answer does not show that. */
  readonly hasLoadedKeys: boolean | undefined
}

const hasLoadedKeysIn = (info: Fields, aofBytes: number | undefined): boolean | undefined => {
  const baseBytes = numberIn(info, 'aof_base_size')
  const keys = numberIn(info, 'rdb_last_load_keys_loaded')
  // Redis 6.2 counts no keys, and its base is the whole file that it has loaded.
  if (keys === undefined) return aofBytes === undefined ? undefined : baseBytes !== 0
  if (keys > 0) return true
  // Later servers count only the keys of the base, and what follows it can have been written before or after the start.
  const isEmpty = aofBytes === undefined || (aofBytes === baseBytes && info.aof_rewrites === '0')
  return isEmpty ? false : undefined
}

/** `undefined` while the server is loading, because its sizes are then still 0. */
export const persistenceIn = (info: Fields): Persistence | undefined => {
  if (info.loading !== '0') return undefined
  const aofBytes = info.aof_enabled === '1' ? numberIn(info, 'aof_current_size') : undefined
  return { aofBytes, hasLoadedKeys: hasLoadedKeysIn(info, aofBytes) }
}

/** A server reports `aof_enabled:0` while it loads, but lists the file's size whenever `appendonly` is on. */
export const usesAof = (info: Fields): boolean => info.aof_enabled === '1' || 'aof_current_size' in info

/** Whether a forked process is running, as for a snapshot, a resync or a rewrite. */
export const hasChild = (info: Fields): boolean =>
  [info.rdb_bgsave_in_progress, info.aof_rewrite_in_progress, info.module_fork_in_progress].includes('1')
