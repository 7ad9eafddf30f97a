import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { makeCertificates } from '../../../e2e/src/clusters/certificates.js'
import { runs } from '../unit/scripts/shells.js'
import { SCRIPTS, ScriptedCluster } from './scripted-cluster.js'
import type { ScriptedPod } from './scripted-pod.js'

const SOON = { timeout: 60_000, interval: 1_000 }

/** Starts a pod whose scripts run in a mount namespace, where its own /etc/hosts is the only source of names. */
const startWithoutDns = (pod: ScriptedPod, folder: string): void => {
  mkdirSync(folder)
  const files = { hosts: '127.0.0.1 localhost\n', 'nsswitch.conf': 'hosts: files\n' }
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text)
  const mounts = Object.keys(files).map((name) => `mount --bind "${folder}/${name}" /etc/${name}`)
  for (const script of [`${pod.kind}-start.sh`, 'switchmaster.sh'])
    writeFileSync(
      join(folder, script),
      `export SCRIPTS="${SCRIPTS}"
      exec unshare -rm sh -c '${mounts.join(' && ')} && exec sh "$@"' sh "$SCRIPTS/${script}" "$@"`,
    )
  pod.start({ SCRIPTS: folder, ANNOUNCE: 'hostnames', CLUSTER_DOMAIN: 'test', SWITCHMASTER_HOSTS_FILE: '/etc/hosts' })
}

test('with TLS and no DNS, the pods start, survive a lost machine and announce their names', async (context) => {
  if (!runs('unshare', '-rm', 'mount', '--bind', '/dev/null', '/etc/nsswitch.conf'))
    context.skip('needs glibc and the right to create a mount namespace')
  await using cluster = await ScriptedCluster.prepare()
  cluster.setCertificates(await makeCertificates(join(cluster.config, 'certificates'), '*.local.svc.test'))
  for (const pod of cluster.pods) startWithoutDns(pod, join(cluster.config, pod.name))
  const status = () => (cluster.sentinels[1] as ScriptedPod).run('switchmaster.sh', 'status')
  await expect.poll(status, SOON).toEqual({ code: 0, output: expect.stringContaining('master: redis-0 ') })

  using _master = cluster.nodes[0]?.stop()
  using _sentinel = cluster.sentinels[0]?.stop()
  await expect
    .poll(() => cluster.sentinels[1]?.ask('SENTINEL', 'GET-MASTER-ADDR-BY-NAME', 'mymaster'), SOON)
    .toContainEqual(expect.stringMatching(/^redis-[12]\.local\.svc\.test$/))
  // The new master accepts writes only once the other replica has found it.
  await expect.poll(() => Promise.any(cluster.nodes.slice(1).map((pod) => pod.ask('SET', 'a', 1))), SOON).toBe('OK')
})
