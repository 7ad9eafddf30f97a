import type { LocalOptions } from '@switchmaster/e2e'

/** Sentinel's `down-after-milliseconds`, as the manual recommends it. */
export const DOWN_AFTER_MS = 2_500

/** The server scripts, with the recommended `failover-timeout`, which decides how soon a failed failover is repaired. */
export const SCRIPTS: LocalOptions = { hooks: true, failoverTimeoutMs: 10_000 }

/** The recommended settings that decide when a master accepts writes. */
export const MIN_REPLICAS: Required<Pick<LocalOptions, 'config' | 'sentinelConfig'>> = {
  config: { 'min-replicas-to-write': '1', 'min-replicas-max-lag': '3' },
  sentinelConfig: { 'sentinel parallel-syncs': 'mymaster 10' },
}
