import { isNoScript, mayPublish, startsUnchecked } from '../commands/scripts.js'
import type { Sendable } from '../ioredis/command.js'
import { failedLineOf, precedesScripts, refusalOf } from './refusal.js'
import { mayPublishBefore } from './script-order.js'

/** Whether a command is a script that names PUBLISH, and that a node runs although it refuses writes. */
export const isPublishingScript = (command: Sendable, source: string | undefined): boolean =>
  startsUnchecked(command, source) && mayPublish(command, source ?? '')

/** Whether one script may have published on a node that was refusing writes. */
export const scriptMayHavePublished = (command: Sendable, reply: unknown, source: string | undefined): boolean => {
  if (isNoScript(reply)) return false
  if (!(reply instanceof Error && refusalOf(reply))) return isPublishingScript(command, source)
  if (precedesScripts(reply) || !startsUnchecked(command, source) || !mayPublish(command, source)) return false
  const line = failedLineOf(reply)
  const isNamedInArguments = mayPublish(command, '')
  return source === undefined || line === undefined || isNamedInArguments || mayPublishBefore(source, line)
}
