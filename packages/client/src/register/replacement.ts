import type { Redis as IORedis } from 'ioredis'
import { MAKE_DUPLICATE, withoutCopiedConnector } from '../base/own-connector.js'
import { ForeignCommands } from '../ioredis/foreign-commands.js'
import { type Copy, type Members, patchesOf, type RedisClass } from './copy.js'
import type { Notices } from './notices.js'
import { differingDefaults, route } from './routing.js'
import { Subclasses } from './subclasses.js'

interface Parts {
  readonly copy: Copy
  readonly copyOf: (Class: RedisClass) => Copy | undefined
  /** The options from the environment. */
  readonly options: Members
  readonly notices: Notices
}

interface Loaded {
  readonly Class: RedisClass
  /** The class of the ioredis that this package builds on. */
  readonly Base: RedisClass
  readonly subclasses: Subclasses
}

/** The classes that a package may test a value against, by file and export. */
const EXPORTED = [
  ['index.js', 'ReplyError'],
  ['index.js', 'Pipeline'],
  ['index.js', 'ScanStream'],
  ['index.js', 'Command'],
  ['errors/index.js', 'MaxRetriesPerRequestError'],
] as const

/** Makes the clients with sentinels of one copy of ioredis. */
export class Replacement {
  readonly #parts: Parts
  readonly #commands: ForeignCommands
  #loaded: Loaded | undefined

  constructor(parts: Parts) {
    this.#parts = parts
    this.#commands = new ForeignCommands(parts.copy.Original)
  }

  create(given: readonly unknown[], Subclass: RedisClass | undefined): IORedis {
    const { copy, notices } = this.#parts
    this.#loaded ??= this.#load()
    const { Class, Base, subclasses } = this.#loaded
    if (Base.prototype !== copy.Original.prototype) this.#copyPatches(this.#loaded)
    notices.replaced(copy)
    return Reflect.construct(Class, given, Subclass ? subclasses.targetFor(Subclass) : Class)
  }

  /** Turns the arguments of a client of the copy, or of a duplicate, into those of ours. */
  #adapt(given: readonly unknown[], Base: RedisClass): readonly unknown[] {
    const { copy, options, notices } = this.#parts
    const defaults = { ...differingDefaults(copy.Original.defaultOptions, Base.defaultOptions), ...options }
    // ioredis 5 speaks RESP2 whatever its options say, and its reply transformers expect that.
    const { args, ignored } = route(given, defaults, copy.major === 5 ? { protocol: 2 } : {})
    for (const problem of ignored.values()) notices.ignoredOption(problem)
    return args
  }

  /** The client is loaded for the first use, so that instrumentation that starts after `register` sees its ioredis load. */
  #load(): Loaded {
    const { copy, notices } = this.#parts
    const client = require('../index.js') as typeof import('../index.js')
    const Base = require('ioredis') as RedisClass
    const isForeign = Base.prototype !== copy.Original.prototype
    const Class = classFor(copy, client.Redis as unknown as RedisClass, (given) => this.#adapt(given, Base))
    const subclasses = new Subclasses(copy.Original, Class)
    if (isForeign) {
      this.#commands.install(Class, Base.Command)
      acceptInstances(copy.Original, Class)
      const ours = client as unknown as Members
      for (const [file, name] of EXPORTED) acceptInstances(copy.load(file)[name], ours[name])
    }
    notices.start(client.logTo)
    return { Class, Base, subclasses }
  }

  /**
   * A method that was added to another copy's class is added to ours. One that was replaced still calls that copy's
   * code, which cannot run on our client. Instrumentation that has patched both copies loses nothing by that.
   */
  #copyPatches({ Class, Base }: Loaded): void {
    const { copy, copyOf, notices } = this.#parts
    const base = copyOf(Base)
    const patchedInBoth = base ? patchesOf(base) : []
    for (const name of patchesOf(copy)) {
      if (name in Base.prototype) {
        if (name !== 'duplicate' && !patchedInBoth.includes(name)) notices.unusedPatch(copy, name)
      } else {
        const descriptor = Object.getOwnPropertyDescriptor(copy.Original.prototype, name) as PropertyDescriptor
        Object.defineProperty(Class.prototype, name, { ...descriptor, configurable: true })
      }
    }
  }
}

const classFor = (
  copy: Copy,
  Client: new (...args: unknown[]) => IORedis,
  adapt: (given: readonly unknown[]) => readonly unknown[],
): RedisClass => {
  class Redis extends Client {
    constructor(...given: unknown[]) {
      super(...adapt(given))
    }

    override duplicate(override?: Members): never {
      if (override && 'sentinels' in override && !override.sentinels)
        return new copy.Original(withoutCopiedConnector({ ...this.options, ...override })) as never
      return super.duplicate(override) as never
    }
  }
  // As in ioredis, the duplicate of a subclass's client is not made by the subclass.
  Object.defineProperty(Redis.prototype, MAKE_DUPLICATE, { value: (options: Members) => new Redis(options) })
  return Redis as unknown as RedisClass
}

const inherits = (value: unknown, Class: unknown): boolean => Function.prototype[Symbol.hasInstance].call(Class, value)

/** Makes `value instanceof Theirs` hold for the instances of `Ours` too. Subclasses of `Theirs` keep the usual test. */
const acceptInstances = (Theirs: unknown, Ours: unknown): void => {
  if (typeof Theirs !== 'function' || Theirs === Ours) return
  Object.defineProperty(Theirs, Symbol.hasInstance, {
    configurable: true,
    value(this: { readonly prototype: unknown }, value: unknown): boolean {
      return inherits(value, this) || (this.prototype === Theirs.prototype && inherits(value, Ours))
    },
  })
}
