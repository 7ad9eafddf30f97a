import { describe, expect, test } from 'vitest'
import { SHELLS, shell } from './shells.js'

const ENV = {
  POD_NAME: 'orders-sentinel-0',
  POD_NAMESPACE: 'shop',
  RESOLV_CONF: '/dev/null',
  KUBERNETES_SERVICE_HOST: '10.0.0.1',
  ORDERS_REDIS_0_SERVICE_HOST: '10.0.0.10',
  ORDERS_REDIS_1_SERVICE_HOST: '10.0.0.11',
  ORDERS_SENTINEL_1_SERVICE_HOST: '10.0.0.21',
}
const FACTS = [
  'redis redis-0 10.0.0.10:6379 serves master 1 9 - -',
  'redis redis-1 10.0.0.11:6379 silent',
  'sentinel sentinel-1 absent',
].join('\n')
const CURE = '(rollout restart statefulset orders-sentinel orders-redis)\n'

describe.each(SHELLS.map((command) => [command.join(' '), command] as const))('in %s, status', (_, command) => {
  /** Only hosts that match the shell pattern `replying` reply. */
  const problems = (replying: string, env: Readonly<Record<string, string>> = {}): string =>
    shell(
      command,
      ['lib', 'status'],
      `run_cli() { case $2 in ${replying}) echo PONG ;; esac; }; service_problems '${FACTS}'`,
      { env: { ...ENV, ...env } },
    )

  test('names the Services whose name leads to a server and whose old address does not', () => {
    const text = problems('orders-*.shop.svc.cluster.local')
    expect(text).toMatch(/^the Service of redis-1 sentinel-1 was recreated with a new address/)
    expect(text).toContain(CURE)
  })

  test('blames no Service for a pod that is down or slow, or where pods use names', () => {
    expect([problems('none'), problems('*'), problems('orders-*', { ANNOUNCE: 'hostnames' })]).toEqual(['', '', ''])
  })

  test('compares the addresses that the plugin passes, even of a pod that replies', () => {
    const text = problems('*', { SERVICE_ADDRESSES: 'redis-0=10.0.0.100 redis-1=10.0.0.11' })
    expect(text).toMatch(/^the Service sentinel-1 does not exist.*\nthe Service of redis-0 was recreated/)
  })
})
