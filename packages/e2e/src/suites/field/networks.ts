/** The link between the application and the servers, in each direction. */
export interface NetworkProfile {
  readonly latencyMs: number
  readonly jitterMs: number
  /** The bandwidth of each connection. */
  readonly bytesPerSecond: number
  /** How long a healthy look-up takes. */
  readonly lookupMs: number
  /** The recommended `commandTimeout` of a cache, plus the round trips that it has to allow for. */
  readonly cacheTimeoutMs: number
}

export type NetworkName = 'near' | 'distant'

/** The servers are always `near` each other. */
export const NETWORKS: Readonly<Record<NetworkName, NetworkProfile>> = {
  near: { latencyMs: 1, jitterMs: 0.5, bytesPerSecond: Infinity, lookupMs: 2, cacheTimeoutMs: 250 },
  distant: { latencyMs: 80, jitterMs: 10, bytesPerSecond: 1_500_000, lookupMs: 50, cacheTimeoutMs: 750 },
}
