import { expect, it } from 'vitest'
import { dataError } from '../../../src/connection/errors.js'
import { adviceFor, type Refused } from '../../../src/options/advice.js'
import { PEM, sentinelIn } from './support.js'

const sentinels = [{ host: 's' }]
const list = { REDIS_SENTINELS: 's' }
const UNUSED = 'is set, but applies only if the address also comes from the environment'

it.each<[Refused, Record<string, string>, unknown, string]>([
  ['password', {}, { sentinels }, 'set the option password'],
  ['password', { REDIS_PASSWORD: 'a' }, { sentinels }, `set the option password (REDIS_PASSWORD ${UNUSED})`],
  [
    'password',
    { REDIS_PASSWORD: 'a' },
    { sentinels, password: 'a' },
    'check the option password (it has the same value as REDIS_PASSWORD)',
  ],
  ['password', list, {}, 'set REDIS_PASSWORD'],
  [
    'password',
    { ...list, REDIS_PASSWORD: 'a', REDIS_USERNAME: 'u' },
    {},
    'check REDIS_PASSWORD, and check REDIS_USERNAME',
  ],
  ['password', { REDIS_URL: 'sentinel://:a@s', REDIS_PASSWORD: 'b' }, {}, 'check password in REDIS_URL'],
  ['password', {}, 'sentinel://:a@s', 'check password in the URL'],
  ['password', list, { credentials: () => {} }, 'check what the function credentials returns'],
  ['sentinelPassword', list, { sentinelPassword: 'a' }, 'check the option sentinelPassword'],
  ['name', list, {}, 'set REDIS_SENTINEL_MASTER_NAME'],
  ['name', { REDIS_URL: 'sentinel://s/main' }, {}, 'check name in REDIS_URL'],
  ['tls', { ...list, REDIS_TLS_CA: PEM }, {}, 'check REDIS_TLS_CA'],
  ['sentinelTLS', {}, { sentinels, sentinelTLS: {} }, 'check the option sentinelTLS'],
  [
    'sentinelTLS',
    { REDIS_URL: 'sentinels://s' },
    {},
    'REDIS_URL turns TLS on; for a private CA or a client certificate, set REDIS_TLS_CA',
  ],
])('advises on %s with %j and %j', (setting, env, arg, advice) => {
  expect(adviceFor(sentinelIn({ env }, arg), env)(setting)).toBe(advice)
})

it.each([
  ['ERR_TLS_CERT_ALTNAME_INVALID', "to the server's certificate"],
  ['CERT_HAS_EXPIRED', 'dates'],
  ['ERR_SSL_WRONG_VERSION_NUMBER', 'does not use TLS'],
  ['SELF_SIGNED_CERT_IN_CHAIN', 'the CA'],
])('advises by the cause of the TLS failure %s', (code, advice) => {
  const cause = Object.assign(new Error('failed'), { code })
  expect(dataError({ host: 'a', port: 1 }, cause, '', () => 'the CA').message).toContain(advice)
})
