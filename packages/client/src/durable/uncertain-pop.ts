import { channel } from 'node:diagnostics_channel'
import type { ClientEventBase } from '../base/client-name.js'
import { nextTick } from '../base/clock.js'
import { hasData } from '../commands/effects.js'
import { namedKeys } from '../commands/keys.js'
import type { TopologyConnector } from '../connection/connector.js'
import type { Adapter } from '../ioredis/adapter.js'
import type { Sendable } from '../ioredis/command.js'
import { transformed } from '../ioredis/results.js'
import { type Entry, takenBy } from './entry.js'

/** The event `pop-uncertain` of a client, and the message on the channel `switchmaster:pop-uncertain`. */
export interface PopUncertainEvent extends ClientEventBase {
  /** The command's name, in lower case. */
  readonly command: string
  /** The keys that it has named, with `keyPrefix`. */
  readonly keys: readonly string[]
  /** What it has taken after its caller had given up; `undefined` if the client cannot tell whether it has taken anything. */
  readonly reply: unknown
}

interface ReportParts {
  readonly redis: Adapter
  readonly connector: TopologyConnector
}

const uncertainPops = channel('switchmaster:pop-uncertain')

/** Reports a pop whose caller gets no error, or has already had one, although an element may have left its queue. */
export const reportPop = ({ redis, connector }: ReportParts, command: Sendable, taken?: unknown): void => {
  const event: PopUncertainEvent = {
    masterName: connector.watch.name,
    clientName: redis.name,
    command: command.name.toLowerCase(),
    keys: namedKeys(command).map(String),
    reply: taken === undefined ? undefined : transformed(command, taken),
  }
  nextTick(() => {
    uncertainPops.publish(event)
    redis.emit('pop-uncertain', event)
  })
}

/** Reports what a pop has taken, if its caller has given up. */
export const reportUnclaimed = (parts: ReportParts, entry: Entry): void => {
  const taken = entry.command.isSettled ? takenBy(entry) : undefined
  if (taken !== undefined && hasData(taken)) reportPop(parts, entry.command, taken)
}
