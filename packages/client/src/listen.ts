import { subscribe, unsubscribe } from 'node:diagnostics_channel'
import type { ClientEventBase } from './base/client-name.js'
import type { ConnectionErrorMessage } from './delivery/connection-errors.js'
import type { ProtectionChangedEvent } from './delivery/protection.js'
import type { CacheMessage, CommandMessage, ReconnectedMessage } from './delivery/tally.js'
import type { OutageMessage, WritesBlockedMessage, WritesWaitingMessage } from './delivery/write-outage.js'
import type { PopUncertainEvent } from './durable/uncertain-pop.js'
import type { WritesLostEvent } from './loss/report.js'
import type { MessageGapEvent } from './pubsub/gap.js'
import type { TopologyEvents } from './topology/events.js'

/** What is published as `switchmaster:*`, by name. */
export type Messages = { readonly [Name in keyof TopologyEvents]: Parameters<TopologyEvents[Name]>[0] } & {
  readonly 'command-held': CommandMessage
  readonly 'command-resent': CommandMessage
  readonly 'command-uncertain': CommandMessage
  readonly 'command-refused': CommandMessage
  readonly 'writes-waiting': WritesWaitingMessage
  readonly 'writes-blocked': WritesBlockedMessage
  readonly 'writes-resumed': OutageMessage
  readonly 'writes-abandoned': OutageMessage
  readonly 'writes-lost': WritesLostEvent
  readonly 'message-gap': MessageGapEvent
  readonly 'pop-uncertain': PopUncertainEvent
  readonly 'protection-changed': ProtectionChangedEvent
  readonly cache: CacheMessage
  readonly connected: ClientEventBase
  readonly 'connection-error': ConnectionErrorMessage
  readonly reconnected: ReconnectedMessage
}

export type Listeners = { readonly [Name in keyof Messages]?: (message: Messages[Name]) => void }

/** Hears what happens to every master of this process, until the returned function is called. */
export const listen = (listeners: Listeners): (() => void) => {
  const subscriptions = Object.entries(listeners).map(([name, listener]) => {
    const onMessage = (message: unknown) => listener(message as never)
    subscribe(`switchmaster:${name}`, onMessage)
    return () => unsubscribe(`switchmaster:${name}`, onMessage)
  })
  return () => {
    for (const end of subscriptions) end()
  }
}
