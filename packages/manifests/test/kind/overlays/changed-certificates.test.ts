import { expect } from 'vitest'
import { until } from '../../../../e2e/src/base/wait.js'
import { type PemTexts, secretOf } from '../../../../e2e/src/clusters/kind/access.js'
import type { KindCluster } from '../../../../e2e/src/kind.js'
import { type Start, test } from '../../../../e2e/test/kind/kind.js'
import { underWriters } from '../hold/under-writers.js'
import { expiringIn, type Succession, successionIn } from './certificates.js'

const SETS = ['redis', 'sentinel'] as const
const CA_FILE = '/tmp/ca.crt'

/** Of one switchover. The worst that was seen, on a busy machine, is 3.4 s. */
const MAX_GAP_MS = 5_000

/** What a program trusts, as a file that changes under it. */
const trust = async (cluster: KindCluster, ca: string): Promise<void> => {
  const client = await cluster.client({ env: [] })
  await client.exec(['sh', '-c', `printf %s "$0" >${CA_FILE}`, ca])
}

/** Changes the Secret, and has the kubelets look at it now: by themselves they do within a minute or so. */
const give = async ({ namespace }: KindCluster, pems: PemTexts): Promise<void> => {
  await namespace.apply(secretOf(pems))
  const look = `switchmaster.dev/look=${Math.round(performance.now())}`
  await namespace.kubectl('annotate', 'pods', '-l', 'app.kubernetes.io/name=switchmaster', '--overwrite', look)
}

const restart = ({ namespace }: KindCluster): Promise<string> =>
  namespace.kubectl('rollout', 'restart', ...SETS.map((name) => `statefulset/${name}`))

const restarted = async ({ namespace }: KindCluster): Promise<void> => {
  for (const name of SETS) await namespace.rolledOut('StatefulSet', name, { timeoutMs: 400_000 })
}

/** Waits until the last pod of each set, which is the first to restart, says that others refuse it. */
const refused = async ({ nodes, sentinels }: KindCluster): Promise<void> => {
  for (const pod of [...nodes.slice(-1), ...sentinels.slice(-1)]) {
    const says = async () => (await pod.log()).includes('refused by') || undefined
    await until(says, { timeoutMs: 120_000, everyMs: 500, what: `${pod.name} to be refused`, explain: () => pod.log() })
  }
}

/** Changes the Secret, and waits for what the settings page has an operator wait for. */
const taken = async (cluster: KindCluster, pems: PemTexts): Promise<void> => {
  const { nodes, sentinels } = cluster
  const said = () =>
    Promise.all(nodes.map(async (node) => (await node.wholeLog()).split('using the new certificate').length))
  const before = await said()
  const containers = sentinels.map(({ containerId }) => containerId)
  await give(cluster, pems)
  const done = async () =>
    ((await said()).every((times, index) => times > (before[index] ?? 0)) &&
      sentinels.every(({ containerId }, index) => containerId !== undefined && containerId !== containers[index])) ||
    undefined
  await until(done, { timeoutMs: 300_000, everyMs: 1_000, what: 'every pod to use the changed certificate' })
}

/** With the first certificates of a succession. The harness trusts both authorities from the beginning. */
const startFirst = async (start: Start): Promise<readonly [KindCluster, Succession]> => {
  let certificates!: Succession
  const cluster = await start({
    hint: 'authority',
    overlays: ['tls'],
    certificatesFor: async (namespace) => {
      certificates = await successionIn(namespace)
      return { ...certificates.first, ca: certificates.both }
    },
    amend: (objects) => [secretOf(certificates.first), ...objects],
  })
  await trust(cluster, certificates.first.ca)
  return [cluster, certificates]
}

const amid = (cluster: KindCluster, scenario: string, doing: () => Promise<unknown>) =>
  underWriters(cluster, {
    scenario,
    env: { REDIS_TLS_CA_FILE: CA_FILE },
    expected: { maxLost: 0, maxGapMs: MAX_GAP_MS },
    doing,
  })

test('another authority in one step, and kubectl rollout restart: it stands still until the old Secret is back', {
  timeout: 900_000,
}, async ({ start }) => {
  const [cluster, { first, other }] = await startFirst(start)
  await amid(cluster, 'another authority in one step, a restart, and the old one again', async () => {
    await give(cluster, other)
    await restart(cluster)
    await refused(cluster)
    await give(cluster, first)
    await restarted(cluster)
  })
})

test('another authority in three steps, and then a renewed certificate with kubectl rollout restart', {
  timeout: 1_500_000,
}, async ({ start }) => {
  const [cluster, { first, other, renewed, both }] = await startFirst(start)
  for (const [step, pems] of [
    ['both authorities', { ...first, ca: both }],
    ['the certificate of the other one', { ...other, ca: both }],
    ['the other one alone', other],
  ] as const) {
    await amid(cluster, step, async () => {
      await trust(cluster, pems.ca)
      await taken(cluster, pems)
    })
  }
  await amid(cluster, 'a renewed certificate, and a restart at once', async () => {
    await cluster.namespace.apply(secretOf(renewed))
    await restart(cluster)
    await restarted(cluster)
  })
  const shown = await cluster.namespace.exec('redis-0', ['cat', '/run/switchmaster/tls/tls.crt'])
  expect(shown.stdout).toBe(renewed.cert)
})

/** From its making on: the cluster has to be whole by then, and the writers at work. */
const VALID_S = 120

test('a certificate expires: open connections go on, and new ones are accepted once the Secret is renewed', {
  timeout: 900_000,
}, async ({ start }) => {
  let long!: PemTexts
  const cluster = await start({
    hint: 'expired',
    overlays: ['tls'],
    certificatesFor: async (namespace) => {
      const made = await expiringIn(namespace, VALID_S)
      long = made.long
      return made.short
    },
  })
  const ping = async (): Promise<string> => {
    const command = ['redis-cli', '--tls', '--cacert', '/tls/ca.crt', 'PING']
    const { stdout, stderr } = await cluster.namespace.exec('redis-0', command)
    return stdout + stderr
  }
  await underWriters(cluster, {
    scenario: 'a certificate that expires, and is renewed',
    expected: { maxLost: 0, switches: 0, maxGapMs: MAX_GAP_MS },
    doing: async () => {
      const expired = async () => (await ping()).includes('certificate verify failed') || undefined
      await until(expired, { timeoutMs: VALID_S * 1_000, everyMs: 1_000, what: 'the certificate to expire' })
      await taken(cluster, long)
    },
  })
  expect(await ping()).toBe('PONG\n')
})
