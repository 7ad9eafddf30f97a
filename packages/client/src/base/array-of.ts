/**
 * An array for the path of a command. V8 allocates a literal in the old generation for good once a burst has kept its
 * objects alive through a collection. Each dead one then keeps a command and its reply alive too, which doubles the cost
 * of a pipeline. That does not apply to rest parameters, nor to the instances of a class.
 */
export const arrayOf = <Items extends unknown[]>(...items: Items): Items => items
