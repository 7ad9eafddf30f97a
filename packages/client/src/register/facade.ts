import { withoutCopiedConnector } from '../base/own-connector.js'
import type { Copy, Members, RedisClass } from './copy.js'
import type { Notices } from './notices.js'
import type { Replacement } from './replacement.js'
import { overridesSentinels, usesSentinels } from './routing.js'

/**
 * What a package gets in the place of a copy's class. It is that class in every respect, with the same prototype and
 * statics, except that it makes a client of ours where the arguments name sentinels.
 */
export const facadeOf = (copy: Copy, replacement: Replacement, notices: Notices): RedisClass => {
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
