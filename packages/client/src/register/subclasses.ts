import type { RedisClass } from './copy.js'

const USES_SENTINELS = Symbol('uses sentinels')

/** A `new.target` that gives its instances this prototype. */
export const targetWith = (prototype: object): RedisClass =>
  Object.assign(function Redis() {}, { prototype }) as unknown as RedisClass

/**
 * Lets the application's subclasses of ioredis have clients of ours. A subclass is declared before anybody knows its
 * arguments, and may be used both with and without sentinels. So a switch is put between the subclass and ioredis: it
 * looks up what the subclass inherits, `super` calls included, in the class that the client at hand belongs to.
 */
export class Subclasses {
  readonly #original: object
  readonly #switch: object
  readonly #targets = new WeakMap<RedisClass, RedisClass>()

  /** The prototypes are those of the copy's own clients and of the replaced ones. */
  constructor(original: object, ours: object) {
    this.#original = original
    this.#switch = new Proxy(Object.create(original), {
      get: (_, name, client) => {
        const isOurs = name !== USES_SENTINELS && client[USES_SENTINELS] === true
        return Reflect.get(isOurs ? ours : original, name, client)
      },
    })
  }

  /** The `new.target` for a client of `Subclass`. Its prototype marks the client before any constructor has run. */
  targetFor(Subclass: RedisClass): RedisClass {
    let Target = this.#targets.get(Subclass)
    if (Target === undefined) {
      this.#insertSwitch(Subclass.prototype)
      Target = targetWith(Object.create(Subclass.prototype, { [USES_SENTINELS]: { value: true } }))
      this.#targets.set(Subclass, Target)
    }
    return Target
  }

  #insertSwitch(prototype: object): void {
    for (let link = prototype; link !== null && link !== this.#switch; link = Object.getPrototypeOf(link))
      if (Object.getPrototypeOf(link) === this.#original) Object.setPrototypeOf(link, this.#switch)
  }
}
