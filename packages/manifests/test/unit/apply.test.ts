import { describe, expect, it } from 'vitest'
import { type ApplyOptions, apply } from '../../src/cluster/apply.js'
import type { Progress } from '../../src/cluster/progress.js'
import { remove } from '../../src/cluster/remove.js'
import { ManifestsError } from '../../src/errors.js'
import { fakeKubernetes } from './fake-kubernetes.js'

const refusal = (promise: Promise<unknown>): Promise<string> =>
  promise.then(
    () => 'done',
    (error) => {
      if (error instanceof ManifestsError) return `${error.code} ${error.message}`
      throw error
    },
  )

const NAMESPACE = '/api/v1/namespaces/shop'
const options = (more: ApplyOptions = {}): ApplyOptions => ({ namespace: 'shop', wait: false, ...more })
const secret = (...keys: string[]) => ({ data: Object.fromEntries(keys.map((key) => [key, 'eA=='])) })

describe('apply', () => {
  it('makes the namespace, has every object looked at, and then applies them', async () => {
    await using kubernetes = await fakeKubernetes()
    const { objects } = await apply(kubernetes.kubeConfig, options({ createNamespace: true }))
    const [first, ...others] = kubernetes.changes
    expect(first).toBe('POST /api/v1/namespaces')
    expect(others.map((change) => change.endsWith('(dry run)'))).toEqual(
      [true, false].flatMap((dry) => objects.map(() => dry)),
    )
  })

  it('has the kubelet refresh the last pod after a scale-down to one, and only warns if it may not', async () => {
    await using kubernetes = await fakeKubernetes({ [NAMESPACE]: {} })
    kubernetes.fault = (request) => (request === `PATCH ${NAMESPACE}/pods/redis-0` ? { status: 403 } : undefined)
    const told: Progress[] = []
    for (const replicas of [3, 1])
      await apply(kubernetes.kubeConfig, options({ replicas, noPassword: true, onProgress: (one) => told.push(one) }))
    expect(told.filter(({ type }) => type === 'warning')).toEqual([
      { type: 'warning', message: expect.stringContaining('redis-0 may refuse writes') },
    ])
  })

  it('makes no namespace for a cluster whose Secret cannot be there', async () => {
    await using kubernetes = await fakeKubernetes()
    for (const more of [{ overlays: ['tls'] }, { secret: 'mine' }])
      expect(await refusal(apply(kubernetes.kubeConfig, options({ createNamespace: true, ...more })))).toMatch(
        /^SECRET_MISSING The pods need the Secret (redis-tls|mine), but there is no namespace shop yet/,
      )
    expect(kubernetes.changes).toEqual([])
  })

  it('changes nothing where a key of a Secret is missing, and names it', async () => {
    await using kubernetes = await fakeKubernetes({
      [NAMESPACE]: {},
      [`${NAMESPACE}/secrets/redis-tls`]: secret('tls.crt', 'tls.key'),
      [`${NAMESPACE}/secrets/mine`]: secret('password'),
    })
    expect(await refusal(apply(kubernetes.kubeConfig, options({ overlays: ['tls'] })))).toMatch(
      /^SECRET_MISSING The Secret redis-tls .* has no key ca\.crt: /,
    )
    expect(await refusal(apply(kubernetes.kubeConfig, options({ secret: 'mine' })))).toMatch(
      /^SECRET_MISSING The Secret mine .* has no key sentinel-password: /,
    )
    expect(kubernetes.changes).toEqual([])
  })

  it("changes nothing where a live password is empty or shared, and warns if the applications' users are missing", async () => {
    await using kubernetes = await fakeKubernetes({ [NAMESPACE]: {} })
    const told: Progress[] = []
    const applyWith = (texts: Record<string, string>, more: ApplyOptions = {}) => {
      const entries = Object.entries({ password: 'a', 'sentinel-password': 'b', ...texts })
      const data = Object.fromEntries(entries.map(([key, text]) => [key, btoa(text)]))
      kubernetes.objects.set(`${NAMESPACE}/secrets/redis-auth`, { data })
      return refusal(apply(kubernetes.kubeConfig, options({ ...more, onProgress: (event) => told.push(event) })))
    }
    for (const key of ['password', 'sentinel-password', 'program-password'])
      expect(await applyWith({ [key]: '\n' })).toMatch(new RegExp(`^SECRET_MISSING The key ${key} .* is empty`))
    expect(await applyWith({ 'program-password': 'b' })).toMatch(/^OPTIONS_INVALID .* an administrator's password/)
    expect(kubernetes.changes).toEqual([])

    const patches = [
      { patch: '{ apiVersion: v1, kind: ConfigMap, metadata: { name: redis-config }, data: { auth: redis } }' },
    ]
    expect(await applyWith({ 'sentinel-password': '' }, { patches })).toBe('done')
    expect(told.filter(({ type }) => type === 'warning')).toEqual([
      { type: 'warning', message: expect.stringContaining('no key program-password and no key listener-password') },
    ])
  })

  it('leaves alone what another application has under the same name', async () => {
    const theirs = {
      metadata: { labels: { 'app.kubernetes.io/name': 'redis', 'app.kubernetes.io/instance': 'redis' } },
    }
    const service = `${NAMESPACE}/services/redis-headless`
    await using kubernetes = await fakeKubernetes({ [NAMESPACE]: {}, [service]: theirs })
    expect(await refusal(apply(kubernetes.kubeConfig, options()))).toMatch(
      /^OPTIONS_INVALID In the namespace shop, another application uses these names: Service redis-headless \(/,
    )
    expect(kubernetes.changes).toEqual([])
    // What kubectl has applied of these manifests is taken over.
    kubernetes.objects.set(service, { metadata: { labels: { 'app.kubernetes.io/name': 'switchmaster' } } })
    expect(await refusal(apply(kubernetes.kubeConfig, options()))).toBe('done')
  })

  it('changes nothing where there is no such StorageClass, unless somebody has made volumes of that name', async () => {
    const classes = '/apis/storage.k8s.io/v1/storageclasses'
    await using kubernetes = await fakeKubernetes({ [NAMESPACE]: {}, [`${classes}/standard`]: {} })
    expect(await refusal(apply(kubernetes.kubeConfig, options({ storageClass: 'fast' })))).toMatch(
      /^OPTIONS_INVALID There is no StorageClass fast: /,
    )
    expect(kubernetes.changes).toEqual([])
    expect(await refusal(apply(kubernetes.kubeConfig, options({ storageClass: 'standard' })))).toBe('done')
    // Volumes that are there keep their class.
    for (const name of ['redis', 'sentinel'])
      kubernetes.objects.delete(`/apis/apps/v1/namespaces/shop/statefulsets/${name}`)
    kubernetes.objects.set('/api/v1/persistentvolumes/by-hand', { metadata: {}, spec: { storageClassName: 'fast' } })
    expect(await refusal(apply(kubernetes.kubeConfig, options({ storageClass: 'fast' })))).toBe('done')
  })

  it('makes a password for a new cluster that is given none, and leaves the Secret of one that is there', async () => {
    await using kubernetes = await fakeKubernetes({ [NAMESPACE]: {} })
    const told: Progress[] = []
    const makes = options({ onProgress: (event) => told.push(event) })
    await apply(kubernetes.kubeConfig, makes)
    expect(told.at(-1)).toEqual({ type: 'password-made', name: 'redis-auth' })
    const made = kubernetes.objects.get(`${NAMESPACE}/secrets/redis-auth`) as { data: Record<string, string> }
    expect(Buffer.from(made.data.password ?? '', 'base64').toString()).toMatch(/^[\w-]{32}$/)
    expect(made.data['sentinel-password']).toBe(made.data.password)
    expect(new Set(Object.values(made.data)).size).toBe(3)
    await apply(kubernetes.kubeConfig, makes)
    expect(kubernetes.objects.get(`${NAMESPACE}/secrets/redis-auth`)).toEqual(made)
    expect(told.filter(({ type }) => type === 'password-made')).toHaveLength(1)
  })

  it.each([Number.NaN, -1, '5' as unknown as number])('has nothing to do with a timeout of %s', async (timeoutMs) => {
    await using kubernetes = await fakeKubernetes({ [NAMESPACE]: {} })
    const expected = /^OPTIONS_INVALID timeoutMs must be a number of milliseconds/
    expect(await refusal(apply(kubernetes.kubeConfig, options({ timeoutMs })))).toMatch(expected)
    expect(await refusal(remove(kubernetes.kubeConfig, { namespace: 'shop', timeoutMs }))).toMatch(expected)
    expect(kubernetes.changes).toEqual([])
  })
})
