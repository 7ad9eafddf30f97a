import { createRequire } from 'node:module'
import type { ClientAdapter } from './adapter.js'
import { sentinelOptions, trafficOf } from './ioredis.js'
import { settingsFrom } from './settings.js'

const require = createRequire(import.meta.url)

/** iovalkey with these options. */
const iovalkeyWith = (name: string, extra: { readonly failoverDetector?: boolean }): ClientAdapter => ({
  name,
  open: ({ env, key }) => {
    const { Redis } = require('iovalkey') as typeof import('iovalkey')
    return trafficOf(new Redis({ ...sentinelOptions(settingsFrom(env)), ...extra }), key)
  },
})

/** iovalkey with default options. */
export const iovalkey: ClientAdapter = iovalkeyWith('iovalkey', {})

/** iovalkey with `failoverDetector`, which subscribes to the sentinels. */
export const iovalkeyFailoverDetector: ClientAdapter = iovalkeyWith('iovalkey-failover-detector', {
  failoverDetector: true,
})
