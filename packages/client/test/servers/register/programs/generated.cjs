// Makes clients with generated options, runs a generated program on each, and prints what it sees.
// It knows nothing of Switchmaster. The same seed gives the same options and the same program.
const [name, given, firstSeed, count] = process.argv.slice(2)
const { sentinels, name: masterName } = JSON.parse(given)
const [{ host, port }] = sentinels
const Redis = require(name)

const randomOf = (seed) => {
  let state = seed
  const next = () => {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0
    return state / 2 ** 32
  }
  next()
  return { chance: (share) => next() < share, pick: (choices) => choices[Math.floor(next() * choices.length)] }
}

/** Values as they come from environment variables, configuration files and other libraries' options. */
const VALUES = {
  role: ['', 'master', null, 'Master'],
  port: ['tcp://10.0.0.1:6379', ' 6379', Number.NaN, 0, 70_000, ''],
  host: ['', 'redis://elsewhere', null],
  db: ['2', ' 3', '4 ', 0, 5, null, '6 # cache'],
  password: ['', null, false],
  sentinelPassword: ['', null],
  family: [0, 4, null],
  keyPrefix: ['a:', '', null],
  connectTimeout: [0, 20_000, null],
  maxRetriesPerRequest: [null, 0, 3, '3'],
  enableAutoPipelining: [true, false, 1],
  stringNumbers: [true, false],
  lazyConnect: [true, false],
  tls: [null, false],
  failover: [true, false, 'auto', { retries: 3 }],
  credentials: [{ user: 'me' }, 'vault', true],
  cache: ['memory', { ttl: 5 }],
  service: ['My Service', 7],
  timing: [true, { total: 1 }],
  resend: [true, 3],
  durable: ['yes', { queue: true }],
  marker: ['x'],
  reads: [5],
  readFrom: ['anywhere'],
  joinWrites: [1],
  masterName: ['other'],
  sentinel: [true],
  pool: [{ size: 4 }],
}

/** The application may keep its own settings among the options, and read them back. */
const READ_BACK = ['failover', 'credentials', 'cache', 'service', 'durable', 'marker', 'masterName', 'sentinel', 'pool']

const SEEDS = [
  [{ host, port }],
  [{ host, port: ` ${port}` }],
  [{ host, port: `${port}\n`, label: 'first' }],
  [{ host, port: `${port}`, family: 4 }],
  [
    { host, port },
    { host, port: 'tcp://10.0.0.1:26379' },
  ],
  [{ port }],
]

const ARGUMENTS = [
  (options) => [options],
  (options) => [6379, options],
  (options) => [Number.NaN, 'localhost', options],
  (options) => ['redis://localhost:6379/7', options],
  (options) => ['redis://localhost:6379?foo=bar', options],
  (options) => ['tcp://10.0.0.1:6379', options],
]

const STEPS = [
  (redis, key) => redis.incr(key),
  (redis, key) => redis.get(key),
  (redis, key) => redis.lpush(key, 'a'),
  (redis, key) => redis.hset(`${key}:hash`, { a: 1 }).then(() => redis.hgetall(`${key}:hash`)),
  (redis, key) => redis.zadd(`${key}:set`, 1.5, 'a').then(() => redis.zrange(`${key}:set`, 0, -1, 'WITHSCORES')),
  (redis, key) => redis.multi().incr(key).get(key).exec(),
  (redis, key) => redis.pipeline().set(key, 'text').incr(key).exec(),
  (redis, key) => redis.eval('return redis.call("exists", KEYS[1])', 1, key),
  (redis, key) => new Promise((resolve) => redis.strlen(key, (...results) => resolve(results))),
  (redis) => redis.client('INFO').then((info) => /db=\d+/.exec(info)[0]),
  (redis) => redis.call('no-such-command'),
  (redis, key) => {
    const twin = redis.duplicate()
    return twin.exists(key).finally(() => twin.disconnect())
  },
]

const plain = (_, value) => (value instanceof Error ? value.message.replace(/\d{4,}/g, 'N') : value)

const run = async (seed) => {
  const random = randomOf(seed)
  // With another role than 'master', ioredis becomes ready only without its ready check.
  const options = { sentinels: random.pick(SEEDS), name: masterName, enableReadyCheck: false }
  for (const [option, values] of Object.entries(VALUES)) if (random.chance(0.2)) options[option] = random.pick(values)
  // ioredis looks at this only with auto-pipelining.
  if (!options.enableAutoPipelining) options.autoPipeliningIgnoredCommands = random.pick([null, false, ['get']])
  const redis = new Redis(...random.pick(ARGUMENTS)(options))
  redis.on('error', () => {})
  const seen = [READ_BACK.map((option) => option in options && redis.options[option])]
  for (let step = 0; step < 6; step++)
    seen.push(
      await random
        .pick(STEPS)(redis, `${process.pid}:${seed}`)
        .catch((error) => error),
    )
  redis.disconnect()
  return { seed, options: Object.keys(options), seen, isReplaced: 'topology' in redis }
}

const main = async () => {
  const runs = []
  for (let index = 0; index < Number(count); index++) runs.push(await run(Number(firstSeed) + index))
  console.log(JSON.stringify({ runs }, plain))
}

void main()
