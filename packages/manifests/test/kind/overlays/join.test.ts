import { readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { type KubernetesObject, loadAllYaml } from '@kubernetes/client-node'
import { expect, inject } from 'vitest'
import { until } from '../../../../e2e/src/base/wait.js'
import { accountFor } from '../../../../e2e/src/checks/writers/lost-writes.js'
import { longestGap } from '../../../../e2e/src/checks/writers/unavailability.js'
import type { ClientPod } from '../../../../e2e/src/clusters/kind/client-pod.js'
import type { KindNamespace } from '../../../../e2e/src/clusters/kind/namespace.js'
import { run } from '../../../../e2e/src/clusters/kind/run-tool.js'
import { test } from '../../../../e2e/test/kind/kind.js'
import { CLASSIC, startClassic } from '../classic/classic.js'
import { LOADER } from './loader-program.js'
import { allReady, inOwnFolder } from './own-kustomization.js'

/** What the page promises of the switchover across. */
const MAX_GAP_MS = 1_000

/** The old cluster may have a Service `redis-headless` of its own. */
const NAME = `
namePrefix: next-
labels: [{ pairs: { app.kubernetes.io/instance: next }, includeSelectors: true }]
`

const alone = (kustomize: string): string => `${NAME}
resources: [${kustomize}/base]
components: [${kustomize}/components/kind, ${kustomize}/components/no-password]
`
const joining = (kustomize: string, service: string): string => `${NAME}
resources: [${kustomize}/base]
components: [${kustomize}/components/join, ${kustomize}/components/kind, ${kustomize}/components/no-password]
configMapGenerator: [{ name: redis-config, behavior: merge, literals: ["join=${service}:26379"] }]
patches:
  - target: { kind: NetworkPolicy, name: redis-join }
    patch: |
      - { op: replace, path: /spec/ingress/0/from, value: [{ podSelector: {} }] }
`

/** As `switchmaster switchover --to` does it. */
const switchover = (to: string): string => `
import('@switchmaster/client').then(async ({ Redis }) => {
  const redis = new Redis()
  await redis.switchover({ to: '${to}', timeoutMs: 30000 })
  await redis.close()
})`

/** The cluster that programs move from. */
interface Old {
  readonly namespace: KindNamespace
  /** The Service of its sentinels. */
  readonly service: string
  /** The programs' pod, and what they are told beside its environment. */
  readonly client: ClientPod
  readonly env: Readonly<Record<string, string>>
  /** What `kubectl delete` is told, to delete it. */
  readonly objects: readonly string[]
}

/** As docs/existing-cluster.md tells, under twenty writers. */
const moveFrom = async ({ namespace, service, client, env, objects }: Old): Promise<void> => {
  const writers = await client.write({ env })
  await writers.acknowledge(500)

  const apply = (kustomization: (kustomize: string) => string) =>
    inOwnFolder(async (folder, kustomize) => {
      await writeFile(join(folder, 'kustomization.yaml'), kustomization(kustomize))
      await namespace.kubectl('apply', '-k', folder)
    })
  await apply((kustomize) => joining(kustomize, service))
  await allReady(namespace, 'next-')
  const host = await namespace.kubectl('get', 'service', 'next-redis-0', '-o', 'jsonpath={.spec.clusterIP}')
  const variables = Object.entries(env).map((pair) => pair.join('='))
  const program = ['env', ...variables, 'node', '-e', switchover(`${host}:6379`)]
  let said = ''
  const isOver = async () => {
    const { code, stderr } = await client.exec(program, { timeoutMs: 60_000 })
    said = stderr
    return code === 0 || undefined
  }
  const startedAt = performance.now()
  // The old sentinels ask for replicas every ten seconds, and call a new one down until it has answered.
  await until(isOver, { timeoutMs: 120_000, everyMs: 1_000, what: 'the switchover', explain: () => said })
  await writers.acknowledge(500)
  const history = await writers.stop()
  const gap = longestGap({ ...history, startedAt })
  const gapMs = Math.round(gap.to - gap.from)
  console.log(`kind, switchover across from ${service}: longest gap ${gapMs} ms`)

  await namespace.kubectl('delete', ...objects)
  await apply(alone)
  await allReady(namespace, 'next-')
  await namespace.kubectl('delete', 'networkpolicy', 'next-redis-join')
  const where = ['--kubeconfig', inject('kubeconfig'), '--namespace', namespace.name]
  const forget = await run(process.execPath, [LOADER, 'forget', '--name', 'next', ...where], { timeoutMs: 120_000 })
  expect(forget).toMatchObject({ code: 0, stderr: '' })

  const ask = async (pod: string, ...command: readonly string[]): Promise<string> =>
    (await namespace.exec(pod, ['redis-cli', ...command])).stdout
  for (const sentinel of ['next-sentinel-0', 'next-sentinel-1', 'next-sentinel-2']) {
    const known = await ask(sentinel, '-p', '26379', 'SENTINEL', 'MASTER', 'mymaster')
    expect(known).toMatch(/^num-slaves\n2\nnum-other-sentinels\n2$/m)
  }
  const roles = await Promise.all(['next-redis-0', 'next-redis-1', 'next-redis-2'].map((pod) => ask(pod, 'ROLE')))
  const master = `next-redis-${roles.findIndex((role) => role.startsWith('master'))}`
  const survivors = (await ask(master, 'LRANGE', writers.key, '0', '-1')).split('\n')
  expect(accountFor(history, { master, survivors, byNode: {} }).lost).toEqual([])
  expect(gapMs).toBeLessThan(MAX_GAP_MS)
}

test('join: programs move from a chart with both servers in each pod, wait less than a second, and lose no write', {
  timeout: 900_000,
}, async ({ start }) => {
  const objects = loadAllYaml(
    await readFile(new URL('../../../../e2e/test/kind/shared-pods.yaml', import.meta.url), 'utf8'),
  ) as KubernetesObject[]
  const old = await start({ hint: 'moving', foreign: { objects } })
  await moveFrom({
    namespace: old.namespace,
    service: 'cache',
    client: await old.client(),
    env: { REDIS_SENTINELS: old.sentinelList },
    objects: ['statefulset', 'cache-node'],
  })
})

test('join: programs move from the classic walkthrough, wait less than a second, and lose no write', {
  timeout: 900_000,
}, async ({ onTestFinished }) => {
  await using classic = await startClassic()
  const client = await classic.program()
  onTestFinished(() => client.close())
  await moveFrom({ namespace: classic.namespace, service: 'redis-sentinel', client, env: {}, objects: ['-k', CLASSIC] })
})
