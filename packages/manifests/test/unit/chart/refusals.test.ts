import { describe, expect, it } from 'vitest'
import type { JsonObject } from '../../../src/kustomize/json.js'
import { ALLOWED_LINES, REFUSED_LINES } from '../refused-lines.js'
import { helmMissing, nested, problemsOf, runHelm } from './helm.js'

/** Values that are wrong independently of each other, so that one run of Helm checks them all. */
type Mistakes = readonly (readonly [values: Record<string, unknown>, problem: RegExp])[]

const ROUNDS: readonly Mistakes[] = [
  [
    [{ 'auth.password': null }, /^no password is set: .* or set auth\.enabled to false$/],
    [{ 'sentinel.quorum': 1 }, /^sentinel\.quorum is 1, but it is always the majority, 2 of 3 sentinels/],
    [{ replicas: 5 }, /^replicas is not supported: set replica\.replicaCount$/],
    [{ 'master.count': 2 }, /^master\.count is not supported except as 1: there is one master/],
    [{ 'replica.replicacount': 1 }, /^replica\.replicacount is not a value of this chart/],
    [{ 'tls.enabled': true, 'haproxy.enabled': true }, /^haproxy\.enabled and tls\.enabled cannot be combined: .+/],
    [{ 'image.tag': 'latest' }, /^image\.tag is "latest": .* use one with a version, like 8\.0$/],
    [{ 'persistence.size': 8 }, /^persistence\.size is "8": write a quantity with its unit, like 10Gi$/],
    [{ 'commonLabels.redis-client': 'x' }, /^the label redis-client is reserved/],
    [{ 'replica.podLabels.a': 'not valid' }, /^replica\.podLabels\.a is "not valid", which is not a valid label/],
    [{ 'commonAnnotations.version': 1.1 }, /^commonAnnotations\.version is 1\.1, which is not a string/],
    [{ fullnameOverride: 'a'.repeat(44) }, /^the name prefix a+ has 44 characters, and the limit is 43/],
    [{ 'global.storageClas': 'x' }, /^global\.storageClas is not .* closest one is global\.storageClass$/],
    [{ 'global.redis.pasword': 'x' }, /^global\.redis\.pasword is not .* closest one is global\.redis\.password$/],
    [{ 'replica.sidecars': [{ name: 'redis' }] }, /^replica\.sidecars uses redis, which the pod already has/],
    [{ 'sentinel.extraEnvVars': [{ name: 'ANNOUNCE' }] }, /^sentinel\.extraEnvVars uses ANNOUNCE/],
    [{ 'replica.extraVolumeMounts': [{ name: 'x', mountPath: '/x' }] }, /mounts the volume x, which does not exist/],
    [{ 'replica.pdb': { minAvailable: 2, maxUnavailable: 0 } }, /^replica\.pdb has both/],
    [{ 'sentinel.resources.limits.memory': '1GB' }, /^sentinel\.resources\.limits\.memory is "1GB"/],
    [
      { 'replica.resources': { requests: { cpu: 2 }, limits: { cpu: '1500m' } } },
      /requests more cpu \(2\) than its limit/,
    ],
    [
      { 'master.priorityClassName': 'a', 'replica.priorityClassName': 'b' },
      /^master\.priorityClassName and replica\.priorityClassName differ/,
    ],
    [{ extraDeploy: [{ kind: 'Secret' }] }, /^extraDeploy\[0\] is not a Kubernetes object/],
    [{ 'metrics.serviceMonitor.enabled': true }, /need the exporters: set metrics\.enabled to true$/],
  ],
  [
    [{ auth: { enabled: false, password: 'x' } }, /^auth\.enabled is false, but a password/],
    [{ 'externalAccess.enabled': true }, /^externalAccess\.enabled would expose Redis without a password/],
    [{ 'externalAccess.service.type': 'NodePort' }, /^networkPolicy\.externalFrom is empty/],
    [{ 'externalAccess.addresses.redis-0': '203.0.113.1:1' }, /needs exactly these keys: redis-0, .*, sentinel-2$/],
    [{ 'image.tag': '6.0.20' }, /^image\.tag is "6\.0\.20": use Redis 6\.2 or later$/],
    [{ 'backup.enabled': true, fullnameOverride: 'a'.repeat(39) }, /has 39 characters, and the limit is 38/],
    [{ 'backup.schedule': 'daily' }, /^backup\.schedule is "daily": write five cron fields/],
  ],
  [
    [
      { 'auth.existingSecret': 'mine', 'global.redis.password': 'x' },
      /^auth\.existingSecret and a password .* are both set/,
    ],
    [
      { 'auth.sentinelPassword': 'geheim-ä' },
      /^auth\.sentinelPassword is invalid: use up to 512 printable ASCII characters$/,
    ],
    [{ 'image.tag': '7.2.4-debian-12-r9' }, /which is a tag of bitnami's image/],
  ],
]

describe.skipIf(helmMissing)('the chart refuses', { timeout: 60_000 }, () => {
  it.for(ROUNDS.map((round, index) => [index + 1, round] as const))(
    'all mistakes of round %i at once',
    async ([, round]) => {
      const problems = await problemsOf(nested(round.flatMap(([values]) => Object.entries(values))))
      for (const [, problem] of round) expect(problems).toContainEqual(expect.stringMatching(problem))
      expect(problems).toHaveLength(round.length)
    },
  )

  it('values outside the schema, also under the names of other charts', async () => {
    const values: JsonObject = {
      replica: { replicaCount: 12, podAntiAffinityPreset: 'x' },
      sentinel: { replicaCount: 4 },
    }
    const message = await runHelm(values).catch(String)
    expect(message).toMatch(/'\/replica\/replicaCount': maximum: got 12, want 10/)
    expect(message).toMatch(/'\/sentinel\/replicaCount': value must be one of 3, 5, 7, 9/)
    expect(message).toMatch(/'\/replica\/podAntiAffinityPreset': value must be one of 'soft', 'hard'/)
  })

  it('the same lines of redis.conf as the pods', async () => {
    const check = (lines: readonly string[]) =>
      problemsOf({ auth: { enabled: false }, commonConfiguration: lines.join('\n') })
    expect(await check(REFUSED_LINES)).toEqual(
      REFUSED_LINES.map(() => expect.stringMatching(/^redis\.conf .* cannot have/)),
    )
    expect(await check(ALLOWED_LINES)).toEqual([])
  })
})
