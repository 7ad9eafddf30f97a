import { describe, expect, it } from 'vitest'
import { CHECKED_NAMES, KIND_OF_OPTION } from '../../../src/options/known-options.js'
import { resolveIn, sentinelIn } from './support.js'

const sentinels = [{ host: 's1', port: 26379 }]

describe('misspelt options', () => {
  it.each([
    ['sentinel', 'sentinels'],
    ['sentinal', 'sentinels'],
    ['Sentinels', 'sentinels'],
    ['sentinelPasword', 'sentinelPassword'],
    ['sentinelTls', 'sentinelTLS'],
    ['sentinelTSL', 'sentinelTLS'],
    ['enableTlsForSentinelMode', 'enableTLSForSentinelMode'],
    ['masterName', 'name'],
    ['nmae', 'name'],
    ['rol', 'role'],
    ['natmap', 'natMap'],
    ['preferredSlave', 'preferredSlaves'],
    ['serivce', 'service'],
  ])('%s', (name, meant) => {
    const message = `Unknown option '${name}': did you mean '${meant}'?`
    expect(() => resolveIn({}, { [name]: 'x' })).toThrow(message)
  })

  it.each([
    ['timings', 'timing'],
    ['joinWrite', 'joinWrites'],
    ['durabel', 'durable'],
  ])('%s selects no server, and gets a warning', (name, meant) => {
    const message = `Unknown option '${name}' is ignored: did you mean '${meant}'?`
    expect(resolveIn({}, { sentinels, [name]: 'x' }).warnings).toEqual([message])
  })

  it('are none where the right one stands beside them: they are there for somebody else', () => {
    expect(sentinelIn({}, { sentinels, name: 'main', masterName: 'other' }).masterName).toBe('main')
  })

  it('are not seen in options of ioredis, nor in names that only share letters', () => {
    for (const name of [...Object.keys(KIND_OF_OPTION), 'tag', 'mode', 'node', 'url', 'type', 'retry', 'namespace']) {
      if (CHECKED_NAMES.includes(name) || ['port', 'db', 'password', 'username'].includes(name)) continue
      expect(() => resolveIn({}, { sentinels, [name]: undefined })).not.toThrow()
      expect(() => sentinelIn({}, { sentinels, [name]: null })).not.toThrow()
    }
  })
})
