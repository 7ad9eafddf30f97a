import { randomInt } from 'node:crypto'
import { createServer } from 'node:net'

/** Each of vitest's workers has a range of its own, because the port of a pod that is not running looks free to the others. */
const RANGE_SIZE = 2_000
const FIRST_PORT = 12_000 + (Number(process.env.VITEST_POOL_ID ?? 0) % 7) * RANGE_SIZE

/** Clusters that run side by side in one worker must not share a port either, so the range is used in order. */
let offset = randomInt(RANGE_SIZE)

const isFree = (port: number): Promise<boolean> =>
  new Promise((resolve) => {
    const server = createServer().once('error', () => resolve(false))
    server.listen({ host: '127.0.0.1', port, exclusive: true }, () => server.close(() => resolve(true)))
  })

/**
 * Free ports below the range that the kernel assigns from. A pod listens seconds after it was given its port, and meanwhile
 * the kernel could assign one from that range to another test.
 */
export const unassignedPorts = async (count: number): Promise<number[]> => {
  const ports = new Set<number>()
  for (let attempt = 0; attempt < 1000 && ports.size < count; attempt++) {
    const port = FIRST_PORT + (offset++ % RANGE_SIZE)
    if (await isFree(port)) ports.add(port)
  }
  if (ports.size < count) throw new Error(`Found only ${ports.size} of ${count} free ports.`)
  return [...ports]
}
