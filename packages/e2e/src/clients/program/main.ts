import { createRequire } from 'node:module'
import { messageOf } from '../../base/errors.js'
import { adapterNamed } from '../known.js'
import { serve } from './serve.js'

const require = createRequire(import.meta.url)

/** The package that a client of the harness is made of. */
const packageOf = (client: string): string =>
  client === 'pinned' || client.startsWith('ioredis')
    ? 'ioredis'
    : client.startsWith('iovalkey')
      ? 'iovalkey'
      : client === 'node-redis'
        ? 'redis'
        : '@switchmaster/client'

/** Its version. */
const versionOf = (client: string): string => require(`${packageOf(client)}/package.json`).version

// A client of the harness as a program: `node main.js NAME`, with the cluster in its environment.

// What a client prints is none of the answers.
console.log = console.error

const env = Object.fromEntries(
  Object.entries(process.env).flatMap(([name, value]) =>
    name.startsWith('REDIS_') && value !== undefined ? [[name, value]] : [],
  ),
)

try {
  const adapter = adapterNamed(process.argv[2] ?? '')
  await serve(adapter, versionOf(adapter.name), env, { input: process.stdin, output: process.stdout })
  process.exit(0)
} catch (error) {
  console.error(messageOf(error))
  process.exit(1)
}
