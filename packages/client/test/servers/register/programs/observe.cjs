// Uses one copy of ioredis as packages do, and prints what it sees. It knows nothing of Switchmaster.
const [name, given] = process.argv.slice(2)
const options = { ...JSON.parse(given), keyPrefix: `${process.pid}:` }
const Redis = require(name)
const { MaxRetriesPerRequestError } = require(`${name}/built/errors`)

const clients = []
const seen = {}
const replaced = {}
const keep = (what, client) => {
  clients.push(client)
  replaced[what] = 'topology' in client || client.topology !== undefined
  seen[`${what} is an instance`] = client instanceof Redis
  return client
}

Redis.prototype.twice = async function (key) {
  return [await this.get(key), await this.get(key)]
}

class Service extends Redis {
  #sent = []
  constructor(config) {
    super(config.redis)
  }
  get(key) {
    return super.get(key).then((value) => `<${value}>`)
  }
  sendCommand(command, stream) {
    if (command.name === 'get') this.#sent.push(command.name)
    return super.sendCommand(command, stream)
  }
  close() {
    return this.#sent
  }
}
class Derived extends Service {}

const constructors = async () => {
  const redis = keep('new', new Redis(options))
  keep('default', new Redis.default(options))
  keep('named', new Redis.Redis(options))
  keep('deep import', new (require(`${name}/built/Redis`).default)(options))
  keep('createClient', Redis.createClient(options))
  keep('three arguments', new Redis(options.port ?? 1, '127.0.0.1', options))
  keep('copied options', new Redis(redis.options))
  keep('spread options', new Redis({ ...redis.options, db: 1 }))
  seen.duplicate = await keep('duplicate', redis.duplicate({ db: 2 }))
    .client('INFO')
    .then((info) => /db=\d+/.exec(info)[0])
  seen.utils = require(`${name}/built/utils`).CONNECTION_CLOSED_ERROR_MSG
  seen.exports = Object.keys(Redis).sort()
  const { keepAlive, family, retryStrategy, maxRetriesPerRequest } = redis.options
  seen.defaults = [keepAlive, family, String(retryStrategy), maxRetriesPerRequest]
  seen.protocol = await redis.call('HELLO').then((reply) => reply[reply.indexOf('proto') + 1])
  return redis
}

const subclasses = async () => {
  const service = keep('subclass', new Derived({ redis: options }))
  await service.set('key', 'value')
  seen.subclass = [await service.get('key'), await service.twice('key'), service.close(), service.constructor.name]
  seen.subclassInstance = [service instanceof Service, service instanceof Derived]
  const twin = keep('duplicate of subclass', service.duplicate())
  seen.twin = [await twin.get('key'), twin instanceof Service, service.constructor.name]
  const plain = new Derived({ redis: { lazyConnect: true } })
  seen.plainSubclass = [plain instanceof Redis, plain.topology === undefined, plain.options.port]
}

const commands = async (redis) => {
  seen.added = await redis.twice('key')
  const error = await redis.incr('key').catch((error) => error)
  seen.error = [error instanceof Redis.ReplyError, error instanceof MaxRetriesPerRequestError, error.message]
  const command = new Redis.Command('get', [`${process.pid}:key`], { replyEncoding: 'utf8' })
  seen.command = [await redis.sendCommand(command), command instanceof Redis.Command]
  class Shouted extends Redis.Command {
    transformReply(reply) {
      return String(reply).toUpperCase()
    }
  }
  seen.commandSubclass = await redis.sendCommand(new Shouted('echo', ['hello']))
  seen.evalCommand = await redis.sendCommand(new Redis.Command('eval', ['return 7', 0]))
  seen.classes = [redis.pipeline() instanceof Redis.Pipeline, redis.scanStream() instanceof Redis.ScanStream]
  redis.defineCommand('first', { numberOfKeys: 1, lua: 'return redis.call("get", KEYS[1])' })
  seen.script = await redis.first('key')
  await redis.zadd('scores', 1.5, 'a')
  await redis.hset('hash', { a: 1 })
  await redis.xadd('stream', '1-1', 'a', 1)
  seen.replies = await redis.multi().zrange('scores', 0, -1, 'WITHSCORES').hgetall('hash').zscore('scores', 'a').exec()
  seen.stream = (await redis.xread('STREAMS', 'stream', 0))[0][1]
}

const transformers = async (redis) => {
  Redis.Command.setReplyTransformer('hgetall', (reply) => `fields: ${reply}`)
  Redis.Command.setArgumentTransformer('set', ([key, value]) => [key, JSON.stringify(value)])
  await redis.set('one', { n: 1 })
  await redis.call('set', 'two', { n: 2 })
  await redis.pipeline([['set', 'three', { n: 3 }]]).exec()
  await redis.multi().set('four', { n: 4 }).exec()
  seen.arguments = await redis.mget('one', 'two', 'three', 'four')
  seen.transformed = [await redis.hgetall('hash'), await redis.multi().hgetall('hash').exec()]
  const Other = require(name === 'ioredis-5' ? 'ioredis-6' : 'ioredis-5')
  const other = new Other(options)
  clients.push(other)
  seen.otherCopy = [await other.hgetall('hash'), other instanceof Other]
}

const overrides = async (redis) => {
  const { prototype } = Redis
  const calls = []
  const wrap = (method) => {
    const original = prototype[method]
    const value = function (...args) {
      if (clients.includes(this) && (method !== 'sendCommand' || args[0].name === 'echo')) calls.push(method)
      return original.apply(this, args)
    }
    Object.defineProperty(prototype, method, { value, configurable: true, writable: true })
  }
  const late = keep('made before the overrides', new Redis({ ...options, lazyConnect: true }))
  const service = keep('subclass before the overrides', new Derived({ redis: options }))
  for (const method of ['connect', 'sendCommand', 'echo', 'pipeline', 'multi', 'scanStream', 'duplicate', 'quit'])
    wrap(method)
  prototype.keys = function () {
    return this.scanStream({ match: 'none' }).toArray()
  }
  prototype.stats = () => "the application's"
  Object.defineProperty(prototype, 'label', {
    get() {
      return this.options.name ?? 'plain'
    },
    set(label) {
      calls.push(label)
    },
  })
  await late.connect()
  for (const client of [redis, late, service]) {
    client.label = 'set'
    const twin = keep('duplicate after the overrides', client.duplicate())
    // ioredis calls `sendCommand()` a second time for a command that has waited for the connection.
    await twin.ping()
    calls.push(client.stats(), client.label, 'label' in client, (await client.keys('*')).flat(), await twin.echo('a'))
    calls.push(await client.pipeline().echo('b').exec(), await client.multi().echo('c').exec())
  }
  const { scanStream, connect } = prototype
  prototype.scanStream = async function* (given) {
    yield* scanStream.call(this, given)
  }
  prototype.connect = (tag) => tag
  for await (const keys of redis.scanStream({ match: 'none' })) calls.push(...keys)
  calls.push(redis.connect('tag'))
  Object.assign(prototype, { scanStream, connect })
  const enumerated = []
  for (const member in redis) if (['get', 'on', 'twice'].includes(member)) enumerated.push(member)
  late.topology = 'mine'
  calls.push(enumerated.sort(), late.topology)
  delete prototype.stats
  prototype.keys = undefined
  seen.overrides = [...calls, typeof redis.keys]
}

const main = async () => {
  const redis = await constructors()
  await subclasses()
  await commands(redis)
  await overrides(redis)
  await transformers(redis)
  seen.quit = await Promise.all(clients.map((client) => client.quit()))
  console.log(JSON.stringify({ seen, replaced }))
}

void main()
