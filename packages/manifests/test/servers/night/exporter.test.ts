import { spawnSync } from 'node:child_process'
import { mkdir, mkdtempDisposable, readFile, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { until } from '../../../../e2e/src/base/wait.js'
import { makeCertificates } from '../../../../e2e/src/clusters/certificates.js'
import { Link } from '../../../../e2e/src/clusters/link.js'
import { freePorts } from '../../../../e2e/src/clusters/local/ports.js'
import { render } from '../../../src/render/render.js'
import { runScript } from '../run-script.js'
import { BASE, SCRIPTS, ScriptedCluster } from '../scripted-cluster.js'
import type { ScriptedPod } from '../scripted-pod.js'
import { EXPORTER, type Served, serve } from './served.js'

/** The init container and the exporter of the manifests, with this pod's port and a folder as their volume. */
const containersOf = ({ kind, port }: ScriptedPod, overlays: readonly string[], volume: string) => {
  const set = render({ overlays }).find((one) => one.kind === 'StatefulSet' && one.metadata.name === kind)
  const { containers = [], initContainers = [] } = (set?.kind === 'StatefulSet' && set.spec?.template.spec) || {}
  const local = (text = ''): string => text.replace(/:2?6379$/, `:${port}`).replace('/run/exporter', volume)
  const [init, exporter] = ['exporter-password', 'exporter'].map((name) => {
    const { env = [], command = [] } = [...containers, ...initContainers].find((one) => one.name === name) ?? {}
    return { env: Object.fromEntries(env.map(({ name, value }) => [name, local(value)])), args: command.slice(2) }
  })
  return {
    init: () => runScript(join(SCRIPTS, 'exporter-password.sh'), init?.args.map(local) ?? [], init?.env ?? {}),
    env: exporter?.env ?? {},
  }
}

const startPod = async (pod: ScriptedPod, overlays: readonly string[], volume: string): Promise<void> => {
  await rm(volume, { recursive: true, force: true })
  await mkdir(volume)
  expect(await containersOf(pod, overlays, volume).init()).toEqual({ code: 0, output: '' })
  pod.start({ EXPORTER_DIR: volume })
}

const scrape = (exporter: Served): Promise<string> =>
  until(() => exporter.text('/metrics'), { timeoutMs: 10_000, what: 'the exporter to answer' })

/** The metrics that the alerts and the dashboard read. */
const usedMetrics = async (): Promise<string[]> => {
  const files = ['alerts.yaml', 'dashboard.json'].map((name) => join(BASE, '../components/metrics', name))
  const texts = await Promise.all(files.map((file) => readFile(file, 'utf8')))
  return [...new Set(texts.join('\n').match(/\bredis_[a-z_]+/g))]
}

test("the exporter's user reads no data and no settings, and a new pod has a new password", async () => {
  await using cluster = await ScriptedCluster.prepare({}, 'admin')
  await using folder = await mkdtempDisposable(join(tmpdir(), 'switchmaster-exporter-'))
  const volumeOf = ({ name }: ScriptedPod): string => join(folder.path, name)
  const passwordOf = (pod: ScriptedPod): Promise<string> => readFile(join(volumeOf(pod), 'password'), 'utf8')
  const ask = async ({ host, port }: ScriptedPod, password: string, line: string): Promise<unknown> => {
    const link = new Link({ host, port, password: 'admin' })
    using _ = { [Symbol.dispose]: () => link.drop() }
    const [command = '', ...args] = line.split(' ')
    await link.ask('AUTH', 'exporter', password)
    return await link.ask(command, ...args)
  }
  for (const pod of cluster.pods) await startPod(pod, ['metrics'], volumeOf(pod))
  const master = await cluster.healthy()
  expect(new Set(await Promise.all(cluster.pods.map(passwordOf))).size).toBe(6)

  const refused = {
    redis: ['GET a', 'SCAN 0', 'CONFIG GET *', 'SLOWLOG GET', 'CLIENT LIST', 'PUBLISH a b', 'EVAL return 0'],
    sentinel: ['SENTINEL CONFIG GET *', 'SENTINEL FAILOVER mymaster', 'SENTINEL RESET *', 'PUBLISH a b'],
  }
  for (const pod of [
    ...cluster.nodes.filter((node) => node !== master).slice(0, 1),
    ...cluster.sentinels.slice(0, 1),
  ]) {
    const first = await passwordOf(pod)
    for (const line of refused[pod.kind]) await expect(ask(pod, first, line), line).rejects.toThrow(/NOPERM/)
    await containersOf(pod, ['metrics'], volumeOf(pod)).init()
    expect(await passwordOf(pod)).toBe(first)

    await pod.kill()
    await startPod(pod, ['metrics'], volumeOf(pod))
    await cluster.healthy()
    expect(await ask(pod, await passwordOf(pod), 'PING')).toBe('PONG')
    await expect(ask(pod, first, 'PING')).rejects.toThrow(/WRONGPASS/)
  }
})

test.for([
  { password: 'admin', overlays: ['metrics'] },
  { password: '', overlays: ['metrics'] },
  { password: 'admin', overlays: ['metrics', 'tls'] },
])(
  'the exporters report every metric of the alerts and the dashboard: $overlays, password $password',
  async ({ password, overlays }, context) => {
    if (EXPORTER === undefined) return context.skip('redis_exporter is not installed')
    // A distribution's exporter is older than that of the manifests, and ignores some of their variables.
    const isCurrent = String(spawnSync(EXPORTER, ['--help']).stderr).includes('exclude-slowlog-metrics')
    await using stack = new AsyncDisposableStack()
    const folder = stack.use(await mkdtempDisposable(join(tmpdir(), 'switchmaster-exporter-'))).path
    const cluster = stack.use(await ScriptedCluster.prepare({}, password))
    if (overlays.includes('tls')) cluster.setCertificates(await makeCertificates(join(folder, 'tls')))
    for (const pod of cluster.pods) await startPod(pod, overlays, join(folder, pod.name))
    await cluster.healthy()

    const pages: string[] = []
    for (const pod of cluster.pods) {
      const [port = 0] = await freePorts('127.0.0.1', 1)
      const exporter = stack.use(serve(EXPORTER, port, [], containersOf(pod, overlays, join(folder, pod.name)).env))
      pages.push(await scrape(exporter))
      expect(pages.at(-1)).toContain('\nredis_up 1\n')
      if (!isCurrent) continue
      await expect(exporter.text('/scrape')).rejects.toThrow('/scrape: 404')
      expect(await pod.ask('ACL', 'LOG')).toEqual([])
      await exporter[Symbol.asyncDispose]()
      expect(exporter.log()).not.toMatch(/level=(error|warn)/i)
    }
    const isMissing = (name: string): boolean => !new RegExp(`^${name}[ {]`, 'm').test(pages.join('\n'))
    expect((await usedMetrics()).filter(isMissing)).toEqual([])
  },
)
