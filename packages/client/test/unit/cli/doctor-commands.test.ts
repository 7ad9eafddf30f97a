import { execFileSync } from 'node:child_process'
import { describe, expect, it } from 'vitest'
import type { Observation } from '../../../cli/cluster/observation.js'
import { apply } from '../../../cli/doctor/check.js'
import { invocationOf, loginHint, shellWord } from '../../../cli/doctor/invocation.js'
import { rulesAllow } from '../../../cli/doctor/permissions.js'
import { printable } from '../../../cli/printable.js'
import type { Secrets } from '../../../src/options/resolved.js'
import { translator } from '../../../src/sentinels/nat.js'
import { CHECKS, HOST, masterAt, observed, recorded, replicaAt, sentinelAt, unreached } from './observations.js'

interface Call {
  readonly flags?: Record<string, string>
  readonly secrets?: Secrets
  readonly env?: Record<string, string>
  readonly natMap?: Parameters<typeof translator>[0]
}

const advice = (observation: Observation, { flags = {}, secrets = {}, env = {}, natMap }: Call = {}) => {
  const call = { flags, secrets, observation, translate: translator(natMap) }
  const invocation = invocationOf(call, { env, readFile: () => 'from-file\n' })
  const findings = CHECKS.flatMap((check) => apply(check, observation, invocation))
  return { commands: findings.map(({ command }) => command), hint: loginHint(findings, invocation) }
}

const unlinked = replicaAt(6380, { info: { master_link_status: 'down' } })
const inTilt = sentinelAt(26380, { info: { sentinel_tilt: '1' } })

it('a shell reads every word back as it was, and no word holds a control character', () => {
  const words = [
    'plain',
    '',
    'a b',
    "it's",
    '$(id)`id`',
    'a&b|c;d',
    '*',
    '~',
    '=ls',
    '{a,b}',
    '\\n%s\x1b[2J\n7\u009b\u202e',
  ]
  const line = words.map(shellWord).join(' ')
  expect(printable(line)).toBe(line)
  expect(execFileSync('sh', ['-c', `printf '%s\\0' ${line}`], { encoding: 'utf8' }).split('\0')).toEqual([...words, ''])
})

describe('a command that doctor prints', () => {
  it('authenticates as doctor did on each side, without showing a password', () => {
    const secrets = {
      username: 'ops team',
      password: 'hunter2',
      sentinelPassword: 'from-file',
      sentinelTLS: { ca: 'PEM' },
    }
    const env = { REDIS_PASSWORD: 'hunter2', REDIS_SENTINEL_PASSWORD_FILE: '/my secret', REDIS_TLS_CA_FILE: '/ca.crt' }
    expect(advice(observed(unlinked, inTilt), { secrets, env })).toEqual({
      commands: [
        `REDISCLI_AUTH="$(cat '/my secret')" redis-cli --tls --cacert /ca.crt -h 10.0.0.1 -p 26380 INFO sentinel`,
        `REDISCLI_AUTH="$REDIS_PASSWORD" redis-cli --user 'ops team' -h 10.0.0.1 -p 6380 INFO replication`,
      ],
      hint: undefined,
    })
  })

  it('comes with one hint about what it cannot refer to', () => {
    const secrets = { username: 'app', password: 'from-url', sentinelTLS: { ca: 'PEM' } }
    expect(advice(observed(unlinked), { secrets }).hint).toBe(
      'redis-cli also needs: for data nodes the password in REDISCLI_AUTH; for sentinels a file with REDIS_TLS_CA in place of CA-FILE.',
    )
    expect(advice(observed(unlinked), { secrets: { password: 'one', sentinelPassword: 'one' } }).hint).toBe(
      'redis-cli also needs: the password in REDISCLI_AUTH.',
    )
    expect(advice(observed(), { secrets }).hint).toBeUndefined()
  })

  it('is not run as a user that may not run it', () => {
    const restricted = masterAt(6379, {
      examined: { forbidden: { client: ['ROLE'], switchover: ['CONFIG GET'], sentinel: [] } },
    })
    const call = { secrets: { username: 'app', password: 'p' }, env: { REDIS_PASSWORD: 'p' } }
    const { commands, hint } = advice(observed(restricted), call)
    expect(commands[0]).toBe('redis-cli -h 10.0.0.1 -p 6379 ACL SETUSER app +role')
    expect(hint).toContain("an administrator's password")
  })

  it('connects to the translated address', () => {
    const natMap = { '10.0.0.1:6380': { host: '127.0.0.1', port: 7000 } }
    expect(advice(observed(unlinked), { natMap }).commands).toEqual(['redis-cli -h 127.0.0.1 -p 7000 INFO replication'])
  })

  it('names every sentinel, with a pause between them, and matches only this master', () => {
    const gone = observed({ host: HOST, port: 6380, seen: unreached('route') }, ...recorded(6380, { flags: 's_down' }))
    const resets = [26379, 26380, 26381].map((port) => `redis-cli -h 10.0.0.1 -p ${port} SENTINEL RESET 'a\\*&b'`)
    expect(advice({ ...gone, name: 'a*&b' }).commands).toEqual([resets.join(' && sleep 30 && ')])
  })

  it('repeats the flags that selected the cluster, except for a URL with a password', () => {
    const older = observed(replicaAt(6380, { info: { redis_version: '6.2.14' } }))
    expect(advice(older, { flags: { sentinels: '[::1]:1', name: 'a&b' } }).commands).toEqual([
      "switchmaster switchover --sentinels '[::1]:1' --name 'a&b'",
    ])
    expect(advice(older, { flags: { url: 'redis+sentinel://:hunter2@a/main' } }).commands).toEqual([
      'switchmaster switchover --url URL',
    ])
  })

  it('suggests the nearest name that the sentinels know', () => {
    const others = [26379, 26380, 26381].map((port) =>
      sentinelAt(port, { watches: undefined, masters: ['shop', 'mains'] }),
    )
    const { commands } = advice({ ...observed(...others), nodes: [] }, { flags: { name: 'main' } })
    expect(new Set(commands)).toEqual(new Set(['switchmaster doctor --name mains']))
  })
})

it.each([
  ['+@all', 'CONFIG REWRITE', true],
  ['+@all -@admin', 'CONFIG REWRITE', false],
  ['+@all -config +config|rewrite', 'CONFIG REWRITE', true],
  ['-@all +config|get', 'CONFIG REWRITE', false],
  ['-@all +@connection', 'PING', true],
])('the Redis 6.2 rules %s allow %s: %s', (rules, command, isAllowed) => {
  expect(rulesAllow(rules, command.split(' '))).toBe(isAllowed)
})
