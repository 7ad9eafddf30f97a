import IORedisCommand from 'ioredis/built/Command.js'
import { specOf } from '../commands/spec.js'
import { inside, type ScriptClass, type Sendable } from './command.js'

/** The class of a script of `defineCommand`, which identifies that script; `undefined` for every other command. */
export const definedScriptOf = (command: Sendable): ScriptClass | undefined => {
  const { script, constructor: Class, name } = inside(command)
  const isOfIORedis = Class !== IORedisCommand && specOf(command).runsScript && name !== 'fcall'
  return script ?? (isOfIORedis ? (Class as unknown as ScriptClass) : undefined)
}

export interface ScriptSource {
  readonly lua: string
  readonly sha: string
}

const scriptsByClass = new WeakMap<object, ScriptSource>()

/** The script of a command of `defineCommand`; `undefined` for every other command. */
export const definedSourceOf = (command: Sendable): ScriptSource | undefined => {
  const script = definedScriptOf(command)
  if (script === undefined || scriptsByClass.has(script)) return script && scriptsByClass.get(script)
  // A command puts the source into its first argument when it is first written to a socket, and the hash after that.
  const [form, socket] = [{ name: command.name, args: [] as string[] }, {}]
  const written = (): string => {
    script.prototype.toWritable.call(form, socket)
    return form.args[0] as string
  }
  scriptsByClass.set(script, { lua: written(), sha: written() })
  return scriptsByClass.get(script)
}

/** The same, but only if `defineCommand` has declared the script `readOnly`. */
export const readOnlyScriptOf = (command: Sendable): ScriptSource | undefined =>
  inside(command).isReadOnly ? definedSourceOf(command) : undefined
