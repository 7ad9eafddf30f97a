/** A registered symbol, because `register` is bundled apart from the client and may even belong to another install. */
const MADE_FOR = Symbol.for('switchmaster.connector')

/** A method with this key makes the duplicates of a subclass's clients from their options. `register` has one. */
export const MAKE_DUPLICATE: unique symbol = Symbol.for('switchmaster.duplicate')

/** A member with this key has the methods of ioredis, if `register` has put the application's overrides above the client's. */
export const BASE_METHODS: unique symbol = Symbol.for('switchmaster.base')

/** A client has this key if `register` has made it, for an application that expects ioredis' retries. */
export const EXPECTS_RETRIES: unique symbol = Symbol.for('switchmaster.retries')

/** Marks the `Connector` of the options that a client is about to hand to the constructor of ioredis. */
export const markConnector = <Options extends { readonly Connector: object }>(options: Options): Options => {
  Object.defineProperty(options.Connector, MADE_FOR, { value: options })
  return options
}

/** Whether these options were copied from a client of ours, and so carry a connector that is that client's alone. */
export const hasCopiedConnector = (options: unknown): options is { readonly Connector: unknown } => {
  if (typeof options !== 'object' || options === null || !('Connector' in options)) return false
  const { Connector } = options
  if (typeof Connector !== 'function' || !(MADE_FOR in Connector)) return false
  return Connector[MADE_FOR] !== options
}

/** Removes a copied connector from one of a constructor's arguments. */
export const withoutCopiedConnector = (arg: unknown): unknown => {
  if (!hasCopiedConnector(arg)) return arg
  const { Connector: _, ...rest } = arg
  return rest
}

const RESOLVED = Symbol.for('switchmaster.resolved')

/** A standalone client has no `Connector` by which `register` could recognize its call of ioredis. Copies lack the mark. */
export const markResolved = <Options extends object>(options: Options): Options =>
  Object.defineProperty(options, RESOLVED, { value: true })

export const isResolved = (arg: unknown): boolean => RESOLVED in Object(arg)
