import { describe, expect, it } from 'vitest'
import { type ApplyOptions, apply } from '../../src/cluster/apply.js'
import { progressLine } from '../../src/cluster/progress.js'
import { render } from '../../src/render/render.js'
import { helmMissing, problemsOf } from './chart/helm.js'
import { type FakeKubernetes, fakeKubernetes } from './fake-kubernetes.js'
import { shell } from './scripts/shells.js'

type Quantity = string | number

const sized = (limit: Quantity | undefined, redisConf?: string, request = limit, name = 'redis'): ApplyOptions => {
  const value = { limits: { memory: limit }, requests: { memory: request } }
  const patch = JSON.stringify([{ op: 'replace', path: '/spec/template/spec/containers/0/resources', value }])
  return { namespace: 'shop', redisConf, patches: [{ target: { kind: 'StatefulSet', name }, patch }] }
}

const warningsOf = async ({ kubeConfig }: FakeKubernetes, options: ApplyOptions): Promise<string[]> => {
  const lines: string[] = []
  await apply(kubeConfig, {
    ...options,
    createNamespace: true,
    wait: false,
    onProgress: (event) => lines.push(progressLine(event)),
  })
  return lines.filter((line) => line.startsWith('warning: '))
}

/** A Kubernetes cluster in which these options were applied without the check. */
const running = (options: ApplyOptions): Promise<FakeKubernetes> => {
  const folders: Record<string, string> = {
    ConfigMap: '/api/v1/namespaces/shop/configmaps',
    StatefulSet: '/apis/apps/v1/namespaces/shop/statefulsets',
  }
  const objects = render(options).filter(({ kind }) => kind in folders)
  return fakeKubernetes({
    '/api/v1/namespaces/shop': {},
    ...Object.fromEntries(objects.map((object) => [`${folders[object.kind]}/${object.metadata.name}`, object])),
  })
}

describe('the memory settings of Redis', () => {
  it.each([
    [sized('63Mi'), /is 63Mi, .* at least 64Mi/],
    [sized('64M'), /is 61.04Mi, /],
    [sized(2 ** 25), /is 32Mi, /],
    [sized('256Mi', undefined, '0.5Gi'), /request of Redis, 512Mi, is above its limit of 256Mi/],
    [sized('512Mi', 'maxmemory 497mb'), /maxmemory to 497Mi, .* 512Mi allows at most 496Mi/],
    [sized('512Mi', 'maxmemory 1mb\r\n "MaxMemory"\t"4GB"\r\n'), /maxmemory to 4096Mi/],
    [sized('100Mi', 'repl-backlog-size 64mb'), /repl-backlog-size to 64Mi, .* maxmemory of 54.4Mi/],
    [sized('1Gi', 'repl-backlog-size 1g'), /maxmemory of 665.6Mi/],
    [sized(undefined, 'maxmemory 10mb\nrepl-backlog-size 10240kb'), /to 10Mi, .* maxmemory of 10Mi/],
    [sized('1Gi', 'maxmemory 512Mi\nmaxmemory 512mb'), /"maxmemory 512Mi" .* would stop Redis from starting/],
    [sized('1Gi', 'maxmemory 512mb # half'), /would stop Redis from starting/],
    [sized('8Gi', 'repl-backlog-size 0.5gb'), /would stop Redis from starting/],
    [sized('1Gi', 'client-output-buffer-limit replica 256mb 64Mi 60'), /would stop Redis from starting/],
    [sized('1Gi', 'proto-max-bulk-len 1Gi'), /would stop Redis from starting/],
    [sized('1Gi', 'maxmemory 512'), /512 bytes, which an empty server already uses/],
    [sized('128Mi', 'maxmemory 0\nrepl-backlog-size 1gb'), /does not fit into the memory limit of 128Mi/],
    [sized('128m', undefined, '128m', 'sentinel'), /sentinel container cannot start with a memory limit of 128m/],
  ])('are refused before anything changes, though they render: %#', async (options, message) => {
    await using kubernetes = await fakeKubernetes()
    expect(() => render(options)).not.toThrow()
    await expect(warningsOf(kubernetes, options)).rejects.toMatchObject({
      code: 'OPTIONS_INVALID',
      message: expect.stringMatching(message),
    })
    expect(kubernetes.changes).toEqual([])
  })

  it.each([
    sized('64Mi'),
    sized('512Mi', 'maxmemory 4gb\nmaxmemory 496mb\n# maxmemory 8gb\nmaxmemory-clients 1gb'),
    sized('512Mi', 'maxmemory 0\nrepl-backlog-size 64mb'),
    sized('1Gi', 'client-output-buffer-limit normal 0 0 0 replica 256mb 64MB 60'),
    sized(undefined, 'maxmemory 4gb', '8Gi'),
  ])('are applied without a warning if they fit: %#', async (options) => {
    await using kubernetes = await fakeKubernetes()
    expect(await warningsOf(kubernetes, options)).toEqual([])
  })

  it('get a warning if the cluster already runs with them, and a refusal if they change and still do not fit', async () => {
    await using kubernetes = await running(sized('512Mi', 'maxmemory 4gb'))
    await expect(warningsOf(kubernetes, sized('512Mi', 'maxmemory 8gb'))).rejects.toThrow('maxmemory to 8192Mi')
    expect(kubernetes.changes).toEqual([])
    const upgrade = { ...sized('0.5Gi', 'maxmemory 4gb\nsave ""'), replicas: 5 }
    expect(await warningsOf(kubernetes, upgrade)).toEqual([expect.stringContaining('maxmemory to 4096Mi')])
    expect(kubernetes.changes).toContain('PATCH /apis/apps/v1/namespaces/shop/statefulsets/redis')
  })

  it('are refused for a running cluster that does not have them yet', async () => {
    await using kubernetes = await running(sized('8Gi', 'maxmemory 4gb'))
    await expect(warningsOf(kubernetes, sized('512Mi', 'maxmemory 4gb'))).rejects.toThrow('at most 496Mi')
  })
})

// The two rules of the default cross between 170Mi and 171Mi. The largest backlog that a check accepts reveals its maxmemory.
describe.each([64, 170, 171, 8192])('the maxmemory that a pod derives from %iMi', { timeout: 60_000 }, (mebibytes) => {
  const memory = `${mebibytes}Mi`
  const backlog = (bytesTooMany: number): string => {
    const env = { MEMORY_LIMIT_BYTES: String(mebibytes * 2 ** 20), RUN_DIR: '/run/switchmaster', STATE_DIR: '/data' }
    const derived = shell(['sh'], ['core', 'core-memory'], 'is_redis_6() { false; }; memory_settings', { env })
    return `repl-backlog-size ${Number(/^maxmemory (\d+)/.exec(derived)?.[1]) - 2 ** 20 + bytesTooMany}`
  }

  it('is the one that the installer assumes, but for rounding', async () => {
    await using kubernetes = await fakeKubernetes()
    await expect(warningsOf(kubernetes, sized(memory, backlog(0)))).rejects.toThrow('no room for data')
    expect(await warningsOf(kubernetes, sized(memory, backlog(-2)))).toEqual([])
  })

  it('is the one that the chart assumes, but for rounding', async (ctx) => {
    if (helmMissing) ctx.skip('needs Helm')
    const check = (configuration: string) =>
      problemsOf({ auth: { enabled: false }, replica: { configuration, resources: { limits: { memory } } } })
    expect(await check(backlog(0))).toEqual([expect.stringContaining('no room for data')])
    expect(await check(backlog(-2))).toEqual([])
  })
})
