import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { KIND_OF_OPTION } from '../../../src/options/known-options.js'

const OURS = [
  'service',
  'standalone',
  'timing',
  'failover',
  'resend',
  'durable',
  'marker',
  'joinWrites',
  'readFrom',
  'reads',
  'cache',
  'credentials',
  'sentinelCredentials',
  'plainSentinels',
]

it('the page for those who come from ioredis names each of its options', () => {
  const page = readFileSync(new URL('../../../../../docs/from-ioredis.md', import.meta.url), 'utf8')
  const [, options = ''] = /^## ioredis options$(.*?)^## /ms.exec(page) ?? []
  const missing = Object.keys(KIND_OF_OPTION).filter((name) => !OURS.includes(name) && !options.includes(`\`${name}\``))
  expect(missing).toEqual([])
})
