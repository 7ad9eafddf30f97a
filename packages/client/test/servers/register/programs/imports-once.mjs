// Imports three copies of ioredis, and uses a client of each.
import Redis6 from 'ioredis'
import Redis5 from 'ioredis-5'
import Valkey from 'iovalkey'

const clients = [Redis6, Redis5, Valkey].map((Redis) => new Redis(JSON.parse(process.env.OPTIONS)))
const replies = await Promise.all(clients.map((client) => client.ping()))
await Promise.all(clients.map((client) => client.quit()))
console.log(JSON.stringify({ replaced: clients.map((client) => 'topology' in client), replies }))
