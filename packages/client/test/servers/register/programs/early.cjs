// Starts while its sentinels are down, in the ways that applications do. It knows nothing of Switchmaster.
const Redis = require(process.argv[2])
const options = { ...JSON.parse(process.env.OPTIONS), sentinelRetryStrategy: () => 20 }

const watched = (more) => {
  const redis = new Redis({ ...options, ...more })
  const events = new Set()
  for (const event of ['error', 'close', 'reconnecting', 'ready', 'end']) redis.on(event, () => events.add(event))
  return Object.assign(redis, { events })
}

const main = async () => {
  const subscriber = watched({ maxRetriesPerRequest: 1 })
  const lazy = watched({ lazyConnect: true, retryStrategy: () => null })
  const impatient = watched({ sentinelRetryStrategy: (times) => (times < 3 ? 1 : null) })
  const closed = watched()
  const waiting = [subscriber.subscribe('news'), lazy.connect().then(() => lazy.ping())]
  const gaveUp = await impatient.ping().catch(() => impatient.status)
  closed.disconnect()
  // More rounds than `maxRetriesPerRequest` allows attempts.
  for (let round = 0; round < 3; round++) await new Promise((resolve) => subscriber.once('error', resolve))
  const statuses = [subscriber.status, lazy.status]
  console.log('waiting')
  const replies = await Promise.all(waiting)
  console.log(JSON.stringify({ gaveUp, statuses, replies, events: [[...subscriber.events], [...lazy.events]] }))
  subscriber.disconnect()
  lazy.disconnect()
}

void main()
