import { clientLibrary } from '../base/client-library.js'
import { messageOf } from '../base/errors.js'
import type { ClientFaultContext, FaultEffect } from './context.js'
import type { FaultOf } from './fault.js'

const TIMEOUT_MS = 15_000

/** What a switchover may take beyond its limit, to put back what it had begun. */
const GRACE_MS = 5_000

const byClient = async ({ client }: ClientFaultContext): Promise<FaultEffect> => {
  const before = client.countOf('switched')
  client.send({ type: 'switchover', timeoutMs: TIMEOUT_MS })
  await client.waitFor('switched', TIMEOUT_MS + GRACE_MS, before + 1)
  return { on: ['client'] }
}

/** Somebody else, who shares nothing with the client under test. */
const byOperator = async ({ cluster }: ClientFaultContext): Promise<FaultEffect> => {
  const sentinels = cluster.sentinels.map(({ host, port }) => ({ host, port }))
  const { Redis } = clientLibrary()
  const redis = new Redis({ sentinels, name: cluster.masterName })
  redis.on('error', () => {})
  const [from] = [cluster.master.name]
  try {
    const { to } = await redis.switchover({ timeoutMs: TIMEOUT_MS })
    return { on: [from], promoted: `${to.host}:${to.port}` }
  } catch (error) {
    return { on: [], detail: messageOf(error) }
  } finally {
    await redis.close()
  }
}

export const switchover = (context: ClientFaultContext, { by }: FaultOf<'switchover'>): Promise<FaultEffect> =>
  by === 'client' ? byClient(context) : byOperator(context)
