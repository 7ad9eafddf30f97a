import { type Fields, numberIn } from '#library/server/info.js'
import { bytes } from '../quantities.js'
import { type NodeWord, type Probe, repliesWithErrors } from './observation.js'

/** A replica ignores maxmemory. A master that is above it and cannot evict rejects writes. */
export const lackOfMemory = ({ info }: NodeWord): string[] => {
  const limit = numberIn(info, 'maxmemory') ?? 0
  const used = (numberIn(info, 'used_memory') ?? 0) - (numberIn(info, 'mem_not_counted_for_evict') ?? 0)
  const policy = info.maxmemory_policy ?? ''
  const hasExpiringKeys = Object.entries(info).some(([name, text]) => /^db\d/.test(name) && /expires=[1-9]/.test(text))
  const canEvict = policy.startsWith('allkeys') || (policy.startsWith('volatile') && hasExpiringKeys)
  const withoutKeys = (numberIn(info, 'used_memory_startup') ?? 0) + (numberIn(info, 'mem_replication_backlog') ?? 0)
  if (limit === 0 || used <= limit || (canEvict && withoutKeys <= limit)) return []
  return [`holds ${bytes(used)}, but has maxmemory ${bytes(limit)} and cannot evict enough`]
}

export const hasDiskError = ({ info, examined }: NodeWord): boolean => {
  const { save, 'stop-writes-on-bgsave-error': stops } = examined?.config ?? {}
  return (
    info.aof_last_write_status === 'err' || (info.rdb_last_bgsave_status === 'err' && save !== '' && stops !== 'no')
  )
}

/** Why a master refuses writes. A test write decides. Without one, its INFO and a sentinel's record show the usual causes. */
export const refusalBy = (master: NodeWord, record: Fields, write: Probe['write'] | undefined): string | undefined => {
  if (write?.type === 'accepted') return undefined
  // MISCONF explains itself at length.
  if (write?.type === 'refused') return write.reason.split('. ', 1).join()
  const { info } = master
  if (info.loading === '1') return 'LOADING it is loading its data'
  // If a failed snapshot stops writes, the master also rejects the sentinels' PING.
  if (info.aof_last_write_status === 'err' || (hasDiskError(master) && repliesWithErrors(record)))
    return 'MISCONF it cannot write to its disk'
  if (info.min_slaves_good_slaves === '0') return 'NOREPLICAS it has no replica for min-replicas-to-write'
  return lackOfMemory(master).map((lack) => `OOM it ${lack}`)[0]
}
