import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { OPTIONS, readVariables } from '../../../src/options/variables.js'

it('converts variables to options, and takes an empty one for unset', () => {
  const env = {
    SWITCHMASTER_RESEND: '"safe"',
    SWITCHMASTER_FAILOVER_FENCE: '',
    SWITCHMASTER_FAILOVER_REPORT_LOSS: 'True',
    SWITCHMASTER_FAILOVER_JOURNAL: 'true',
    SWITCHMASTER_FAILOVER_JOURNAL_MAX_BYTES: '1000',
    SWITCHMASTER_LOG: 'off',
  }
  expect(readVariables(env)).toMatchObject({
    options: { resend: 'safe', failover: { reportLoss: true, journal: { maxBytes: 1000 } } },
    log: 'off',
  })
})

it.each([
  [{ SWITCHMASTER_RESEND: 'al' }, /^Invalid SWITCHMASTER_RESEND: .*got 'al'/],
  [
    { SWITCHMASTER_FAILOVER_FENCE: 'all', SWITCHMASTER_FAILOVER_FENCE_TIMEOUT_MS: '2s' },
    /^Invalid SWITCHMASTER_FAILOVER_FENCE_TIMEOUT_MS: /,
  ],
  [{ SWITCHMASTER_DURABLE_REPLICAS: '0' }, /^Invalid SWITCHMASTER_DURABLE_REPLICAS: /],
  [{ SWITCHMASTER_DURABLE: 'maybe', SWITCHMASTER_DURABLE_TIMEOUT_MS: '5' }, /TIMEOUT_MS has no effect/],
  [{ SWITCHMASTER_LOG: 'debug' }, /SWITCHMASTER_LOG to be 'info', 'warn' or 'off'/],
  [{ SWITCHMASTER_FAILOVER_FENCETIMEOUTMS: '1' }, /did you mean SWITCHMASTER_FAILOVER_FENCE_TIMEOUT_MS\?/],
  [{ SWITCHMASTER_DURABLE: '2' }, /^Invalid SWITCHMASTER_DURABLE: .*true, false or an object/],
  [{ switchmaster_resend: 'all' }, /did you mean SWITCHMASTER_RESEND\?/],
  [{ SWITCHMASTER_ISOLATION: 'fence' }, /did you mean SWITCHMASTER_FAILOVER_ISOLATION\?/],
  [{ SWITCHMASTER_COMMAND_TIMEOUT: '5s' }, /SWITCHMASTER_COMMAND_TIMEOUT to be false or a number above 0/],
  [{ SWITCHMASTER_CONNECT_TIMEOUT: '3000000000' }, /to 2147483647 \(milliseconds\), such as 5000/],
  [{ SWITCHMASTER_DURABLE_TIMEOUT_MS: '30.000' }, /to be a whole number.*'30.000'/],
  [{ SWITCHMASTER_KEY_PREFIX: '“shop:”' }, /SWITCHMASTER_KEY_PREFIX begins with a curly quote/],
  [{ SWITCHMASTER_PROTOCOL: '4' }, /to be 2 or 3/],
  [{ SWITCHMASTER_POOL_MAX: '0' }, /^Invalid SWITCHMASTER_POOL_MAX: /],
  [{ SWITCHMASTER_SPEED: '' }, /valid variables are .*SWITCHMASTER_RESEND, /],
])('refuses %j', (env, message) => {
  expect(() => readVariables(env)).toThrow(
    expect.objectContaining({ code: 'CONFIG_INVALID', message: expect.stringMatching(message) }),
  )
})

it.each([
  ['SWITCHMASTER_CACHE', 'SWITCHMASTER_CACHE_', { cache: false }],
  ['SWITCHMASTER_DURABLE', 'SWITCHMASTER_DURABLE_', { durable: false }],
  ['SWITCHMASTER_FAILOVER_JOURNAL', 'SWITCHMASTER_FAILOVER_JOURNAL_', { failover: { journal: false } }],
  ['SWITCHMASTER_FAILOVER_REPORT_LOSS', 'SWITCHMASTER_FAILOVER_JOURNAL', { failover: { reportLoss: false } }],
])('%s wins over %s* when it is off, whatever their values', (offSwitch, prefix, expected) => {
  const tuning = [...OPTIONS.keys()].filter((name) => name.startsWith(prefix))
  expect(tuning.length).toBeGreaterThan(1)
  for (const word of ['false', '0', '"Off"']) {
    const { options, warnings } = readVariables({
      ...Object.fromEntries(tuning.map((name) => [name, '1'])),
      [offSwitch]: word,
    })
    expect(options).toEqual(expected)
    expect(warnings).toEqual(tuning.map((name) => `${name} is ignored, because ${offSwitch} is off.`))
  }
})

it('starts with any variable off beside any other that is valid alone', () => {
  const starts = (env: Record<string, string>): boolean => {
    try {
      return Boolean(readVariables(env))
    } catch {
      return false
    }
  }
  const names = [...OPTIONS.keys()]
  const tuning = names
    .filter((name) => OPTIONS.get(name)?.includes('.'))
    .flatMap((name) => ['500', 'true'].map((value) => ({ [name]: value })).find(starts) ?? [])
  const switches = [...names.map((name) => ({ [name]: 'off' })).filter(starts), { SWITCHMASTER_RESEND: 'safe' }]
  const pairs = switches.flatMap((off) => tuning.map((tuned) => ({ ...tuned, ...off })))
  expect(pairs.length).toBeGreaterThan(1000)
  expect(pairs.filter((env) => !starts(env))).toEqual([])
})

it('accepts the variables that Kubernetes sets for a Service named switchmaster-redis', () => {
  const suffixes = ['SERVICE_HOST', 'SERVICE_PORT', 'SERVICE_PORT_REDIS', 'PORT', 'PORT_6379_TCP', 'PORT_6379_TCP_ADDR']
  const env = Object.fromEntries(suffixes.map((suffix) => [`SWITCHMASTER_REDIS_${suffix}`, 'x']))
  expect(readVariables(env).options).toEqual({})
})

it('reads every group, the options of ioredis, and a name behind a byte order mark', () => {
  const env = {
    '\uFEFFSWITCHMASTER_TIMING_DISCOVERY_TIMEOUT_MS': 'false',
    SWITCHMASTER_CACHE_MAX_ENTRIES: '50',
    SWITCHMASTER_READS_ZONE: '1',
    SWITCHMASTER_POOL_MAX: '3',
    SWITCHMASTER_KEY_PREFIX: '7',
    SWITCHMASTER_MAX_RETRIES_PER_REQUEST: 'null',
    SWITCHMASTER_ENABLE_TLS_FOR_SENTINEL_MODE: 'false',
  }
  expect(readVariables(env).options).toEqual({
    timing: { discoveryTimeoutMs: false },
    cache: { maxEntries: 50 },
    reads: { zone: '1' },
    pool: { max: 3 },
    keyPrefix: '7',
    maxRetriesPerRequest: null,
    enableTLSForSentinelMode: false,
  })
})

it('names its variables by the rule and the examples of the configuration page', () => {
  const page = readFileSync(new URL('../../../../../docs/options.md', import.meta.url), 'utf8')
  const examples = [...page.matchAll(/^\| `([\w.]+)`.* \| `(SWITCHMASTER_\w+)` \|$/gm)]
  expect(examples.length).toBeGreaterThan(3)
  const letters = (text: string) => text.replace(/[._]/g, '').toUpperCase()
  for (const [, option = '', variable = ''] of examples) {
    expect([...OPTIONS.keys()]).toContain(variable)
    expect(letters(variable)).toBe(`SWITCHMASTER${letters(option)}`)
  }
})
