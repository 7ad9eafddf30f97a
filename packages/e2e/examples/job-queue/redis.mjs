import { Redis } from '@switchmaster/client'

// The address and the passwords come from the environment. The timeout is longer than a failover.
export const redis = new Redis({ durable: true, commandTimeout: 15_000 })
