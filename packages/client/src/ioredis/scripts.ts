import { specOf } from '../commands/spec.js'
import { BaseCommand, inside, type Sendable } from './command.js'

/** An object that identifies a script of `defineCommand`; `undefined` for every other command. */
export const definedScriptOf = (command: Sendable): object | undefined => {
  const { script, constructor: Class, name } = inside(command)
  // ioredis makes a class for each script.
  return script ?? (Class !== BaseCommand && specOf(command).runsScript && name !== 'fcall' ? Class : undefined)
}

export interface ScriptSource {
  readonly lua: string
  readonly sha: string
}

const scriptsByClass = new WeakMap<object, ScriptSource>()

/** The script of a command of `defineCommand`; `undefined` for every other command. */
export const definedSourceOf = (command: Sendable): ScriptSource | undefined => {
  const Class = definedScriptOf(command)
  if (Class === undefined) return undefined
  const known = inside(command).script ?? scriptsByClass.get(Class)
  if (known) return known
  // ioredis puts the source into the first argument when it first writes the script to a socket, and the hash after that.
  const { toWritable } = Object.getPrototypeOf(command)
  const [form, socket] = [Object.assign(Object.create(command), { args: [] }), {}]
  const written = (): string => toWritable.call(form, socket) && form.args[0]
  scriptsByClass.set(Class, { lua: written(), sha: written() })
  return scriptsByClass.get(Class)
}

/** The same, but only if `defineCommand` has declared the script `readOnly`. */
export const readOnlyScriptOf = (command: Sendable): ScriptSource | undefined =>
  inside(command).isReadOnly ? definedSourceOf(command) : undefined
