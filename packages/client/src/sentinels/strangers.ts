import { subscribe, unsubscribe } from 'node:diagnostics_channel'
import { type Address, formatAddress } from '../base/address.js'
import { warnOnce } from '../base/warn.js'

/** Where every ioredis of the program, of whatever copy, says that it connects, before it does. Ours say nothing. */
const CONNECTS = 'tracing:ioredis:connect:start'

/** What it says. */
interface Connecting {
  readonly serverAddress: string
  readonly serverPort: number | undefined
}

const sentinels = new Set<string>()
let isWatching = false

/**
 * Tells the program, once, of a plain ioredis that asks these sentinels, too. Most likely a package has made it for itself,
 * because it was given options and not a client.
 */
export const watchForStrangers = (seeds: readonly Address[]): void => {
  for (const seed of seeds) sentinels.add(formatAddress(seed))
  if (isWatching) return
  isWatching = true
  subscribe(CONNECTS, onConnect)
}

const onConnect = (message: unknown): void => {
  const { serverAddress: host, serverPort: port } = message as Connecting
  if (port === undefined || !sentinels.has(formatAddress({ host, port }))) return
  unsubscribe(CONNECTS, onConnect)
  warnOnce(
    'SWITCHMASTER_PLAIN_IOREDIS',
    `a plain ioredis client also uses the sentinel ${formatAddress({ host, port })} and can lose writes in a ` +
      'failover. If you passed connection options to a library, pass it a @switchmaster/client instance instead.',
  )
}
