// Writes in the ways that need adapting, until a line arrives on stdin. Then it prints what was acknowledged and what is there.
const Redis = require('ioredis-5')

class Service extends Redis {
  sendCommand(command, stream) {
    return super.sendCommand(command, stream)
  }
}
Redis.Command.setArgumentTransformer('lpush', ([key, { id }]) => [key, id])
Redis.Command.setReplyTransformer('lpush', (length) => ({ length }))

const options = JSON.parse(process.env.OPTIONS)
const [redis, service] = [new Redis(options), new Service(options)]
const ways = {
  subclass: (key, id) => service.rpush(key, id),
  command: (key, id) => redis.sendCommand(new Redis.Command('rpush', [key, id])),
  transformed: async (key, id) => (await redis.lpush(key, { id })).length,
  transaction: async (key, id) => (await service.multi().lpush(key, { id }).exec())[0][1].length,
}

let isStopped = false
process.stdin.once('data', () => {
  isStopped = true
  process.stdin.destroy()
})

const write = async ([key, way]) => {
  let acknowledged = 0
  while (!isStopped) if ((await way(key, acknowledged)) > 0) acknowledged++
  return [key, acknowledged - new Set(await redis.lrange(key, 0, -1)).size]
}

const main = async () => {
  await Promise.all([redis.ping(), service.ping()])
  const writing = Promise.all(Object.entries(ways).map(write))
  console.log('writing')
  console.log('lost', JSON.stringify(Object.fromEntries(await writing)))
  await Promise.all([redis.quit(), service.quit()])
}

void main()
