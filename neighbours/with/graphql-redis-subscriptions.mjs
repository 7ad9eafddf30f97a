import { messages } from '../shared/messages.mjs'

/** A subscription and what is published to it. */
export const start = async ({ library: { RedisPubSub }, connect, options, prefix }) => {
  const pubsub = new RedisPubSub(options ? { connection: options } : { publisher: connect(), subscriber: connect() })
  const { arrived, ...rest } = messages((id) => pubsub.publish(prefix, id))
  await pubsub.subscribe(prefix, arrived)
  return rest
}
