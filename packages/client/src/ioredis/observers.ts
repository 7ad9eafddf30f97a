import { tracingChannel } from 'node:diagnostics_channel'
import { Redis as IORedis } from 'ioredis'
import createDebug from 'ioredis/built/utils/debug.js'
import { sourceOf } from './methods.js'

type SendCommand = (this: object, command: unknown, stream: unknown) => unknown

const prototype = IORedis.prototype as unknown as { readonly sendCommand: SendCommand }

const commandChannel = tracingChannel('ioredis:command') as { readonly hasSubscribers?: boolean }

const debug = createDebug('redis') as unknown as { readonly enabled: boolean }

/** Whether ioredis logs each command that it writes, as with `DEBUG=ioredis:*`. It is too slow to ask for each command. */
export const isLogged = (): boolean => debug.enabled

/** How ioredis' own method begins. A wrapper does not, nor a method whose source a tracer has rewritten. */
const BEGINNING = /^sendCommand\(\w+, ?\w+\) ?\{\s*\w+\.setReplyContext\(/

let lastSeen: SendCommand | undefined
let isPatched = false

/** Whether a tracer expects commands to pass ioredis' `sendCommand()`. It can start to at any time. */
export const isObserved = (): boolean => {
  const { sendCommand } = prototype
  if (sendCommand !== lastSeen) {
    lastSeen = sendCommand
    isPatched = !BEGINNING.test(sourceOf(sendCommand) ?? '')
  }
  return isPatched || commandChannel.hasSubscribers !== false
}

export const sendThroughIORedis = (client: object, command: unknown, stream: unknown): unknown =>
  prototype.sendCommand.call(client, command, stream)
