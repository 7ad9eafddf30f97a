import { Server } from 'socket.io'
import { messages } from '../shared/messages.mjs'

const adapters = {
  '@socket.io/redis-adapter': ({ createAdapter }, connect, key) => createAdapter(connect(), connect(), { key }),
  '@socket.io/redis-adapter sharded': ({ createShardedAdapter }, connect, channelPrefix) =>
    createShardedAdapter(connect(), connect(), { channelPrefix }),
  '@socket.io/redis-streams-adapter': ({ createAdapter }, connect, streamName) =>
    createAdapter(connect(), { streamName }),
}

/** Calls `listener` with each broadcast that a server is about to deliver to its own sockets. */
const onBroadcast = ({ encoder }, listener) => {
  const { encode } = encoder
  encoder.encode = (packet) => {
    listener(...packet.data)
    return encode.call(encoder, packet)
  }
}

const serverFor = ({ name, library, connect, prefix }) =>
  new Server({ adapter: adapters[name](library, connect, prefix) })

export const receive = (setting, arrived) => onBroadcast(serverFor(setting), (_, id) => arrived(id))

/** Two servers of which one broadcasts. The streams adapter uses its stream only for broadcasts. */
export const start = async (setting) => {
  const { name, connect, prefix, startReceiver } = setting
  const sender = serverFor(setting)
  const { arrived, ...rest } = messages((id) => void sender.emit('message', id))
  startReceiver(arrived)
  if (!name.includes('streams')) return rest
  const redis = connect()
  const found = async () => {
    if ((await redis.xlen(prefix)) < 10) throw new Error('The messages have not passed through the stream.')
    return rest.found()
  }
  return { ...rest, found }
}
