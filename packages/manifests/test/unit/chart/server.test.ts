import { describe, expect, it } from 'vitest'
import type { Json, JsonObject } from '../../../src/kustomize/json.js'
import { HELMS, helmMissing, problemsOf, releaseOf } from './helm.js'

const valuesWith = (memory: Json, commonConfiguration: string, more: JsonObject = {}): JsonObject => ({
  auth: { password: 'x' },
  replica: { resources: { limits: { memory } } },
  commonConfiguration,
  ...more,
})
const matching = (patterns: readonly RegExp[]) => patterns.map((pattern) => expect.stringMatching(pattern))
const MODULE = 'loadmodule /opt/bitnami/modules/json.so'

describe.skipIf(helmMissing)('the settings of Redis', { timeout: 60_000 }, () => {
  it.for<[Json, string, RegExp]>([
    ['63Mi', '', /^the memory limit of 63Mi is too small .* at least 64Mi/],
    ['64M', '', /^the memory limit of 61Mi is too small/],
    ['512m', '', /^replica\.resources\.limits\.memory is 512m, which Kubernetes reads as 0\.512 bytes/],
    [
      '512Mi',
      'logfile "/var/log/redis/redis.log"',
      /^logfile \/var\/log\/redis\/redis\.log in redis\.conf .* read-only/,
    ],
    ['512Mi', 'unixsocket /database/redis.sock', /^unixsocket \/database\/redis\.sock in redis\.conf .* read-only/],
    ['512Mi', 'maxmemory 4gb', /^maxmemory \(4096Mi\) .* limit of 512Mi.* to get 332\.8Mi, .* to 6302Mi/],
    ['100Mi', 'maxmemory 88080385', /^maxmemory \(84Mi\) must stay at least 16Mi below .* to get 54\.4Mi, .* to 138Mi/],
    ['0.5Gi', 'maxmemory 1mb\n "MaxMemory"\t\'497MB\'\r', /^maxmemory \(497Mi\) .* limit of 512Mi/],
    ['1e9', 'maxmemory 1g', /^maxmemory \(953\.7Mi\) .* limit of 953\.7Mi/],
    [536_870_912, 'maxmemory 0600000k', /^maxmemory \(572\.2Mi\) .* limit of 512Mi/],
    ['1Ti', 'maxmemory 99999999999999999999gb', /must stay at least 16Mi below/],
    ['1Gi', 'maxmemory 512Mi', /^maxmemory 512Mi in redis\.conf would stop Redis from starting/],
    ['1Gi', 'repl-backlog-size 0.5gb', /^repl-backlog-size 0\.5gb in redis\.conf would stop Redis/],
    ['1Gi', 'client-output-buffer-limit replica 256Mi 64Mi 60', /^client-output-buffer-limit .* would stop Redis/],
    ['1Gi', 'proto-max-bulk-len 1Gi', /^proto-max-bulk-len 1Gi in redis\.conf would stop Redis/],
    ['100Mi', 'repl-backlog-size 64mb', /^repl-backlog-size \(64Mi\) counts towards maxmemory \(54\.4Mi, the default/],
    [null, 'maxmemory 50mb\nrepl-backlog-size 51200kb', /counts towards maxmemory \(50Mi\) .* lower it to 10240kb/],
    ['128Mi', 'maxmemory 0\nrepl-backlog-size 1gb', /^repl-backlog-size \(1024Mi\) does not fit into/],
    ['64Mi', 'repl-backlog-size 25mb', /would leave no room for data/],
    ['1Gi', 'maxmemory 512', /^maxmemory is 512 bytes, which an empty server already uses/],
    ['1Gi', MODULE, /^loadmodule \S+ in redis\.conf would stop Redis from starting/],
  ])('are refused with a limit of %s and %j', async ([memory, lines, problem]) => {
    expect(await problemsOf(valuesWith(memory, lines))).toEqual(matching([problem]))
  })

  it.for<[Json, string, ...RegExp[]]>([
    ['64Mi', ''],
    ['67108864000m', 'repl-backlog-size 12mb'],
    ['64Mi', 'repl-backlog-size 24mb', /^repl-backlog-size \(24Mi\) takes more than half of maxmemory \(25\.6Mi/],
    ['1Gi', 'client-output-buffer-limit normal 0 0 0 replica 256mb 64MB 60'],
    ['1.Gi', '# maxmemory 4gb\nmaxmemory-clients 2gb\nmaxmemory 4gb\nmaxmemory 800mb'],
    ['100Mi', 'maxmemory 68mb'],
    ['100Mi', 'maxmemory 80mb', /^maxmemory \(80Mi\) leaves less than 32Mi of the memory limit of 100Mi/],
    ['100Mi', 'maxmemory 84mb', /^maxmemory \(84Mi\) is more than 80% of the memory limit of 100Mi/],
    ['1Gi', 'maxmemory 0', /^maxmemory 0 lets Redis grow/],
    [null, 'maxmemory 64gb\nrepl-backlog-size 1gb'],
    [null, 'repl-backlog-size 1gb'],
    [0, 'maxmemory 64gb'],
    ['512Mi', 'logfile /dev/stdout\nunixsocket /tmp/redis.sock'],
    ['512Mi', 'logfile ""\nunixsocket redis.sock'],
  ])('are accepted with a limit of %s and %j', async ([memory, lines, ...warnings]) => {
    expect((await releaseOf(valuesWith(memory, lines))).warnings).toEqual(matching(warnings))
  })

  it.for<[string, JsonObject, ...RegExp[]]>([
    ['no resources', { replica: { resources: null }, commonConfiguration: 'maxmemory 4gb' }],
    [
      'a request that raises the default limit',
      { replica: { resources: { requests: { memory: '8Gi' } } }, commonConfiguration: 'maxmemory 4gb' },
    ],
    ["bitnami's image", { image: { repository: 'bitnamilegacy/redis' } }, /^image is bitnami's .* not tested/],
    ['an unknown image', { image: { repository: 'example/redis' } }, /will not start unless example\/redis:8\.0 has/],
    [
      'a mounted module',
      { extraVolumes: [{ name: 'm' }], extraVolumeMounts: [{ name: 'm', mountPath: '/opt/bitnami/modules/' }] },
    ],
    [
      'a log file on a mounted volume',
      {
        extraVolumes: [{ name: 'm' }],
        extraVolumeMounts: [{ name: 'm', mountPath: '/var/log' }],
        commonConfiguration: 'logfile /var/log/redis.log\nunixsocket /data/redis.sock',
      },
    ],
    [
      'a mounted module and backups',
      {
        extraVolumes: [{ name: 'm' }],
        extraVolumeMounts: [{ name: 'm', mountPath: '/modules' }],
        commonConfiguration: 'loadmodule /modules/x.so\nloadmodule /usr/lib/y.so',
        backup: { enabled: true },
      },
      /^The restore Job .* cannot load \/modules\/x\.so, and/,
    ],
    [
      "bitnami's down-after",
      { commonConfiguration: '', sentinel: { downAfterMilliseconds: 60_000 } },
      /^sentinel\.downAfterMilliseconds is 60000, .* to get 2500\.$/,
    ],
    [
      'the key of a password that is turned off',
      { commonConfiguration: '', auth: { enabled: false, existingSecretPasswordKey: 'redis-password' } },
      /^No password is set/,
    ],
  ])('are accepted with %s', async ([, values, ...warnings]) => {
    expect((await releaseOf(valuesWith('512Mi', MODULE, values))).warnings).toEqual(matching(warnings))
  })

  it.for(HELMS)('are refused with a limit under which another container cannot start, with %s', async (helm) => {
    const resources = { limits: { memory: '128m' } }
    const check = (enabled: boolean) => {
      const backup = { enabled, restoreResources: resources }
      const values = valuesWith('1Gi', '', { sentinel: { resources }, metrics: { enabled, resources }, backup })
      return problemsOf(values, { helm })
    }
    expect(await check(true)).toEqual(matching([/^backup\S+ is 128m/, /^metrics\S+ is 128m/, /^sentinel\S+ is 128m/]))
    expect(await check(false)).toEqual(matching([/^sentinel/]))
  })

  it('are refused wherever Kubernetes would misread a size, with a hint that fits the resource', async () => {
    const container = (name: string, resources: JsonObject) => [{ name, resources }]
    const values = {
      auth: { password: 'x' },
      replica: {
        resources: { requests: { memory: '512m', cpu: '1 core', 'ephemeral-storage': 2 } },
        sidecars: container('a', { requests: { cpu: '10m', memory: 0 }, limits: { memory: '64MB' } }),
        extraVolumes: [
          { name: 'a', emptyDir: { sizeLimit: '500m' } },
          { name: 'b', emptyDir: { sizeLimit: '100Ki' } },
          { name: 'c', ephemeral: { volumeClaimTemplate: { spec: { resources: { requests: { storage: 10 } } } } } },
        ],
      },
      sentinel: { initContainers: container('b', { limits: { memory: 64 } }) },
    }
    expect(await problemsOf(values)).toEqual(
      matching([
        /^replica\.extraVolumes\[0\]\.emptyDir\.sizeLimit is 500m, which Kubernetes reads as 0\.5 bytes/,
        /^replica\.extraVolumes\[2\]\S+storage is 10, which/,
        /^replica\.resources\.requests\.cpu is "1 core": .* like 100m or 2$/,
        /^replica\.resources\.requests\.ephemeral-storage is 2, which/,
        /^replica\.resources\.requests\.memory is 512m, which/,
        /^replica\.sidecars\[0\]\.resources\.limits\.memory is "64MB": .* like 256Mi or 2Gi$/,
        /^sentinel\.initContainers\[0\]\.resources\.limits\.memory is 64, which/,
      ]),
    )
  })

  it.for<[Json, ...RegExp[]]>([['512Mi', /^A restore .* of 512Mi, but maxmemory is 5324\.8Mi/], ['8Gi'], [null]])(
    'get a warning only if the data can outgrow a restore with a limit of %s',
    async ([memory, ...warnings]) => {
      const backup = { enabled: true, restoreResources: { limits: { memory } } }
      expect((await releaseOf(valuesWith('8Gi', '', { backup }))).warnings).toEqual(matching(warnings))
    },
  )

  it.for(HELMS)('get warnings instead with allowUnsafeSettings and %s', async (helm) => {
    const values = valuesWith('512Mi', 'maxmemory 4gb', { allowUnsafeSettings: true })
    expect((await releaseOf(values, { helm })).warnings).toEqual(matching([/^maxmemory \(4096Mi\) must stay/]))
  })
})
