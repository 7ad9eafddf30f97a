// Prints whether the clients of an ES module, of its worker threads and of its child process have been replaced.
import { execFileSync } from 'node:child_process'
import { once } from 'node:events'
import { isMainThread, parentPort, Worker } from 'node:worker_threads'
import Default5, { Redis as Named5, ReplyError } from 'ioredis-5'
import { CONNECTION_CLOSED_ERROR_MSG } from 'ioredis-5/built/utils/index.js'

const options = JSON.parse(process.env.OPTIONS)
const { default: Default6, Redis: Named6, Cluster } = await import('ioredis')

const clients = [Default5, Named5, Default6, Named6].map((Redis) => new Redis(options))
await Promise.all(clients.map((client) => client.ping()))
const replaced = clients.map((client) => client.topology?.master !== undefined)

if (!isMainThread) parentPort.postMessage(replaced)
else if (process.argv[2] === 'child') console.log(JSON.stringify(replaced))
else {
  const { Redis } = await import('@switchmaster/client')
  const own = new Redis(options)
  clients.push(own)
  const [worker] = await once(new Worker(new URL(import.meta.url)), 'message')
  const child = JSON.parse(execFileSync(process.execPath, [import.meta.filename, 'child'], { stdio: 'pipe' }))
  const shared = clients.every((client) => client instanceof Redis && client.topology === own.topology)
  const others = [typeof ReplyError, typeof Cluster, CONNECTION_CLOSED_ERROR_MSG]
  console.log(JSON.stringify({ replaced, worker, child, shared, others }))
}
for (const client of clients) client.disconnect()
