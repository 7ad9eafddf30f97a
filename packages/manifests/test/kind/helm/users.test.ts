import { mkdtempDisposable, readFile, symlink, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { delimiter, dirname, join } from 'node:path'
import type { V1EnvVar } from '@kubernetes/client-node'
import { expect, inject, onTestFinished, test } from 'vitest'
import { parse } from 'yaml'
import { until } from '../../../../e2e/src/base/wait.js'
import { openApi } from '../../../../e2e/src/clusters/kind/api.js'
import type { KindWriters } from '../../../../e2e/src/clusters/kind/client-pod.js'
import { type KindNamespace, openNamespace } from '../../../../e2e/src/clusters/kind/namespace.js'
import { output } from '../../../../e2e/src/clusters/kind/run-tool.js'
import { checkoutOf } from '../overlays/stored-data.js'
import { CHART, HELMS, helmIn, plugin, ROOT, SMALL, WAIT } from './helm.js'
import { expectKept, openClient } from './writes.js'

const kubeconfig = inject('kubeconfig')
const GUIDE = await readFile(join(ROOT, 'docs/kubernetes.md'), 'utf8')

/** The first code block of the guide that has this text. */
const blockWith = (text: string): string =>
  [...GUIDE.matchAll(/^```\w+\n(.*?)^```/gms)].find(([, block]) => block?.includes(text))?.[1] ?? ''

/** The variables of the guide's application. */
const APPLICATION: V1EnvVar[] = parse(blockWith('kind: Deployment')).spec.template.spec.containers[0].env

const podsOf = (set: string): string[] => [0, 1, 2].map((index) => `orders-${set}-${index}`)

/** Runs commands as a user types them, in a folder with the charts and the guide's values. */
const typeIn = async (space: KindNamespace, helm: string, commands: string): Promise<void> => {
  await using folder = await mkdtempDisposable(join(tmpdir(), 'switchmaster-guide-'))
  await symlink(join(ROOT, 'charts'), join(folder.path, 'charts'))
  // The guide requires three nodes, and this cluster has two workers.
  await writeFile(join(folder.path, 'values.yaml'), blockWith('existingSecret').replace(': hard', ': soft'))
  const script = commands
    .replace(/^kubectl create namespace .*/, '')
    .replaceAll('--namespace shop', `--namespace ${space.name}`)
  const variables = [`KUBECONFIG=${kubeconfig}`, `PATH=${dirname(helm)}${delimiter}${process.env.PATH}`]
  await output('env', [...variables, 'sh', '-ec', script], { cwd: folder.path, timeoutMs: 500_000 })
}

const secretIn = async (space: KindNamespace): Promise<Record<string, string>> => {
  const { data = {} } = await space.api.core.readNamespacedSecret({ namespace: space.name, name: 'redis-auth' })
  return Object.fromEntries(Object.entries(data).map(([key, value]) => [key, atob(value)]))
}

const progress = (writers: KindWriters): Promise<void> => writers.acknowledge(200, { timeoutMs: 60_000 })

/** Starts a pod with these variables, in which the guide's durable client writes. */
const startApplication = async (space: KindNamespace, name: string, env: V1EnvVar[]): Promise<KindWriters> => {
  const client = await openClient(space, { name, env })
  onTestFinished(() => client.close())
  const writers = await client.write({ durable: true, key: name, count: 4, restMs: 50 })
  await progress(writers)
  return writers
}

/** The kubelet takes a minute or two to update a mounted Secret. */
const awaitLogs = async (space: KindNamespace, set: string, lines: readonly string[]): Promise<void> => {
  for (const pod of podsOf(set)) {
    let log = ''
    const look = async (): Promise<true | undefined> => {
      log = await space.kubectl('logs', pod, '--container', set)
      return lines.every((line) => log.includes(line)) || undefined
    }
    await until(look, { timeoutMs: 300_000, everyMs: 2_000, what: `${pod} to log ${lines}`, explain: () => log })
  }
}

/** The reply of a pod's own server to a user. */
const replyTo = async (
  space: KindNamespace,
  pod: string,
  [user, password]: readonly [string, string],
  ...command: string[]
): Promise<string> => {
  const port = pod.includes('sentinel') ? '26379' : '6379'
  const login = ['--no-auth-warning', '--user', user, '--pass', password]
  const { stdout, stderr } = await space.exec(pod, ['redis-cli', '-p', port, ...login, ...command])
  return (stderr + stdout).trim()
}

/** Each key of the Secret with its user and that user's StatefulSet. */
const LOGINS = [
  ['password', 'default', 'redis'],
  ['sentinel-password', 'default', 'sentinel'],
  ['program-password', 'program', 'redis'],
  ['listener-password', 'listener', 'sentinel'],
] as const

test.for(HELMS)(
  "Helm $major: the guide's install and a change of every password lose and reject no write of the application",
  { timeout: 1_800_000 },
  async ({ program }) => {
    await using space = await openNamespace(openApi(kubeconfig), kubeconfig, { name: 'helm-passwords' })
    await typeIn(space, program, blockWith('helm install'))
    const old = await secretIn(space)
    expect(new Set(Object.values(old)).size).toBe(4)
    expect(APPLICATION.flatMap(({ valueFrom }) => valueFrom?.secretKeyRef?.key ?? [])).toEqual([
      'program-password',
      'listener-password',
    ])
    const before = await startApplication(space, 'before', APPLICATION)
    const [asProgram, asListener] = [
      ['program', old['program-password'] ?? ''],
      ['listener', old['listener-password'] ?? ''],
    ] as const
    expect(await replyTo(space, 'orders-redis-0', asProgram, 'FLUSHALL')).toContain('NOPERM')
    expect(await replyTo(space, 'orders-sentinel-0', asListener, 'SENTINEL', 'FAILOVER', 'mymaster')).toContain(
      'NOPERM',
    )

    // The steps of "Password rotation" in docs/security.md.
    const stringData = Object.fromEntries(LOGINS.map(([key]) => [key, `new ${key}`]))
    await space.kubectl('patch', 'secret', 'redis-auth', '--patch', JSON.stringify({ stringData }))
    const using = (...keys: string[]) => ['password', 'sentinel-password', ...keys].map((key) => `using the new ${key}`)
    await awaitLogs(space, 'redis', using('program-password'))
    await awaitLogs(space, 'sentinel', using('listener-password'))
    const cluster = { space, prefix: 'orders', password: 'new password' }
    const after = await startApplication(space, 'after', APPLICATION)
    await progress(before)
    expect(await expectKept(cluster, before)).toEqual([])
    await plugin(space, 'restart')
    await progress(after)
    expect(await expectKept(cluster, after)).toEqual([])

    for (const [key, user, set] of LOGINS)
      for (const pod of podsOf(set)) {
        expect(await replyTo(space, pod, [user, `new ${key}`], 'PING'), `${key} on ${pod}`).toBe('PONG')
        expect(await replyTo(space, pod, [user, old[key] ?? ''], 'PING'), `${key} on ${pod}`).toContain('WRONGPASS')
      }
  },
)

/** Secrets of 0.4.0. With keys of other names, the pods mount only the keys that the chart lists. */
const SECRETS = [
  { format: 'its own', keys: ['password', 'sentinel-password'], values: 'auth.existingSecret=redis-auth' },
  {
    format: "bitnami's",
    keys: ['redis-password', 'redis-password'],
    values: 'auth.existingSecret=redis-auth,auth.existingSecretPasswordKey=redis-password,haproxy.enabled=true',
  },
] as const

test.for(SECRETS.flatMap((secret) => HELMS.map((helm) => ({ ...secret, ...helm }))))(
  'Helm $major: a release of 49e84382 with a Secret in $format format upgrades under writers, and gains the users without a restart',
  { timeout: 1_800_000 },
  async ({ program, keys, values }) => {
    await using old = await checkoutOf('49e84382')
    await using space = await openNamespace(openApi(kubeconfig), kubeconfig, { name: 'helm-users' })
    const helm = helmIn(space, program)
    const stored = Object.fromEntries(keys.map((key) => [key, `old ${key}`]))
    await space.kubectl(
      'create',
      'secret',
      'generic',
      'redis-auth',
      ...Object.entries(stored).map((pair) => `--from-literal=${pair.join('=')}`),
    )
    await helm('install', 'orders', join(old.folder, 'charts/switchmaster'), ...SMALL, '--set', values, ...WAIT)
    const cluster = { space, prefix: 'orders', password: `old ${keys[0]}` }
    const administrator = await startApplication(space, 'administrator', [
      { name: 'REDIS_SENTINELS', value: 'orders-redis-sentinel:26379' },
      { name: 'REDIS_PASSWORD', value: `old ${keys[0]}` },
      { name: 'REDIS_SENTINEL_PASSWORD', value: `old ${keys[1]}` },
    ])

    const notes = await helm('upgrade', 'orders', CHART, '--reuse-values', ...WAIT)
    for (const set of ['sentinel', 'redis'])
      await space.rolledOut('StatefulSet', `orders-${set}`, { timeoutMs: 400_000 })
    await progress(administrator)
    expect(await secretIn(space)).toEqual(stored)
    await helm('test', 'orders')

    const containers = async () =>
      (await space.pods('app.kubernetes.io/component in (redis,sentinel)')).flatMap(({ status }) =>
        status?.containerStatuses?.map(({ containerID }) => containerID),
      )
    const running = await containers()
    expect(notes).toContain('has no key program-password and no key listener-password')
    await typeIn(space, program, /^ +password\(\).*\n.*/m.exec(notes)?.[0] ?? 'false')
    await awaitLogs(space, 'redis', ['using the new program-password'])
    await awaitLogs(space, 'sentinel', ['using the new listener-password'])
    const application = await startApplication(space, 'application', APPLICATION)
    expect(await containers()).toEqual(running)
    if (values.includes('haproxy')) {
      const login = ['program', (await secretIn(space))['program-password'] ?? ''] as const
      const write = ['-h', 'orders-redis-haproxy', 'SET', 'through', 'it']
      expect(await replyTo(space, 'orders-redis-0', login, ...write)).toBe('OK')
    }
    for (const writers of [administrator, application]) expect(await expectKept(cluster, writers)).toEqual([])
  },
)
