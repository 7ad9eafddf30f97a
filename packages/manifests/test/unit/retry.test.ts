import { connect as dial } from 'node:net'
import { text } from 'node:stream/consumers'
import { describe, expect, it } from 'vitest'
import { apply } from '../../src/cluster/apply.js'
import { connect, create, request } from '../../src/cluster/connection.js'
import { execScript } from '../../src/cluster/exec.js'
import { remove } from '../../src/cluster/remove.js'
import { openTunnel } from '../../src/operate/forward/tunnel.js'
import type { LiveCluster } from '../../src/operate/live-cluster.js'
import { doing } from '../../src/operate/steps.js'
import { type Fault, fakeKubernetes } from './fake-kubernetes.js'

const SHOP = '/api/v1/namespaces/shop'
const signal = new AbortController().signal

/** A server that fails the first `times` requests, and a connection whose clock only records its sleeps. */
const failing = async (fault: Fault, times = Number.POSITIVE_INFINITY, timeoutMs?: number) => {
  const kubernetes = await fakeKubernetes({ [SHOP]: {} })
  let requests = 0
  kubernetes.fault = () => (requests++ < times ? fault : undefined)
  const sleeps: number[] = []
  const clock = {
    now: () => sleeps.reduce((sum, ms) => sum + ms, 0),
    sleep: async (ms: number) => void sleeps.push(ms),
  }
  const connection = await connect(kubernetes.kubeConfig, timeoutMs, clock)
  const read = (until = signal) =>
    request(connection, 'it', () => connection.core.readNamespace({ name: 'shop' }), until)
  return Object.assign(kubernetes, { connection, sleeps, read })
}

const BACKOFF = [250, 500, 1000, 2000, 4000]

describe('a request', () => {
  it.each<[Fault, number[]]>([
    [{ status: 429, retryAfter: '3' }, [3000, 3000]],
    [{ status: 500, retryAfter: '1' }, [1000, 1000]],
    [{ status: 429 }, [250, 500]],
    [{ status: 502 }, [250, 500]],
    [{ status: 503, retryAfter: 'soon' }, [250, 500]],
    [{}, [250, 500]],
  ])('is retried after %j', async (fault, sleeps) => {
    await using server = await failing(fault, 2)
    await server.read()
    expect(server.sleeps).toEqual(sleeps)
  })

  it.each<[Fault, string, number[]]>([
    [{ status: 429, retryAfter: '1' }, 'REFUSED', Array(10).fill(1000)],
    [{ status: 429, retryAfter: '25' }, 'REFUSED', [25_000, 25_000]],
    [{ status: 429, retryAfter: '3600' }, 'REFUSED', []],
    [{ status: 500 }, 'REFUSED', BACKOFF],
    [{}, 'CLUSTER_UNREACHABLE', BACKOFF],
    [{ status: 403, retryAfter: '1' }, 'REFUSED', []],
    [{ status: 422 }, 'REFUSED', []],
    [{ status: 501 }, 'REFUSED', []],
  ])('fails with a lasting %j', async (fault, code, sleeps) => {
    await using server = await failing(fault)
    await expect(server.read()).rejects.toMatchObject({ code })
    expect(server.sleeps).toEqual(sleeps)
  })

  it("is not retried for longer than the command's timeout", async () => {
    await using server = await failing({ status: 429, retryAfter: '2' }, 99, 5000)
    await expect(server.read()).rejects.toThrow('status 429')
    expect(server.sleeps).toEqual([2000, 2000])
  })

  it('is aborted while it waits for its retry', async () => {
    await using server = await failing({ status: 429, retryAfter: '50' })
    const controller = new AbortController()
    const clock = (await connect(server.kubeConfig)).clock
    const sleep = (ms: number, until: AbortSignal) => {
      queueMicrotask(() => controller.abort(new Error('enough')))
      return clock.sleep(ms, until)
    }
    Object.assign(server.connection.clock, { sleep })
    await expect(server.read(controller.signal)).rejects.toThrow('enough')
  })

  it('creates an object once if the response is lost, and reports one that already existed', async () => {
    await using server = await failing({ status: 504, isExecuted: true }, 1)
    const post = () => server.connection.core.createNamespace({ body: { metadata: { name: 'new' } } })
    await create(server.connection, 'it', post, signal)
    expect(server.changes).toEqual(['POST /api/v1/namespaces'])
    await expect(create(server.connection, 'it', post, signal)).rejects.toThrow('status 409')
  })
})

describe('a stream', () => {
  it.each([
    [429, BACKOFF],
    [503, BACKOFF],
    [502, []],
    [403, []],
  ])('whose handshake gets %i is retried only if the command cannot have started', async (status, sleeps) => {
    await using server = await failing({ status })
    const pod = { metadata: { name: 'redis-0', namespace: 'shop' } }
    await expect(execScript(server.connection, pod, 'redis', 'true', 20_000)).rejects.toThrow(`response: ${status}`)
    expect(server.sleeps.splice(0)).toEqual(sleeps)
    const tunnel = await openTunnel({ connection: server.connection, namespace: 'shop' } as LiveCluster, 'redis-0', 1)
    await text(dial(tunnel.localPort, '127.0.0.1'))
    tunnel.close()
    expect(server.sleeps).toEqual(sleeps)
  })
})

describe('a wait', () => {
  const wait = (server: Awaited<ReturnType<typeof failing>>) =>
    doing(() => {}, 100_000, signal, server.connection.clock).until(
      'it is done',
      async () => void (await server.read()),
    )

  it('outlasts an outage that exhausts the retries of a request', async () => {
    await using server = await failing({ status: 503 }, 8)
    await wait(server)
    expect(server.sleeps).toEqual([...BACKOFF, 1000, 250, 500])
  })

  it('ends at its timeout, whatever the server asks for', async () => {
    await using server = await failing({ status: 429, retryAfter: '3600' })
    await expect(wait(server)).rejects.toMatchObject({ code: 'NOT_READY', message: expect.stringContaining('429') })
    expect(server.sleeps).toEqual([100_000])
  })

  it('ends at once if access is denied', async () => {
    await using server = await failing({ status: 403 })
    await expect(wait(server)).rejects.toMatchObject({ code: 'REFUSED' })
  })
})

it('apply and remove finish although every second response fails after its request took effect', async () => {
  await using kubernetes = await fakeKubernetes()
  const failed = new Set<string>()
  kubernetes.fault = (request) =>
    failed.delete(request) || !failed.add(request) ? undefined : { status: 500, retryAfter: '0', isExecuted: true }
  const options = { namespace: 'shop', createNamespace: true, timeoutMs: 0 }
  await expect(apply(kubernetes.kubeConfig, options)).rejects.toThrow(/^Not ready within 0 s/)
  const applied = kubernetes.objects.size - 1
  expect((await remove(kubernetes.kubeConfig, options)).deleted).toHaveLength(applied)
  expect([...kubernetes.objects.keys()]).toEqual([SHOP])
})
