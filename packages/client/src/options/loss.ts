/** The options in `failover` that concern the event `writes-lost`. */
export interface LossReporting {
  /**
   * Whether the client emits `writes-lost` when a new master lacks acknowledged writes. This needs INFO, and shares
   * one more connection for each process and master with the write lease.
   * @default true
   */
  readonly reportLoss: boolean
  /**
   * Keeps the most recent writes in memory, so that `writes-lost` can list the lost ones. This needs `reportLoss`.
   * @default false
   */
  readonly journal: boolean | { readonly [K in keyof JournalLimits]?: JournalLimits[K] | undefined }
}

/** The size of one client's journal. Beyond either limit it drops the oldest commands. */
export interface JournalLimits {
  /** @default 100000 */
  readonly maxCommands: number
  /** @default 33554432 (32 MiB) */
  readonly maxBytes: number
}
