import type { RedisClass } from './copy.js'

const USES_SENTINELS = Symbol('uses sentinels')

/**
 * Lets the application's subclasses of ioredis have clients of ours. A subclass is declared before anybody knows its
 * arguments, and may be used both with and without sentinels. So a switch is put between the subclass and ioredis: it
 * looks up what the subclass inherits, `super` calls included, in the class that the client at hand belongs to.
 */
export class Subclasses {
  readonly #original: object
  readonly #switch: object
  readonly #targets = new WeakMap<RedisClass, RedisClass>()

  constructor(Original: RedisClass, Ours: RedisClass) {
    this.#original = Original.prototype
    this.#switch = new Proxy(Object.create(Original.prototype), {
      get: (original, name, client) => {
        const isOurs = name !== USES_SENTINELS && client[USES_SENTINELS] === true && name in Ours.prototype
        return Reflect.get(isOurs ? Ours.prototype : original, name, client)
      },
    })
  }

  /** The `new.target` for a client of `Subclass`. Its prototype marks the client before any constructor has run. */
  targetFor(Subclass: RedisClass): RedisClass {
    let Target = this.#targets.get(Subclass)
    if (Target === undefined) {
      this.#insertSwitch(Subclass.prototype)
      Target = function Redis() {} as unknown as RedisClass
      Object.assign(Target, { prototype: Object.create(Subclass.prototype, { [USES_SENTINELS]: { value: true } }) })
      this.#targets.set(Subclass, Target)
    }
    return Target
  }

  #insertSwitch(prototype: object): void {
    for (let link = prototype; link !== null && link !== this.#switch; link = Object.getPrototypeOf(link))
      if (Object.getPrototypeOf(link) === this.#original) Object.setPrototypeOf(link, this.#switch)
  }
}
