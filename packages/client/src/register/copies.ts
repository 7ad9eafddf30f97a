import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { withoutCopiedConnector } from '../base/own-connector.js'
import { type Copy, type Members, majorOf, methodsOf, type RedisClass } from './copy.js'
import type { When } from './modules.js'
import type { Notices } from './notices.js'
import { Replacement } from './replacement.js'
import { overridesSentinels, usesSentinels } from './routing.js'

/** `Redis.js` defines the class for the whole package. `index.js` exists in every major version. */
const FILE = /^(.*)[\\/]built[\\/](Redis|index)\.js$/

const PACKAGES: readonly unknown[] = ['ioredis', 'iovalkey']

/** The name is read from the manifest, because an alias installs a package in a folder of any name. */
const manifestIn = (folder: string): { readonly name: string; readonly version: string } | undefined => {
  try {
    const manifest = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'))
    return PACKAGES.includes(manifest.name) ? manifest : undefined
  } catch {
    return undefined
  }
}

/** Finds the copies of ioredis among the modules that are loaded, and puts a facade in front of each one's class. */
export class Copies {
  readonly #options: Members
  readonly #notices: Notices
  readonly #byPrototype = new WeakMap<object, Copy>()

  /** `options` are those from the environment. */
  constructor(options: Members, notices: Notices) {
    this.#options = options
    this.#notices = notices
  }

  inspect(module: NodeJS.Module, when: When): void {
    const [, folder, file] = FILE.exec(module.filename ?? '') ?? []
    const manifest = folder === undefined ? undefined : manifestIn(folder)
    if (folder === undefined || manifest === undefined) return
    const title = `${manifest.name} ${manifest.version}`
    const major = majorOf(manifest.name, manifest.version)
    if (major === undefined) this.#notices.unsupported(title, folder)
    else if (file === 'Redis' || when === 'earlier') {
      const load = (path: string): Members => module.require(join(folder, 'built', path))
      const definition = file === 'Redis' ? module.exports : load('Redis.js')
      const Original: RedisClass = definition.default
      if (!this.#byPrototype.has(Original.prototype))
        definition.default = this.#replace({ title, folder, major, Original, methods: methodsOf(Original), load })
      if (file === 'index') module.exports = definition.default
      if (when === 'earlier') this.#notices.loadedEarlier(title, folder)
    }
  }

  #replace(copy: Copy): RedisClass {
    this.#byPrototype.set(copy.Original.prototype, copy)
    this.#notices.loaded(copy)
    const copyOf = (Class: RedisClass): Copy | undefined => this.#byPrototype.get(Class.prototype)
    const replacement = new Replacement({ copy, copyOf, options: this.#options, notices: this.#notices })
    return facadeOf(copy, replacement, this.#notices)
  }
}

/**
 * What a package gets in the place of a copy's class. It is that class in every respect, with the same prototype and
 * statics, except that it makes a client of ours where the arguments name sentinels.
 */
const facadeOf = (copy: Copy, replacement: Replacement, notices: Notices): RedisClass => {
  const { Original } = copy
  const Facade: RedisClass = new Proxy(Original, {
    construct: (_, given, Target) => {
      const args = given.map(withoutCopiedConnector)
      const Subclass = Target === Facade ? undefined : (Target as RedisClass)
      if (usesSentinels(args)) return replacement.create(args, Subclass)
      // This package's own connections have both options too, and all of them are made by subclasses.
      if (!Subclass && overridesSentinels(args)) notices.ownConnector(copy)
      return Reflect.construct(Original, args, Subclass ?? Original)
    },
  })
  // These two construct the class by its name within its own file, where the facade cannot be seen.
  Original.createClient = (...args) => new Facade(...args)
  const duplicate = Original.prototype.duplicate as (override?: Members) => unknown
  Original.prototype.duplicate = function (this: { options: Members }, override?: Members) {
    return override?.sentinels ? new Facade({ ...this.options, ...override }) : duplicate.call(this, override)
  }
  return Facade
}
