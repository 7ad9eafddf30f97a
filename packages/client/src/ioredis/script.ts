import { Redis as IORedis } from 'ioredis'
import type { Sendable } from './internals.js'

export interface ScriptSource {
  readonly lua: string
  readonly sha: string
}

interface DefinedScript extends ScriptSource {
  readonly Command: object
}

const scriptsByClass = new WeakMap<object, ScriptSource>()

/** The script of a command that the client's `defineCommand` has declared `readOnly`; `undefined` for every other command. */
export const readOnlyScriptOf = (
  command: Sendable & { readonly isReadOnly?: boolean },
  client: Pick<IORedis, 'scriptsSet'>,
): ScriptSource | undefined => {
  if (!command.isReadOnly) return undefined
  if (!scriptsByClass.has(command.constructor))
    for (const script of Object.values<DefinedScript>(client.scriptsSet)) scriptsByClass.set(script.Command, script)
  return scriptsByClass.get(command.constructor)
}

/** What is written to the socket in place of a command's own name and arguments. */
export type WireForm = Pick<Sendable, 'name' | 'args'>

/** Sends a command in another form. The command keeps its own, because another connection may have to write it too. */
export const sendAs = (client: Pick<IORedis, 'sendCommand'>, sendable: Sendable, { name, args }: WireForm): void => {
  const command = sendable as unknown as InstanceType<typeof IORedis.Command>
  const { toWritable } = command
  const form = Object.create(command, { name: { value: name }, args: { value: args } })
  command.toWritable = (socket) => IORedis.Command.prototype.toWritable.call(form, socket)
  client.sendCommand(command)
  command.toWritable = toWritable
}
