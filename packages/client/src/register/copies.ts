import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Variables } from '../options/variables.js'
import { type Copy, type Members, majorOf, type RedisClass } from './copy.js'
import type { When } from './modules.js'
import type { Notices } from './notices.js'
import { Replacement } from './replacement.js'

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

/** Passes the value that a module assigns to `exports.default` through `replace`. */
const interceptDefault = (exports: object, replace: (Original: RedisClass) => RedisClass): void => {
  const set = (Original: RedisClass | undefined): void => {
    if (Original) Object.defineProperty(exports, 'default', { value: replace(Original), writable: true })
  }
  Object.defineProperty(exports, 'default', { set, configurable: true, enumerable: true })
}

/** Finds the copies of ioredis among the modules that are loaded, and puts a facade in front of each one's class. */
export class Copies {
  readonly #variables: Variables
  readonly #notices: Notices
  readonly #facades = new WeakMap<object, RedisClass>()

  constructor(variables: Variables, notices: Notices) {
    this.#variables = variables
    this.#notices = notices
  }

  inspect(module: NodeJS.Module, when: When): void {
    const [, folder, file] = FILE.exec(module.filename ?? '') ?? []
    const manifest = folder === undefined ? undefined : manifestIn(folder)
    if (folder === undefined || manifest === undefined) return
    const title = `${manifest.name} ${manifest.version}`
    const major = majorOf(manifest.name, manifest.version)
    if (major === undefined) {
      this.#notices.unsupported(title, folder)
      return
    }
    const load = (path: string): Members => module.require(join(folder, 'built', path))
    const isForeign = require.resolve('ioredis') !== join(folder, 'built', 'index.js')
    const replace = (Original: RedisClass): RedisClass =>
      this.#facadeOf({ title, folder, major, isForeign, Original, load })
    if (when === 'before-run') {
      if (file === 'Redis') interceptDefault(module.exports, replace)
    } else if (file === 'Redis' || when === 'earlier') {
      const definition = file === 'Redis' ? module.exports : load('Redis.js')
      definition.default = replace(definition.default)
      if (file === 'index') module.exports = definition.default
      if (when === 'earlier') this.#notices.loadedEarlier(title, folder)
    }
  }

  #facadeOf(copy: Copy): RedisClass {
    const known = this.#facades.get(copy.Original.prototype)
    if (known) return known
    const { Facade } = new Replacement(copy, this.#variables, this.#notices)
    this.#facades.set(copy.Original.prototype, Facade)
    this.#notices.loaded(copy)
    return Facade
  }
}
