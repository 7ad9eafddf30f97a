/** What takes a data node long if it has much data. */
export const ACTIVITIES = ['snapshot', 'rewrite', 'resync', 'load'] as const

export type Activity = (typeof ACTIVITIES)[number]

/** Reads a node's activity from the sections `persistence` and `replication` of its INFO. */
export const activityOf = (info: ReadonlyMap<string, string>): Activity | undefined => {
  const has = (field: string): boolean => info.get(field) === '1'
  if (has('loading') || has('async_loading')) return 'load'
  if (has('aof_rewrite_in_progress')) return 'rewrite'
  if (has('master_sync_in_progress')) return 'resync'
  if (!has('rdb_bgsave_in_progress')) return undefined
  // The child that sends the data to a replica shows as a snapshot too.
  return [...info.values()].some((value) => value.includes('state=wait_bgsave')) ? 'resync' : 'snapshot'
}
