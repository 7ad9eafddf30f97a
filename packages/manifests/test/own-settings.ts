import { createHash } from 'node:crypto'

/** The password of the user `shop`. */
export const OF_SHOP = 'for-the-shop'

/** The user is that of docs/security.md. */
export const REDIS_CONF: string = `
maxmemory 100mb
save 900 1
user shop on #${createHash('sha256').update(OF_SHOP).digest('hex')} ~* &* -@all +@read +@write +@connection +@transaction +@pubsub +@scripting +role +info +command
`
