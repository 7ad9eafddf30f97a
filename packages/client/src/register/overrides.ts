import { EventEmitter } from 'node:events'
import { BASE_METHODS } from '../base/own-connector.js'
import type { Copy, Members } from './copy.js'

type Method = (this: unknown, ...args: unknown[]) => unknown

/** An override calls the method that it has replaced. For a replaced client that has to be ours, unless we inherit it. */
const dispatching = (key: symbol, prototype: Members, name: string, method: Method): Method =>
  function (...args) {
    const ours = (this as Record<symbol, Record<string, Method> | undefined> | undefined)?.[key]?.[name]
    return (ours === undefined || ours === prototype[name] ? method : ours).apply(this, args)
  }

const enumerableIn = (object: object): string[] => {
  const names: string[] = []
  for (const name in object) names.push(name)
  return names
}

/** The descriptor of an own or inherited member. A proxy may report it only as configurable. */
const descriptorIn = (object: object | null, name: PropertyKey): PropertyDescriptor | undefined => {
  if (object === null) return undefined
  const descriptor = Object.getOwnPropertyDescriptor(object, name)
  return descriptor ? { ...descriptor, configurable: true } : descriptorIn(Object.getPrototypeOf(object), name)
}

const membersOf = (prototype: object): Map<string, unknown> =>
  new Map(Object.entries(Object.getOwnPropertyDescriptors(prototype)).map(([name, { value }]) => [name, value]))

/** Returns a function that lists what has been patched since in another copy's other classes, which our clients do not use. */
export const watchUnusedPatches = ({ isForeign, load }: Copy): (() => string[]) => {
  const classes = (isForeign ? ['Pipeline', 'Command'] : []).map((name) => {
    const { prototype } = load(`${name}.js`).default as { readonly prototype: object }
    return { name, prototype, original: membersOf(prototype) }
  })
  return () =>
    classes.flatMap(({ name, prototype, original }) =>
      [...membersOf(prototype)]
        .filter(([key, value]) => original.get(key) !== value)
        .map(([key]) => `${name}.prototype.${key}`),
    )
}

/**
 * Applies what the application puts on the class of one copy of ioredis to the clients that replace its instances. It looks
 * at that class for each access, so it does not matter when or how the application has changed it.
 */
export class Overrides {
  readonly #copy: Copy
  /** This copy's replaced clients have this member: the prototype that has their methods without the overrides. */
  readonly #implementation = Symbol('implementation')
  /** The members that the class had before the application could change it, apart from accessors. */
  readonly #original = new Map<PropertyKey, unknown>()
  /** The methods that have been made to dispatch, as they were before. */
  readonly #dispatched: Members = {}
  readonly #accessors = new Set<PropertyKey>()
  /** For each override that has been used, whether our ioredis has the same patch. */
  readonly #twins = new WeakMap<object, boolean>()

  constructor(copy: Copy) {
    this.#copy = copy
    const { prototype } = copy.Original
    for (const [name, value] of membersOf(prototype)) {
      const isOwnMethod =
        typeof value === 'function' && name !== 'constructor' && !Object.hasOwn(EventEmitter.prototype, name)
      if (!isOwnMethod || this.#isBeneath(name)) continue
      this.#dispatched[name] = value
      prototype[name] = dispatching(this.#implementation, prototype, name, value as Method)
    }
    for (let link = prototype; link !== null; link = Object.getPrototypeOf(link)) {
      for (const name of Reflect.ownKeys(link)) {
        if (Object.getOwnPropertyDescriptor(link, name)?.get) this.#accessors.add(name)
        else this.#original.set(name, prototype[name])
      }
    }
  }

  /** A prototype that has the application's overrides and additions, and otherwise the members of `ours`. */
  over(ours: Members): Members {
    const theirs = this.#copy.Original.prototype
    const isAdded = (name: PropertyKey): boolean =>
      name in theirs && !this.#original.has(name) && !this.#accessors.has(name)
    const lookUp = new Proxy(Object.create(ours), {
      get: (_, name, client) => {
        if (name in theirs && !this.#accessors.has(name)) {
          const value = Reflect.get(theirs, name, client)
          if (!(name in ours) || this.#applies(name, value)) return value
        }
        return Reflect.get(ours, name, client)
      },
      set: (_, name, value, client) => {
        const own = { value, configurable: true, enumerable: true, writable: true }
        // An application may keep something of its own under a name that is read-only in our client.
        return (
          Reflect.set(isAdded(name) ? theirs : ours, name, value, client) ||
          (!(name in theirs) && Reflect.defineProperty(client, name, own))
        )
      },
      has: (_, name) => name in ours || name in theirs,
      // `for...in` does not look beyond a proxy.
      ownKeys: () => [...new Set([...enumerableIn(ours), ...enumerableIn(theirs)])],
      getOwnPropertyDescriptor: (_, name): PropertyDescriptor | undefined =>
        descriptorIn(theirs, name) ?? descriptorIn(ours, name),
    })
    const base = this.#copy.isForeign ? undefined : this.#dispatched
    return Object.create(lookUp, { [this.#implementation]: { value: ours }, [BASE_METHODS]: { value: base } })
  }

  /** On its own ioredis, our client calls `sendCommand` at the end of a command's path, which is where tracers belong. */
  #isBeneath(name: PropertyKey): boolean {
    return !this.#copy.isForeign && name === 'sendCommand'
  }

  #applies(name: PropertyKey, value: unknown): boolean {
    if (!this.#original.has(name)) return true
    return value !== this.#original.get(name) && !this.#isBeneath(name) && !this.#hasTwin(name, value)
  }

  /** A tracer patches every copy of ioredis that is loaded, including ours, and would see each command twice. */
  #hasTwin(name: PropertyKey, value: unknown): boolean {
    if (typeof value !== 'function' || !this.#copy.isForeign) return false
    if (!this.#twins.has(value))
      this.#twins.set(value, String(value) === String((require('ioredis') as Copy['Original']).prototype[name]))
    return this.#twins.get(value) === true
  }
}
