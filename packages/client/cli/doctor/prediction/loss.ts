import { usesAof } from '#library/server/persistence.js'
import type { NodeWord } from '../../cluster/observation.js'

/** The acknowledged writes that a failure can lose. */
export const LOSS = {
  none: 'none',
  unreplicated: 'the writes that were not replicated yet, usually milliseconds of them',
  outranked: 'the durable writes that the promoted replica did not have yet',
  unlinked: 'every write since the replica lost its link',
  disk: "every write that cannot be recovered from the master's disk",
  unsynced: 'the writes that were not in the append-only file yet, up to 2 s of them',
  snapshot: 'EVERY WRITE since the last snapshot',
  all: 'ALL DATA',
} as const

export type LossKind = keyof typeof LOSS

/** What a node's files lack after a crash. If it returns as master, its replicas copy that state. */
export const lossOnDisk = ({ info, examined }: NodeWord): LossKind => {
  if (info.aof_enabled === undefined) return 'disk'
  if (usesAof(info)) return examined?.config.appendfsync === 'always' ? 'none' : 'unsynced'
  return examined?.config.save === '' ? 'all' : 'snapshot'
}
