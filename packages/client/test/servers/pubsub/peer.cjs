// A publisher or a subscriber of numbered messages, in a process of its own.
const { library, role, name, options, busyMs } = JSON.parse(process.argv[2])
const { Redis } = require(library)

const redis = new Redis(options).on('error', () => {})
process.on('disconnect', () => process.exit())
if (busyMs) setInterval(() => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, busyMs), 1)

const publish = () => {
  const replies = []
  const timer = setInterval(() => {
    const [command, channel] = [
      ['publish', 'news'],
      ['publish', 'weather.today'],
      ['spublish', 'shard'],
    ][replies.length % 3]
    replies.push(redis[command](channel, `${name} ${replies.length}`))
  }, 10)
  process.on('message', async () => {
    clearInterval(timer)
    process.send((await Promise.all(replies)).length)
  })
}

const subscribe = async () => {
  const report = { counts: {}, faults: [] }
  const receive = (...args) => {
    const [publisher, number] = args.at(-1).split(' ')
    const expected = report.counts[publisher] ?? 0
    if (Number(number) !== expected) report.faults.push(`${publisher}: ${number} in place of ${expected}`)
    report.counts[publisher] = Number(number) + 1
  }
  redis.on('message', receive).on('pmessage', receive).on('smessage', receive)
  redis.on('message-gap', ({ reason }) => report.faults.push(`gap: ${reason}`))
  await Promise.all([redis.subscribe('news'), redis.psubscribe('weather.*'), redis.ssubscribe('shard')])
  process.on('message', () => redis.ping().then(() => process.send(report)))
}

redis.once('ready', async () => {
  await (role === 'publisher' ? publish() : subscribe())
  process.send('ready')
})
