import { networkInterfaces } from 'node:os'
import { describe, expect, it } from 'vitest'
import { type LocalNode, published, startLocal } from '../../../../e2e/src/index.js'
import { cure, finds } from './curing.js'
import { diagnosis } from './switchmaster.js'

const HEALTHY = { appendonly: 'yes', appendfsync: 'always', 'min-replicas-to-write': '1' }

/** An address of this machine that is none of loopback's, as other machines would see it. */
const outside = (): string => {
  const all = Object.values(networkInterfaces()).flatMap((addresses = []) => addresses)
  const found = all.find(({ family, internal }) => family === 'IPv4' && !internal)
  if (found === undefined) throw new Error('This machine has no address but loopback.')
  return found.address
}

describe.concurrent('switchmaster doctor, on addresses that lead nowhere', () => {
  it('leads from loopback to an address that other machines reach, and out of protected mode', async () => {
    const host = outside()
    const sentinelConfig = { bind: `127.0.0.1 ${host}` }
    await using redis = await startLocal({
      replicas: 1,
      sentinels: 3,
      config: { appendonly: 'yes', appendfsync: 'always' },
      downAfterMs: 2500,
      sentinelConfig,
    })
    const [first] = redis.sentinels as readonly [LocalNode]
    const [replica] = redis.replicas as readonly [LocalNode]
    await redis.command(first, 'SENTINEL', 'CONFIG', 'SET', 'announce-ip', host)
    const known = ({ at }: { readonly at: string }) => ({
      'ITS-REAL-HOST': host,
      'ITS-REAL-PORT': at.slice(at.lastIndexOf(':') + 1),
    })
    await finds(redis, ['bound-to-loopback', 'loopback-announced'])
    await cure(redis, { known })
    await finds(redis, ['single-host'])

    await redis.command(replica, 'CONFIG', 'SET', 'protected-mode', 'yes')
    await finds(redis, ['protected-mode', 'single-host'])
    await cure(redis, { known: () => ({ 'NEW-PASSWORD': 'secret' }) })
    // The server now asks for the password, which this environment lacks.
    await finds(redis, ['password-refused', 'single-host'])
  })

  it('leads a replica and a sentinel back to their own addresses', async () => {
    await using redis = await startLocal({ replicas: 2, sentinels: 3, config: HEALTHY, downAfterMs: 2500 })
    const [replica] = redis.replicas as readonly [LocalNode]
    const [, , sentinel] = redis.sentinels as readonly [LocalNode, LocalNode, LocalNode]
    for (const one of redis.sentinels) await redis.command(one, 'SENTINEL', 'DEBUG', 'INFO-PERIOD', 100)
    const since = performance.now()
    await redis.command(replica, 'CONFIG', 'SET', 'replica-announce-port', 1)
    await redis.command(replica, 'CLIENT', 'KILL', 'TYPE', 'master')
    await redis.command(sentinel, 'SENTINEL', 'CONFIG', 'SET', 'announce-port', 2)
    for (const port of [1, 2])
      await redis.events.waitFor(
        (event) => published('+sdown')(event) && 'payload' in event && event.payload.includes(` 127.0.0.1 ${port} @`),
        { since },
      )
    const known = ({ at }: { readonly at: string }) => ({
      'ITS-REAL-HOST': '127.0.0.1',
      'ITS-REAL-PORT': (at.endsWith(':1') ? replica : sentinel).port,
    })
    // Until its next hello message, the sentinel looks like one that is gone.
    await finds(redis, ['wrong-address-announced'])
    expect(await cure(redis, { known })).toEqual(['wrong-address-announced'])
    // The sentinels keep the old address of a replica, until they are told to forget it.
    await finds(redis, ['replica-gone'])
    await cure(redis)
    await finds(redis, [])
  })

  it('leads a replica that has a name back to an address, as the others have', async () => {
    const sentinelConfig = { 'sentinel resolve-hostnames': 'yes', 'sentinel announce-hostnames': 'yes' }
    await using redis = await startLocal({
      replicas: 2,
      sentinels: 3,
      config: HEALTHY,
      downAfterMs: 2500,
      sentinelConfig,
    })
    const [replica] = redis.replicas as readonly [LocalNode]
    for (const one of redis.sentinels) await redis.command(one, 'SENTINEL', 'DEBUG', 'INFO-PERIOD', 100)
    await redis.command(replica, 'CONFIG', 'SET', 'replica-announce-ip', 'localhost')
    await redis.command(replica, 'CLIENT', 'KILL', 'TYPE', 'master')
    await finds(redis, ['mixed-addresses', 'one-node-twice'])
    await cure(redis, { known: () => ({ 'ITS-REAL-HOST': '127.0.0.1', 'ITS-REAL-PORT': replica.port }) })
    await finds(redis, [])
  })

  it('names a replica that is refused by its master', async () => {
    await using redis = await startLocal({ replicas: 2, sentinels: 3, config: HEALTHY, downAfterMs: 2500 })
    const [replica] = redis.replicas as readonly [LocalNode]
    await redis.command(replica, 'CONFIG', 'SET', 'masterauth', 'wrong')
    await redis.command(replica, 'CLIENT', 'KILL', 'TYPE', 'master')
    expect(await diagnosis(redis.env)).toEqual(['masterauth-rejected', 'replica-unlinked'])
  })
})
