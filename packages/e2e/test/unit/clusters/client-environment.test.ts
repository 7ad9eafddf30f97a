import { discover } from '@switchmaster/client'
import { expect, it, vi } from 'vitest'
import { VARIABLES } from '../../../../client/src/options/environment.js'
import { settingsFrom } from '../../../src/clients/settings.js'
import { clientEnvironment } from '../../../src/clusters/client-environment.js'

type Variables = Record<string, string>

const POD = { REDIS_SENTINEL_SERVICE_HOST: '127.0.0.1', REDIS_SENTINEL_SERVICE_PORT: '7001' }
const SENTINEL = { host: '127.0.0.1', port: 7001 }
const TEST_URL = 'redis+sentinel://127.0.0.1:7001/mymaster'

const merged = (shell: Variables, pod: Variables = POD): Variables => ({
  ...shell,
  ...clientEnvironment(pod, { host: '127.0.0.2', port: 7000 }, shell),
})

const { zone: _zone, pod: _pod, ...OF_A_CLUSTER } = VARIABLES

it.each(Object.values(OF_A_CLUSTER).flatMap((name) => [name, `${name}_FILE`]))(
  "the client's %s has no effect, from the shell or from an env file that is loaded later",
  (name) => {
    const shell = { [name]: 'other.invalid:1' }
    const { provenance } = discover({ env: merged({}) })
    for (const env of [merged(shell), { ...shell, ...merged({}) }]) {
      expect(JSON.stringify(env)).not.toContain('other.invalid')
      expect(discover({ env })).toMatchObject({ seeds: [SENTINEL], provenance })
    }
  },
)

it('the option service leads to the test cluster or to an error, also in a pod', () => {
  const env = merged({ ORDERS_SERVICE_HOST: 'other', ORDERS_SERVICE_PORT: '5000', KUBERNETES_SERVICE_HOST: 'api' })
  expect(discover({ env, service: 'orders' })).toMatchObject({ seeds: [SENTINEL] })
  expect(() => discover({ env, service: 'pages' })).toThrow('No sentinels are configured')
})

it.each<[Variables, Variables]>([
  [{ REDIS_URL: 'redis://other' }, { REDIS_URL: TEST_URL }],
  [{ BROKER: '"rediss+sentinel://other/main"' }, { BROKER: TEST_URL }],
  [{ VALKEY_URI: '/run/valkey.sock' }, { VALKEY_URI: TEST_URL }],
  [{ REDIS_HOST: 'other' }, { REDIS_HOST: '127.0.0.2', REDIS_PORT: '7000' }],
  [{ REDISHOST: 'other' }, { REDISHOST: '127.0.0.2', REDISPORT: '7000' }],
  [{ redis_host: 'other' }, { redis_host: '127.0.0.2', redis_port: '7000' }],
  [{ REDIS_MASTER_IP: 'other' }, { REDIS_MASTER_IP: '127.0.0.2', REDIS_MASTER_PORT: '7000' }],
  [{ SENTINEL_HOST_2: 'other' }, { SENTINEL_HOST_2: '127.0.0.1', SENTINEL_PORT_2: '7001' }],
  [{ SENTINEL_ADDR_2: 'other' }, { SENTINEL_ADDR_2: '127.0.0.1:7001' }],
  [{ REDIS_PORT: '1234' }, { REDIS_HOST: '127.0.0.2', REDIS_PORT: '7000' }],
  [
    { CACHE_HOST: 'other', CACHE_PORT: '6379' },
    { CACHE_HOST: '127.0.0.2', CACHE_PORT: '7000' },
  ],
  [{ SENTINEL_HOST: 'other:5000' }, { SENTINEL_HOST: '127.0.0.1:7001' }],
  [{ REDIS_SENTINEL_NODES: 'a,b' }, { REDIS_SENTINEL_NODES: '127.0.0.1:7001' }],
  [{ QUEUE: 'a:26379,b:26379' }, { QUEUE: '127.0.0.1:7001' }],
  [{ JOBS_REDIS_URL_FILE: '/run/url' }, { JOBS_REDIS_URL_FILE: '' }],
  [{ SWITCHMASTER_STANDALONE: 'true' }, { SWITCHMASTER_STANDALONE: '' }],
])('%j becomes %j', (shell, expected) => {
  expect(merged(shell)).toMatchObject(expected)
})

it('variables that name no Redis stay as they are', () => {
  const shell = {
    DATABASE_URL: 'postgres://db:5432/shop',
    POSTGRES_SERVICE_HOST: 'db',
    POSTGRES_SERVICE_PORT: '5432',
    BILLING_SERVICE_HOST: 'https://billing',
    USERS_SERVICE_HOST: 'users:50051',
    REDIS_TRANSPORT: 'tcp',
    SMTP_HOST: 'mail',
    DISPLAY: 'localhost:10',
    REDIS_SERVER_BIN: '/bin/redis-server',
    REDIS_PREFIX: 'shop:',
    REDIS_IMAGE: 'redis:7',
    SWITCHMASTER_UPDATE_SENTINELS: 'false',
    SWITCHMASTER_DURABLE: 'true',
  }
  expect(merged(shell)).toMatchObject(shell)
})

it("a replaced URL carries the test cluster's name and passwords", () => {
  const pod = { ...POD, REDIS_SENTINEL_MASTER_NAME: 'main', REDIS_PASSWORD: 'a@/#', REDIS_SENTINEL_PASSWORD: 'b& c' }
  const found = discover({ env: { REDIS_URL: merged({ CACHE: 'redis://other' }, pod).CACHE } })
  expect(found.ioredis).toMatchObject({ name: 'main', password: 'a@/#', sentinelPassword: 'b& c' })
})

it('other clients get no empty credentials', () => {
  expect(settingsFrom(merged({}))).toEqual({ sentinels: [SENTINEL], name: 'mymaster' })
})

it('a Service that may be unrelated is redirected with one warning', () => {
  using warn = vi.spyOn(process, 'emitWarning').mockImplementation(() => {})
  const shell = { MAIL_SERVICE_HOST: 'mail', JOBS_SERVICE_HOST: 'jobs', JOBS_SERVICE_PORT: '26379' }
  merged(shell)
  merged(shell)
  expect(warn.mock.calls.map(([message]) => message)).toEqual([expect.stringContaining('MAIL_SERVICE_HOST')])
})

it.each([{}, { REDIS_PASSWORD: 'a@/#', REDIS_SENTINEL_PASSWORD: 'b& c', REDIS_SENTINEL_MASTER_NAME: 'main' }])(
  'a replaced REDIS_URL causes no warning, with %j',
  (more) => {
    const env = merged({ REDIS_URL: 'redis://other' }, { ...POD, ...more } as Variables)
    expect(discover({ env }).warnings ?? []).toEqual([])
  },
)
