import { Buffer } from 'node:buffer'
import { Redis as IORedis, type RedisOptions } from 'ioredis'
import { executeWithAutoPipelining, shouldUseAutoPipelining } from 'ioredis/built/autoPipelining.js'
import Commander from 'ioredis/built/utils/Commander.js'
import asCallback from 'standard-as-callback'
import {
  type Callback,
  Command,
  type CommandScript,
  type CommandSender,
  keepBytes,
  mentionsNoScript,
  transformers,
} from './command.js'
import { copyArguments, spreadable } from './method-arguments.js'
import { areClassesPatched, isOriginal } from './patches.js'

/** A client, a view of one, or a pipeline. */
interface Receiver extends CommandSender {
  readonly options: RedisOptions
  /** A pipeline has the client that it is sent through. */
  readonly redis?: CommandSender
  readonly isPipeline?: boolean
}

type Method = (this: Receiver, ...args: unknown[]) => unknown

type Methods = Record<string, Method>

/** What `defineCommand` has recorded about a script. */
interface Script {
  readonly lua: string
  readonly sha: string
  readonly numberOfKeys: number | null
  readonly keyPrefix: string | Buffer
  readonly readOnly: boolean
}

const takeCallback = (args: unknown[]): Callback | undefined =>
  args.length > 0 && typeof args[args.length - 1] === 'function' ? (args.pop() as Callback) : undefined

/** `Array.prototype.flat()` is slow even if there is nothing to flatten. */
const flattened = (args: unknown[]): unknown[] => {
  for (let index = 0; index < args.length; index++) if (Array.isArray(args[index])) return args.flat()
  return args
}

const addPrefix = (command: Command, prefix: string | Buffer): void => {
  command.bufferMode ||= prefix instanceof Buffer
  command._iterateKeys((key) =>
    prefix instanceof Buffer || key instanceof Buffer
      ? Buffer.concat([Buffer.from(prefix), key instanceof Buffer ? key : Buffer.from(String(key))])
      : `${prefix}${key}`,
  )
}

/** The stack of the caller of `method`, for `showFriendlyErrorStack`. */
const stackOf = (method: Method): object => {
  const holder = {}
  Error.captureStackTrace(holder, method)
  return holder
}

const createCommand = (
  name: string,
  given: unknown[],
  encoding: string | null,
  callback: Callback | undefined,
  prefix: string | Buffer | undefined,
): Command => {
  const args = flattened(given)
  const transform = transformers().argument[name]
  const command = new Command(name, transform ? transform(args) : args, encoding, callback)
  if (prefix) addPrefix(command, prefix)
  return command
}

/** Makes the method `methodName`. Without a `commandName`, it takes that as its first argument, as `call()` does. */
export const commandMethod = (methodName: string, commandName: string | undefined, base: Methods): Method => {
  const encoding = methodName.endsWith('Buffer') ? null : 'utf8'
  const original = base[methodName]
  return function method(...args) {
    // The application may patch ioredis' own method at any time, which this one would hide.
    const current = base[methodName]
    if (current !== original || areClassesPatched()) return Reflect.apply(current as Method, this, spreadable(args))
    const { options } = this
    const name = commandName ?? (args.shift() as string)
    const callback = takeCallback(args)
    if (shouldUseAutoPipelining(this, methodName, name))
      return executeWithAutoPipelining(this, methodName, name, args as string[], callback)
    const command = createCommand(name, args, encoding, callback, options.keyPrefix)
    if (options.showFriendlyErrorStack) command.errorStack = stackOf(method)
    return this.sendCommand(command)
  }
}

/** Makes the method `methodName` for the script that `defineCommand` has defined as `name`. */
const scriptMethod = (
  methodName: string,
  name: string,
  script: Script,
  defined: CommandScript,
  original: Method,
): Method => {
  const encoding = methodName === name ? 'utf8' : null
  const head: readonly unknown[] =
    typeof script.numberOfKeys === 'number' ? [script.sha, String(script.numberOfKeys)] : [script.sha]
  const asScript = (command: Command, errorStack: object | undefined): Command => {
    command.script = defined
    command.isReadOnly = script.readOnly
    command.errorStack = errorStack
    return command
  }
  return function method(...args) {
    // After NOSCRIPT, ioredis builds a second command from the same arguments.
    if (areClassesPatched() || Object.hasOwn(script, 'execute'))
      return Reflect.apply(original, this, spreadable(copyArguments(args)))
    const callback = takeCallback(args)
    if (shouldUseAutoPipelining(this, methodName, name))
      return executeWithAutoPipelining(this, methodName, name, args as string[], callback)
    const errorStack = this.options.showFriendlyErrorStack ? stackOf(method) : undefined
    const command = asScript(
      createCommand('evalsha', head.concat(args), encoding, undefined, script.keyPrefix),
      errorStack,
    )
    if (!this.isPipeline) keepBytes(command)
    // A retry passes `sendCommand()` again, so it starts from the arguments that an override has not changed yet.
    const textArgs = command.bufferMode ? undefined : command.args.slice()
    // The command is written as EVAL the next time. This handler runs in the caller's async context, which tracers need.
    command.promise = command.promise.catch((error) => {
      if (!mentionsNoScript(error)) throw error
      const retry = new Command('evalsha', textArgs ?? (command.kept ?? command).args.slice(), encoding)
      return (this.isPipeline ? (this.redis as CommandSender) : this).sendCommand(asScript(retry, errorStack))
    })
    if (callback) void asCallback(command.promise, callback)
    return this.sendCommand(command)
  }
}

/** Replaces the two methods that ioredis' `defineCommand()` has just made, unless a patch of it has wrapped them. */
export const useScriptMethods = (client: Pick<IORedis, 'scriptsSet'>, name: string): void => {
  const methods = client as unknown as Methods
  const script: Script | undefined = Reflect.get(client.scriptsSet, name)
  if (script === undefined) return
  const defined = { lua: script.lua, sha: script.sha, loadedOn: new WeakSet<object>() }
  for (const methodName of [name, `${name}Buffer`]) {
    const original = methods[methodName] as Method
    if (isOriginal(original, 'commandMethod'))
      methods[methodName] = scriptMethod(methodName, name, script, defined, original)
  }
}

/**
 * Returns a prototype to put in front of `base`, one of ioredis. For each command method that `base` has inherited, it has
 * one that builds our `Command`. A method that ioredis or the application has defined differently is left alone.
 *
 * Adding a thousand methods to the prototype of a class instead would take V8 quadratic time.
 */
export const withCommandMethods = (base: object): object => {
  const [methods, inherited]: [Methods, Methods] = [Object.create(base), base as Methods]
  const add = (methodName: string, commandName: string | undefined): void => {
    if (!Object.hasOwn(base, methodName) && isOriginal(inherited[methodName], 'commandMethod'))
      methods[methodName] = commandMethod(methodName, commandName, inherited)
  }
  for (const name of Commander.prototype.getBuiltinCommands()) {
    add(name, name)
    add(`${name}Buffer`, name)
  }
  add('call', undefined)
  add('callBuffer', undefined)
  return methods
}

/** The prototype between that of ioredis and those of our clients. */
export const CLIENT_METHODS: object = withCommandMethods(IORedis.prototype)
