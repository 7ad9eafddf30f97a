import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { type LocalCluster, type LocalNode, startLocal } from '../../../../e2e/src/index.js'
import { blockWith, shape, typed } from '../../../../e2e/test/local/typed.js'
import { FIXES } from '../../unit/cli/doctor-fixes.js'

const at = ({ host, port }: LocalNode): string => `${host}:${port}`

/** A session as a page shows it: what is typed after each `$`, and what is printed below. */
const sessionIn = (page: string, part: string) =>
  blockWith(page, part)
    .split(/^\$ /m)
    .slice(1)
    .map((step) => {
      const [command = '', ...printed] = step.split('\n')
      return { command, printed: printed.join('\n') }
    })

/** Nothing may have been written while doctor looked. */
const withoutRate = (text: string): string => shape(text).replace(/: at the current .* failover starts/, '')

/** They go on until Ctrl-C: other tests type that. */
const ENDLESS = /^switchmaster (watch|events)$/

/** Cures are run where something is to be cured. These only look. */
const LOOKING =
  /^(getent hosts \{host\}|redis-cli -h \{host\} -p \{port\} (CLIENT LIST|PING|TIME|INFO \w+|SENTINEL SENTINELS .*|--bigkeys))$/

const commands = [...new Set(FIXES.map(({ command }) => command))]
const looks = commands.filter((command) => LOOKING.test(command))

describe('what the pages have a reader type', () => {
  let redis: LocalCluster
  beforeAll(async () => {
    redis = await startLocal({
      replicas: 2,
      sentinels: 3,
      downAfterMs: 5000,
      config: { appendonly: 'yes', appendfsync: 'always' },
    })
  })
  afterAll(() => redis?.close())

  it.each(sessionIn('packages/manifests/kustomize/classic/README.md', '--csv SENTINEL'))(
    '$command',
    ({ command, printed }) => {
      const { REDIS_SENTINEL_SERVICE_HOST: host, REDIS_SENTINEL_SERVICE_PORT: port } = redis.env
      const { stdout } = typed(command.replace('-h redis-sentinel -p 26379', `-h ${host} -p ${port}`), redis)
      expect(shape(stdout)).toBe(shape(printed))
    },
  )

  it('doctor has a reader look at servers in nine ways', () => {
    expect(looks).toHaveLength(9)
  })

  it.each(looks)('%s', (command) => {
    const [server] = /sentinel/i.test(command) ? redis.sentinels : redis.nodes
    const { host, port } = server as LocalNode
    const code = command.replace('{host}', host).replace('{port}', `${port}`).replace('{name}', redis.masterName)
    expect(typed(code, redis)).toEqual({ status: 0, stdout: expect.not.stringMatching(/^$|^ERR/), stderr: '' })
  })

  it('the certificate of a server that speaks TLS is shown', async () => {
    await using secure = await startLocal({ replicas: 0, sentinels: 1, tls: true })
    const { host, port } = secure.master
    const look = commands.find((command) => command.startsWith('openssl s_client')) ?? ''
    const { stdout } = typed(look.replace('{address}', `${host}:${port}`), secure)
    expect(stdout).toContain('BEGIN CERTIFICATE')
  })

  it.each(sessionIn('docs/command-line.md', 'switchmaster master').filter(({ command }) => !ENDLESS.test(command)))(
    '$command',
    ({ command, printed }) => {
      const [replica] = redis.replicas as readonly [LocalNode]
      const { status, stdout } = typed(command.replace(/127\.0\.0\.1:\d+/, at(replica)), redis)
      expect(status).toBe(command.endsWith('doctor') ? 1 : 0)
      if (printed.trim() !== '') expect(withoutRate(stdout)).toBe(withoutRate(printed))
    },
  )
})
