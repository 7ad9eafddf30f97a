import { isNoScript, mayPublish, startsUnchecked } from '../../commands/scripts.js'
import { specOf } from '../../commands/spec.js'
import type { Sendable } from '../../ioredis/command.js'
import { type ScriptSources, sourceOf } from '../../server/loaded-scripts.js'
import { failedLineOf, precedesScripts, type Refusal, refusalOf } from './refusal.js'
import { mayPublishBefore } from './script-order.js'
import type { Group } from './tail.js'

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

/** Whether a script, or a transaction with one, may have published on a node that was refusing writes. */
export const mayHavePublished = (
  { entries, transaction }: Group,
  refusal: Refusal,
  scripts: ScriptSources,
): boolean => {
  const { item, reply } = entries.at(-1) ?? {}
  if (!item || !reply) return false
  const result = 'error' in reply ? reply.error : reply.value
  if (!transaction) return scriptMayHavePublished(item.command, result, sourceOf(item.command, scripts))
  // A transaction has run only if EXEC has replied with a list.
  if (!Array.isArray(result)) return false
  return transaction.commands.slice(1, -1).some((member, i) => {
    // A master passes a message on to its replicas, whose subscribers the reply does not count.
    if (specOf(member).publishes) return refusal === 'not-now' || Number(result[i]) > 0
    return specOf(member).runsScript && scriptMayHavePublished(member, result[i], sourceOf(member, scripts))
  })
}
