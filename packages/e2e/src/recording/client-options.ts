import type { ClientOptions, Durability } from './format.js'

/** The defaults of a client with `durable: false`. A plan spells them out, so that it keeps its meaning when a default changes. */
export const DEFAULT_CLIENT: ClientOptions = {
  failover: { promote: 'early', fence: 'writes', isolation: 'lease' },
  resend: 'safe',
  joinWrites: true,
  enableAutoPipelining: false,
}

/** What `durable: true` and `'preferred'` mean, as the client's documentation states it. */
export const DEFAULT_DURABILITY: Durability = { replicas: 1, timeoutMs: 30_000 }

export const durabilityOf = ({ durable }: ClientOptions): Durability | undefined =>
  durable === true || durable === 'preferred' ? DEFAULT_DURABILITY : durable
