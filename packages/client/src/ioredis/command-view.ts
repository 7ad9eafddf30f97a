import type { Redis as IORedis } from 'ioredis'

export type Method = (...args: unknown[]) => unknown

type Client = Pick<IORedis, 'getBuiltinCommands' | 'scriptsSet'>

/** An object with nothing but the commands of a client, its scripts among them. `methodOf` makes each when it is asked for. */
export const commandView = (
  client: Client,
  methodOf: (name: string) => Method,
  more: readonly string[] = [],
): object => {
  const methods = new Map<string, Method>()
  const isThere = (name: string | symbol): name is string => {
    if (typeof name !== 'string') return false
    const plain = name.replace(/Buffer$/, '')
    return (
      plain === 'call' ||
      plain in client.scriptsSet ||
      client.getBuiltinCommands().includes(plain) ||
      more.includes(name)
    )
  }
  return new Proxy(Object.create(null), {
    get(_target, name): Method | undefined {
      const known = methods.get(name as string)
      if (known || !isThere(name)) return known
      const method = methodOf(name)
      methods.set(name, method)
      return method
    },
    has: (_target, name) => isThere(name),
  })
}
