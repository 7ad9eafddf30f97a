// V8 allocates some literals in the old generation. A dead object there keeps a command and its reply alive until the next
// full collection, which doubles the cost of a pipeline. These two are for the path of a command.

/**
 * An array or object literal is allocated there for good once a burst has kept its objects alive through a collection. That
 * does not apply to rest parameters, nor to the instances of a class.
 */
export const arrayOf = <Items extends unknown[]>(...items: Items): Items => items

/** So is a function literal that is assigned to a property, until its caller is fully optimized. An argument is not. */
export const shortLived = <Method extends (...args: never[]) => unknown>(method: Method): Method => method
