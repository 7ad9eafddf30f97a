// Loses the connection while an INCR is in flight, and prints what became of it.
const Redis = require('ioredis-5')

const main = async () => {
  const redis = new Redis(JSON.parse(process.env.OPTIONS))
  redis.on('error', () => {})
  await redis.incr(`warm:${process.pid}`)
  const key = `cut:${process.pid}`
  const { stream } = redis
  stream.push = () => Boolean(stream.destroy())
  const outcome = await redis.incr(key).catch((error) => error.code)
  const { resend, durable, marker, failover } = redis.options
  console.log(JSON.stringify({ outcome, count: Number(await redis.get(key)), resend, durable, marker, failover }))
  await redis.quit()
}

void main()
