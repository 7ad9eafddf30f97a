import type { ClientOptions } from '../record.js'

/** The client's defaults. A plan spells them out, so that it keeps its meaning when a default changes. */
export const DEFAULT_CLIENT: ClientOptions = {
  failover: { promote: 'early', fence: 'writes', isolation: 'lease' },
  resend: 'safe',
  joinWrites: true,
  enableAutoPipelining: false,
}
