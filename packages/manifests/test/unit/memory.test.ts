import { describe, expect, it } from 'vitest'
import { type ApplyOptions, apply } from '../../src/cluster/apply.js'
import { progressLine } from '../../src/cluster/progress.js'
import { render } from '../../src/render/render.js'
import { type FakeKubernetes, fakeKubernetes } from './fake-kubernetes.js'

type Quantity = string | number

const sized = (limit: Quantity | undefined, redisConf?: string, request = limit): ApplyOptions => {
  const value = { limits: { memory: limit }, requests: { memory: request } }
  const patch = JSON.stringify([{ op: 'replace', path: '/spec/template/spec/containers/0/resources', value }])
  return { namespace: 'shop', redisConf, patches: [{ target: { kind: 'StatefulSet', name: 'redis' }, patch }] }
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
