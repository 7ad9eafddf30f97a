import type { Redis as IORedis } from 'ioredis'
import { EXPECTS_RETRIES, hasCopiedConnector, MAKE_DUPLICATE, withoutCopiedConnector } from '../base/own-connector.js'
import { ForeignCommands } from '../ioredis/foreign-commands.js'
import { isApplied, type Variables } from '../options/variables.js'
import { adapt } from './adapt.js'
import { isCalledByCopy } from './callers.js'
import type { Copy, Members, RedisClass } from './copy.js'
import type { Notices } from './notices.js'
import { Overrides, watchUnusedPatches } from './overrides.js'
import { overridesSentinels, usesSentinels, usesStandalone } from './routing.js'
import { Subclasses, targetWith } from './subclasses.js'

interface Loaded {
  /** The client's class, and that of the ioredis that it builds on. */
  readonly Client: RedisClass
  readonly Base: RedisClass
  /** The `new.target` of a client that is not of a subclass. */
  readonly Target: RedisClass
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

/** Makes the clients of one copy of ioredis. */
export class Replacement {
  /**
   * What a package gets in the place of the copy's class. It is that class in every respect, with the same prototype and
   * statics, except that it makes a client of ours where the arguments name sentinels, or with `standalone`.
   */
  readonly Facade: RedisClass
  readonly #copy: Copy
  readonly #variables: Variables
  readonly #notices: Notices
  readonly #commands: ForeignCommands
  readonly #overrides: Overrides
  readonly #unusedPatches: () => string[]
  #loaded: Loaded | undefined

  constructor(copy: Copy, variables: Variables, notices: Notices) {
    const { Original } = copy
    const Facade: RedisClass = new Proxy(Original, {
      construct: (_, args, Target) => this.#construct(args, Target === Facade ? undefined : (Target as RedisClass)),
    })
    // These two construct the class by its name within its own file, where the facade cannot be seen.
    Original.createClient = (...args) => new Facade(...args)
    const duplicate = Original.prototype.duplicate as (override?: Members) => unknown
    Original.prototype.duplicate = function (this: { options: Members }, override?: Members) {
      // The copy's default of false must not turn off the TLS that the override asks for.
      const enableTLSForSentinelMode = this.options.enableTLSForSentinelMode || undefined
      return override?.sentinels || override?.standalone === true
        ? new Facade({ ...this.options, enableTLSForSentinelMode, ...override })
        : duplicate.call(this, override)
    }
    this.Facade = Facade
    this.#copy = copy
    this.#variables = variables
    this.#notices = notices
    this.#commands = new ForeignCommands(Original)
    this.#overrides = new Overrides(copy)
    this.#unusedPatches = watchUnusedPatches(copy)
  }

  #construct(given: readonly unknown[], Subclass: RedisClass | undefined): IORedis {
    const { Original, folder } = this.#copy
    const args = given.map(withoutCopiedConnector)
    const isOurs = usesSentinels(args) || (usesStandalone(args, this.#variables.options) && !isCalledByCopy(folder))
    const replaced = isOurs ? this.#replace(args, Subclass, given.some(hasCopiedConnector)) : undefined
    // This package's own connections have both options too, and all of them are made by subclasses.
    if (!Subclass && overridesSentinels(args)) this.#notices.ownConnector(this.#copy)
    if (!replaced) this.#notices.plainClient()
    return replaced ?? Reflect.construct(Original, args, Subclass ?? Original)
  }

  /** Returns `undefined` if only the copy itself can make sense of the arguments. */
  #replace(given: readonly unknown[], Subclass: RedisClass | undefined, isDuplicate: boolean): IORedis | undefined {
    const [copy, notices] = [this.#copy, this.#notices]
    this.#loaded ??= this.#load()
    const { Client, Base, Target, subclasses } = this.#loaded
    const adapted = adapt(given, {
      defaults: { ...differences(copy.Original.defaultOptions, Base.defaultOptions), ...this.#variables.options },
      major: copy.major,
      parseUrl: (text) => (copy.load('utils/index.js').parseURL as (text: string) => Members)(text),
    })
    if (typeof adapted === 'string') {
      notices.unusable(copy, adapted)
      return undefined
    }
    notices.replaced(copy, usesSentinels(given) ? 'clients with sentinels' : 'standalone clients')
    for (const member of this.#unusedPatches()) notices.unusedPatch(copy, member)
    notices.ignored(adapted.problems)
    const client: IORedis = Reflect.construct(Client, adapted.args, Subclass ? subclasses.targetFor(Subclass) : Target)
    const unapplied = this.#variables.set.filter((variable) => !isApplied(variable, client.options as Members))
    if (!isDuplicate) for (const variable of unapplied) notices.unapplied(variable)
    Object.assign(client.options, adapted.foreign)
    return client
  }

  /** The client is loaded for the first use, so that instrumentation that starts after `register` sees its ioredis load. */
  #load(): Loaded {
    const { Original, isForeign, load } = this.#copy
    const client = require('../index.js') as typeof import('../index.js')
    const Base = require('ioredis') as RedisClass
    const Class = class extends client.Redis {} as unknown as RedisClass
    if (isForeign) {
      this.#commands.install(Class, Base.Command)
      acceptInstances(Original, Class)
      for (const [file, name] of EXPORTED) acceptInstances(load(file)[name], client[name])
    }
    const prototype = Object.defineProperties(this.#overrides.over(Class.prototype), {
      constructor: { value: this.Facade, configurable: true, writable: true },
      // As in ioredis, the duplicate of a subclass's client is not made by the subclass.
      [MAKE_DUPLICATE]: { value: (options: Members) => new this.Facade(options) },
      [EXPECTS_RETRIES]: { value: true },
    })
    this.#notices.start(client.logTo)
    return {
      Client: Class,
      Base,
      Target: targetWith(prototype),
      subclasses: new Subclasses(Original.prototype, prototype),
    }
  }
}

/** The options in which a copy's defaults differ from those of the ioredis that this package builds on. */
const differences = (theirs: Members, ours: Members): Members =>
  Object.fromEntries(Object.entries(theirs).filter(([name, value]) => value !== ours[name]))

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
