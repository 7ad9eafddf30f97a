import { once } from 'node:events'
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { KindNamespace, openApi, openNamespace, startKind } from '../../src/index.js'

/** A stand-in for the Kubernetes API that records requests, knows no pod, and already has every namespace named `taken-…`. */
const apiServer = async (): Promise<{ kubeconfig: string; requests: string[] }> => {
  const requests: string[] = []
  const server = createServer(async (request, response) => {
    const body = Buffer.concat(await request.toArray()).toString()
    const path = request.url?.split('?')[0]
    requests.push(`${request.method} ${path} ${request.headers['content-type'] ?? ''}`.trim())
    const reply = (status: number, json: string) =>
      response.writeHead(status, { 'content-type': 'application/json' }).end(json)
    const resources = [{ name: 'configmaps', kind: 'ConfigMap', namespaced: true }]
    if (path === '/api/v1') reply(200, JSON.stringify({ groupVersion: 'v1', resources }))
    else if (body.includes('taken-')) reply(409, '{}')
    else reply(path?.includes('/pods/') ? 404 : 200, body || '{}')
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const folder = await mkdtemp(join(tmpdir(), 'switchmaster-api-'))
  onTestFinished(async () => {
    server.close().closeAllConnections()
    await rm(folder, { recursive: true })
  })
  const cluster = {
    server: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    'insecure-skip-tls-verify': true,
  }
  const kubeconfig = join(folder, 'kubeconfig')
  await writeFile(
    kubeconfig,
    JSON.stringify({
      'current-context': 'test',
      clusters: [{ name: 'test', cluster }],
      users: [{ name: 'test', user: {} }],
      contexts: [{ name: 'test', context: { cluster: 'test', user: 'test' } }],
    }),
  )
  return { kubeconfig, requests }
}

it('the deprecated Kubernetes exports of the main entry point reach the API', async () => {
  const { kubeconfig, requests } = await apiServer()
  const namespace = await openNamespace(openApi(kubeconfig), kubeconfig, { exactName: 'shop' })
  expect(namespace).toBeInstanceOf(KindNamespace)
  expect(await namespace.pod('missing')).toBeUndefined()
  await namespace.applyYaml('{ apiVersion: v1, kind: ConfigMap, metadata: { name: settings } }')
  expect(requests).toContain('PATCH /api/v1/namespaces/shop/configmaps/settings application/apply-patch+yaml')
  await expect(startKind({ kubeconfig, kindCluster: 'none', hint: 'taken' })).rejects.toThrow(
    /namespace taken-\w+ already/,
  )
})
