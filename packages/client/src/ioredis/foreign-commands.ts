import type { Redis } from 'ioredis'

export type Members = Record<PropertyKey, unknown>

/** The class `Redis` of some version of ioredis. */
export interface RedisClass {
  new (...args: unknown[]): Redis
  readonly prototype: Members
  readonly defaultOptions: Members
  readonly Command: CommandClass
  createClient(...args: unknown[]): Redis
}

/** The class `Command` of some version of ioredis. */
interface CommandClass {
  readonly prototype: Members
  readonly _transformer: { readonly reply: Members }
  setArgumentTransformer(name: string, transformer: unknown): void
}

interface Command extends Members {
  readonly name: string
  resolve(reply: unknown): unknown
  reject(error: unknown): unknown
}

type Method = (this: Members, ...args: unknown[]) => unknown

/**
 * Makes the class `Command` of another copy of ioredis work with our clients: its instances can be sent, and its
 * transformers apply. They apply to that copy's clients alone, as they did before, so that one package's transformer
 * for HGETALL does not change the replies of another package.
 */
export class ForeignCommands {
  readonly #Original: RedisClass
  /** The commands for which the application has called `setArgumentTransformer()`. */
  readonly #transformed = new Set<string>()
  readonly #bridges = new WeakMap<object, object>()
  #Class: RedisClass | undefined

  constructor(Original: RedisClass) {
    this.#Original = Original
    const { Command } = Original
    const { setArgumentTransformer } = Command
    Command.setArgumentTransformer = (name, transformer) => {
      setArgumentTransformer.call(Command, name, transformer)
      this.#transformed.add(name).add('call')
      this.#borrowMethods()
    }
  }

  /** Adds to `Class`, whose own commands are instances of `Ours`. */
  install(Class: RedisClass, Ours: CommandClass): void {
    this.#Class = Class
    this.#borrowMethods()
    const inherited: Record<string, Method> = Object.getPrototypeOf(Class.prototype)
    const prepare = (command: Command): Command => this.#prepare(command, Ours)
    Class.prototype.sendCommand = function (this: Members, command: Command, stream: unknown) {
      return inherited.sendCommand?.call(this, prepare(command), stream)
    }
    const transformed = this.#transformed
    for (const name of ['pipeline', 'multi']) {
      Class.prototype[name] = function (this: Members, ...args: unknown[]) {
        // A pipeline takes the methods with these names from its client.
        for (const command of transformed) if (command in this) (this.addedBuiltinSet as Set<string>).add(command)
        return inherited[name]?.apply(this, args)
      }
    }
  }

  /** Arguments are transformed when a command is constructed, so the other copy's methods have to construct it. */
  #borrowMethods(): void {
    const theirs = this.#Original.prototype
    for (const command of this.#transformed) {
      for (const name of [command, `${command}Buffer`])
        if (this.#Class && name in theirs) this.#Class.prototype[name] = theirs[name]
    }
  }

  #prepare(command: Command, Ours: CommandClass): Command {
    if (command.isSettled === undefined) trackSettling(command)
    const Theirs = this.#Original.Command
    const isTransformed = command.name in Theirs._transformer.reply || command.name in Ours._transformer.reply
    const prototype: Members = Object.getPrototypeOf(command)
    if (!isTransformed && prototype === Ours.prototype) return command
    if (!isTransformed && Object.prototype.isPrototypeOf.call(Ours.prototype, prototype)) return command
    return Object.setPrototypeOf(command, this.#bridgeFor(prototype, Ours))
  }

  /** A prototype with all that our ioredis expects of a command, and with the other copy's `transformReply()`. */
  #bridgeFor(prototype: Members, Ours: CommandClass): object {
    const known = this.#bridges.get(prototype)
    if (known) return known
    const Theirs = this.#Original.Command
    const isTheirSubclass = Object.prototype.isPrototypeOf.call(Theirs.prototype, prototype)
    const bridge: Members = Object.create(prototype === Theirs.prototype ? Ours.prototype : prototype)
    if (!isTheirSubclass) bridge.transformReply = Theirs.prototype.transformReply
    for (const name of Object.getOwnPropertyNames(Ours.prototype))
      if (!(name in bridge)) bridge[name] = Ours.prototype[name]
    this.#bridges.set(prototype, bridge).set(bridge, bridge)
    return bridge
  }
}

/** The client relies on `isSettled`, which the commands of ioredis 5 lack. */
const trackSettling = (command: Command): void => {
  command.isSettled = false
  for (const name of ['resolve', 'reject'] as const) {
    const settle = command[name]
    command[name] = (value) => {
      const result = settle.call(command, value)
      command.isSettled = true
      return result
    }
  }
}
