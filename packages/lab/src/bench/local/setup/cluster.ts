import { type ClientTarget, type LocalCluster, type LocalOptions, startLocal } from '@switchmaster/e2e'

export interface Address {
  readonly host: string
  readonly port: number
}

export interface SentinelOptions {
  readonly sentinels: Address[]
  readonly name: string
}

/** The sentinels of the cluster that everything is measured on. */
export const SENTINELS = 3

/** Plain servers get the `down-after-milliseconds` of the recommended ones, so that their downtimes are comparable. */
export const DOWN_AFTER_MS = 2_500

/** Starts plain servers without persistence. */
export const startCluster = (different: LocalOptions = {}): Promise<LocalCluster> =>
  startLocal({ replicas: 2, sentinels: SENTINELS, downAfterMs: DOWN_AFTER_MS, ...different })

/** What each client is told: all sentinels, in the same order. */
export const targetOf = (cluster: LocalCluster, key: string): ClientTarget => ({
  env: { ...cluster.env, REDIS_SENTINELS: cluster.sentinelList },
  key,
})

/** The options with which our client finds a cluster. */
export const sentinelOptions = ({ sentinels, masterName }: LocalCluster): SentinelOptions => ({
  sentinels: sentinels.map(({ host, port }) => ({ host, port })),
  name: masterName,
})
