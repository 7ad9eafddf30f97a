import { describe, expect, it } from 'vitest'
import { NESTED } from '../../../src/options/names.js'
import { resolveIn, sentinelIn, shownFor } from './support.js'

const sentinels = [{ host: 's1', port: 26379 }]

const warningsFor = (options: object) => resolveIn({}, { sentinels, ...options }).warnings ?? []

describe('an option in the wrong place', () => {
  const formOf = (path: string) => `{ ${path.replaceAll('.', ': { ')}: ... }`

  it.each(NESTED)('%s is explained in dotted form, and without its group', (path) => {
    const leaf = path.split('.').at(-1) as string
    expect(warningsFor({ [path]: 1 })).toEqual([expect.stringContaining(formOf(path))])
    const isCommon = ['prefix', 'min', 'max', 'include', 'exclude'].includes(leaf)
    expect(warningsFor({ [leaf]: 1 })).toEqual(isCommon ? [] : [expect.stringContaining(formOf(path))])
  })

  it.each([
    [{ timing: { fenceTimeoutMs: 1 } }, '{ failover: { fenceTimeoutMs: ... } }'],
    [{ failover: { durable: true } }, '{ durable: ... }'],
    [{ failover: { 'journal.maxBytes': 1 } }, '{ failover: { journal: { maxBytes: ... } } }'],
    [{ reads: { readFrom: 'replica' } }, '{ readFrom: ... }'],
  ])('%j is refused with the right form', (options, form) => {
    expect(() => warningsFor(options)).toThrow(`write ${form}.`)
  })

  it.each([
    ['durability', "'durable'"],
    ['durabel', "'durable'"],
    ['cached', "'cache'"],
    ['market', "'marker'"],
    ['clientSideCache', "'cache'"],
    ['readfrom', "'readFrom'"],
    ['comandTimeout', "'commandTimeout'"],
    ['isolaton', '{ failover: { isolation: ... } }'],
    ['failover.nonsense', 'is ignored'],
    ['durableReplicas', '{ durable: { replicas: ... } }'],
  ])('%s gets a warning, because a release has accepted it', (name, meant) => {
    expect(warningsFor({ [name]: true })).toEqual([expect.stringContaining(meant)])
  })

  it("is not seen in other libraries' options", () => {
    expect(warningsFor({ prefix: 'a', ttl: 1, timeout: 1, namespace: 'a', url: 'a', max: 1, pool: {} })).toEqual([])
  })
})

it('false turns off every option that can be off', () => {
  const off = { durable: false, cache: false, marker: false, resend: false, readFrom: false, credentials: false }
  const failover = { fence: false, isolation: false, journal: false, reportLoss: false }
  const reads = { maxLagMs: false, maxLagBytes: false, zone: false }
  const options = { sentinels, ...off, sentinelCredentials: false, service: false, failover, reads }
  expect(sentinelIn({ env: { REDIS_ZONE: 'a' } }, { ...options, timing: { discoveryTimeoutMs: false } })).toMatchObject(
    {
      once: undefined,
      resend: 'none',
      credentials: undefined,
      loss: undefined,
      failover: { fence: 'off', isolation: 'serve' },
      reads: { from: 'master', maxLagMs: undefined, maxLagBytes: undefined, zone: undefined },
      timing: { discoveryTimeoutMs: Number.POSITIVE_INFINITY },
    },
  )
  expect(sentinelIn({}, { sentinels, timing: false, reads: false, failover: false }).timing.askBudgetMs).toBe(400)
})

it.each(NESTED.filter((path) => !path.startsWith('pool.')))('an error about %s names it and a valid value', (path) => {
  const nest = (value: unknown) => path.split('.').reduceRight((inner, name) => ({ [name]: inner }), value) as object
  const base = path.startsWith('marker') ? { resend: 'once' } : {}
  let message = ''
  try {
    warningsFor({ ...base, ...nest(() => {}) })
  } catch (error) {
    message = (error as Error).message
  }
  expect(message).toContain(`Expected ${path} to be `)
  const [, example = ''] =
    /such as (\d+|'.*?'|\[.*?\])/.exec(message) ?? /to be (?:false or )?('.*?'|true)/.exec(message) ?? []
  expect(warningsFor({ ...base, ...nest(JSON.parse(example.replaceAll("'", '"'))) })).toEqual([])
})

it('the port has no effect with sentinels, whatever it is', () => {
  expect(sentinelIn({}, { sentinels, port: 'tcp://10.0.0.1:6379' }).seeds).toEqual(sentinels)
})

it('30.000 in a URL is refused, because it could mean thirty thousand', () => {
  expect(() => resolveIn({}, 'redis://h?commandTimeout=30.000')).toThrow("such as 5000, got '30.000'")
  expect(resolveIn({}, 'redis://h?commandTimeout=0.500')).toMatchObject({ ioredis: { commandTimeout: 0.5 } })
})

it('the first variable of an env file with a byte order mark applies', () => {
  expect(sentinelIn({ env: { '\uFEFFREDIS_SENTINELS': 's9' } }).seeds).toEqual([{ host: 's9', port: 26379 }])
})

it.each(['redis+sentinel://hunter2@s1/main', 'redis://hunter2@h'])('the user name of %s may be a password', (url) => {
  for (const resolved of [resolveIn({}, url), resolveIn({ env: { REDIS_URL: url, REDIS_PASSWORD: 'x' } })])
    expect(JSON.stringify([resolved.provenance, resolved.warnings])).not.toContain('hunter2')
  expect(resolveIn({}, url).warnings).toEqual([expect.stringContaining(':password@host')])
  expect(shownFor(resolveIn({}, url.replace('@', ':secret@')), 'username')).toBe('hunter2')
})

it.each([
  'redis+sentinel://app:hunter2/main',
  'redis+sentinel://s1:1:hunter2/main',
  'redis+sentinel://s1/main?hunter2',
])('the error about %s shows no password', (url) => {
  expect(() => resolveIn({}, url)).toThrow(expect.objectContaining({ message: expect.not.stringContaining('hunter2') }))
})
