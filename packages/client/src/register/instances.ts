const inherits = (value: unknown, Class: unknown): boolean => Function.prototype[Symbol.hasInstance].call(Class, value)

/** Makes `value instanceof Theirs` hold for the instances of `Ours` too. Subclasses of `Theirs` keep the usual test. */
export const acceptInstances = (Theirs: unknown, Ours: unknown): void => {
  if (typeof Theirs !== 'function' || Theirs === Ours) return
  Object.defineProperty(Theirs, Symbol.hasInstance, {
    configurable: true,
    value(this: { readonly prototype: unknown }, value: unknown): boolean {
      return inherits(value, this) || (this.prototype === Theirs.prototype && inherits(value, Ours))
    },
  })
}
