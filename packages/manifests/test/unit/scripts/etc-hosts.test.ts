import { mkdtempSync, readFileSync, rmSync, statSync, utimesSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { beforeEach, describe, expect, test } from 'vitest'
import { SHELLS, shell } from './shells.js'

const nameOf = (pod: string): string => `orders-${pod}.shop.svc.cluster.local`
const KUBELET = ['127.0.0.1\tlocalhost', `10.9.9.9\tproxy\t${nameOf('redis-1')}`]
const [FIRST, SPARE] = [`10.0.0.10 ${nameOf('redis-0')}`, `fd00::14 ${nameOf('redis-4')}`]

describe.each(SHELLS.map((command) => [command.join(' '), command] as const))('in %s, /etc/hosts', (_, command) => {
  let folder: string
  let file: string
  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), 'switchmaster-hosts-'))
    file = join(folder, 'hosts')
    writeFileSync(file, `${KUBELET.join('\n')}\n`)
    return () => rmSync(folder, { recursive: true })
  })

  /** Starts a container, and runs one round of lookups with these answers of DNS. Returns the log. */
  const start = (dns: Record<string, string> = {}, env: Record<string, string> = {}): string => {
    const answers = Object.entries(dns).map(([name, addresses]) => `${name}.) printf '%s STREAM\\n' ${addresses} ;;`)
    const mocks = `getent() { case $2 in ${answers.join(' ')} *) return 2 ;; esac; }; sleep() { exit; }`
    return shell(command, ['lib', 'etc-hosts'], `${mocks}; start_hosts_file`, {
      env: {
        POD_NAME: 'orders-sentinel-0',
        POD_NAMESPACE: 'shop',
        ANNOUNCE: 'hostnames',
        RESOLV_CONF: '/dev/null',
        CONFIG_DIR: folder,
        SWITCHMASTER_HOSTS_FILE: file,
        ORDERS_REDIS_0_SERVICE_HOST: '10.0.0.10',
        ORDERS_REDIS_1_SERVICE_HOST: '10.0.0.11',
        ORDERS_REDIS_4_SERVICE_HOST: 'fd00::14',
        ...env,
      },
    })
  }

  const expectAdded = (...added: string[]): void => {
    const lines = readFileSync(file, 'utf8').match(/^[^#\n].*/gm)
    expect(lines?.sort()).toEqual([...KUBELET, ...added].sort())
  }

  test("gets every Service without DNS, including spare ones, and keeps the user's aliases", () => {
    expect(start()).toBe('')
    expectAdded(FIRST, SPARE)
  })

  test('gets the current addresses when the container restarts', () => {
    start()
    start({}, { ORDERS_REDIS_0_SERVICE_HOST: '10.0.0.20' })
    expectAdded(`10.0.0.20 ${nameOf('redis-0')}`, SPARE)
  })

  test('follows DNS for a recreated Service, a late one and an external name', () => {
    writeFileSync(join(folder, 'redis-0-external'), 'redis.example:6379')
    start({ [nameOf('redis-0')]: '10.0.0.20', [nameOf('sentinel-2')]: '10.0.0.22', 'redis.example': '203.0.113.1' })
    expectAdded(
      `10.0.0.20 ${nameOf('redis-0')}`,
      `10.0.0.22 ${nameOf('sentinel-2')}`,
      '203.0.113.1 redis.example',
      SPARE,
    )
  })

  test('is not written while DNS confirms it, also beside a second address', () => {
    start()
    utimesSync(file, 0, 0)
    start({ [nameOf('redis-0')]: 'fd00::10 10.0.0.10' })
    expect(statSync(file).mtimeMs).toBe(0)
  })

  test('is missed only by a pod that announces names', () => {
    expect(start({}, { SWITCHMASTER_HOSTS_FILE: '' })).toContain('WARNING: a failover depends on DNS')
    expect(start({}, { SWITCHMASTER_HOSTS_FILE: '', ANNOUNCE: 'clusterip' })).toBe('')
  })
})
