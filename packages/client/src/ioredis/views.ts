import { type Redis as IORedis, Pipeline } from 'ioredis'
import { specOf } from '../commands/spec.js'
import { keepBytes, type Sendable } from './command.js'
import { spreadable } from './method-arguments.js'
import { commandsOf } from './pipeline.js'

export type Method = (...args: unknown[]) => unknown

/** Sends a command of a view. `pipeline` has all the commands that are sent together with it. */
export type ViewSend = (command: Sendable, stream: unknown, pipeline?: readonly Sendable[]) => unknown

type Client = Pick<IORedis, 'getBuiltinCommands' | 'scriptsSet' | 'connect'>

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

/** Stands in for the client in ioredis' methods. It differs only in how it sends. */
const senderOf = (client: Client, send: ViewSend, pipeline?: readonly Sendable[]) =>
  Object.create(client, {
    sendCommand: {
      value: (command: Sendable, stream: unknown) => {
        // A view may hold a command before any adapter issues it.
        keepBytes(command)
        return send(command, stream, pipeline)
      },
    },
    // A pipeline calls it if nothing has connected the client yet.
    connect: { value: () => client.connect() },
  })

/** Makes a pipeline send its commands through `send`. */
export const redirect = <T extends object>(client: Client, send: ViewSend, pipeline: T): T =>
  Object.assign(pipeline, { redis: senderOf(client, send, commandsOf(pipeline)) })

/** These commands concern the connection and not the data, so a view leaves them to the client. */
const isAboutConnection = (name: string): boolean => {
  const { control, subscription } = specOf({ name })
  return (control !== undefined && control !== 'reset') || subscription === 'subscribe' || name === 'select'
}

/** The commands of a client, with its pipelines and transactions, sent through `send`. */
export const commandsThrough = (client: Client, send: ViewSend): object => {
  const sender = senderOf(client, send)
  const methodOf = (name: string): Method => {
    const target = isAboutConnection(name) ? client : sender
    return (...args) => {
      const answer = target[name](...spreadable(args))
      return answer instanceof Pipeline ? redirect(client, send, answer) : answer
    }
  }
  return commandView(client, methodOf, ['pipeline'])
}

/** Gives `client` a script that `defineCommand` has defined on `owner`. Any other name is left alone. */
export const borrowScript = (client: Client, owner: Client, name: string): void => {
  const script = Reflect.get(owner.scriptsSet, name)
  if (script === Reflect.get(client.scriptsSet, name)) return
  Object.assign(client.scriptsSet, { [name]: script })
  for (const method of [name, `${name}Buffer`]) Reflect.set(client, method, Reflect.get(owner, method))
}
