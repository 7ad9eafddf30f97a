import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { route } from '../../../src/register/routing.js'
import { OPTIONS, readVariables } from '../../../src/register/variables.js'

it('converts variables to options, and takes an empty one for unset', () => {
  const env = {
    SWITCHMASTER_RESEND: '"safe"',
    SWITCHMASTER_FAILOVER_FENCE: '',
    SWITCHMASTER_FAILOVER_REPORT_LOSS: 'True',
    SWITCHMASTER_FAILOVER_JOURNAL: 'true',
    SWITCHMASTER_FAILOVER_JOURNAL_MAX_BYTES: '1000',
    SWITCHMASTER_LOG: 'off',
  }
  expect(readVariables(env)).toEqual({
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
  [{ SWITCHMASTER_FAILOVER_JOURNAL: 'false', SWITCHMASTER_FAILOVER_JOURNAL_MAX_BYTES: '1' }, /MAX_BYTES has no effect/],
  [{ SWITCHMASTER_DURABLE_REPLICAS: '0' }, /^Invalid SWITCHMASTER_DURABLE_REPLICAS: /],
  [{ SWITCHMASTER_DURABLE: 'false', SWITCHMASTER_DURABLE_TIMEOUT_MS: '5' }, /TIMEOUT_MS has no effect/],
  [{ SWITCHMASTER_MARKER_PREFIX: 'a:' }, /^Invalid SWITCHMASTER_MARKER_PREFIX: .*no effect/],
  [{ SWITCHMASTER_LOG: 'debug' }, /SWITCHMASTER_LOG to be 'info', 'warn' or 'off'/],
  [{ SWITCHMASTER_FAILOVER_FENCETIMEOUTMS: '1' }, /did you mean SWITCHMASTER_FAILOVER_FENCE_TIMEOUT_MS\?/],
  [{ SWITCHMASTER_DURABLE: '1' }, /^Invalid SWITCHMASTER_DURABLE: .*true, false or an object/],
  [{ switchmaster_resend: 'all' }, /did you mean SWITCHMASTER_RESEND\?/],
  [{ SWITCHMASTER_SPEED: '' }, /valid variables are SWITCHMASTER_RESEND, /],
])('refuses %j', (env, message) => {
  expect(() => readVariables(env)).toThrow(
    expect.objectContaining({ code: 'CONFIG_INVALID', message: expect.stringMatching(message) }),
  )
})

it('accepts the variables that Kubernetes sets for a Service named switchmaster-redis', () => {
  const suffixes = ['SERVICE_HOST', 'SERVICE_PORT', 'SERVICE_PORT_REDIS', 'PORT', 'PORT_6379_TCP', 'PORT_6379_TCP_ADDR']
  const env = Object.fromEntries(suffixes.map((suffix) => [`SWITCHMASTER_REDIS_${suffix}`, 'x']))
  expect(readVariables(env).options).toEqual({})
})

it("lets the application's options win over the variables, one by one", () => {
  const defaults = { resend: 'safe', failover: { fence: 'all', promote: 'confirmed' } }
  const { args } = route([{ resend: 'none', failover: { fence: 'off' } }], defaults, {})
  expect(args).toEqual([{ resend: 'none', failover: { fence: 'off', promote: 'confirmed' } }])
})

it("leaves out the default resend: 'all' beside durable", () => {
  expect(route([{}], {}, {}).args).toEqual([{ resend: 'all' }])
  expect(route([{}], { durable: { replicas: 1 } }, {}).args).toEqual([{ durable: { replicas: 1 } }])
  expect(route([{ durable: { replicas: 1 } }], {}, {}).args).toEqual([{ durable: { replicas: 1 } }])
  expect(route(['redis+sentinel://s1?durable=true'], {}, {}).args.at(-1)).toEqual({})
  expect(route([{ durable: false }], { durable: true }, {}).args).toEqual([{ durable: false, resend: 'all' }])
})

it('drops the values that ioredis takes for unset', () => {
  const given = {
    port: Number.NaN,
    db: '',
    password: false,
    keepAlive: 0,
    sentinels: [{ host: 's1', port: Number.NaN }],
  }
  expect(route([Number.NaN, '', given], {}, {}).args).toEqual([
    { keepAlive: 0, sentinels: [{ host: 's1' }], resend: 'all' },
  ])
})

it('has every variable that its page names', () => {
  const page = readFileSync(new URL('../../../docs/register.md', import.meta.url), 'utf8')
  const named =
    page
      .split('## Variables')[1]
      ?.split('\n## ')[0]
      ?.match(/SWITCHMASTER_[A-Z_]*[A-Z]\b/g) ?? []
  expect(named.length).toBeGreaterThan(5)
  expect(named.filter((name) => !OPTIONS.has(name))).toEqual(['SWITCHMASTER_LOG'])
})
