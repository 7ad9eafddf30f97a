import { fileURLToPath } from 'node:url'
import { expect, inject, test } from 'vitest'
import { until } from '../../../../e2e/src/base/wait.js'
import { run } from '../../../../e2e/src/clusters/kind/run-tool.js'

const POLICY = fileURLToPath(new URL('../../../kustomize/components/role-labels/only-labels.yaml', import.meta.url))
const SPACE = 'role-labels-policy'

/** A pod that nobody has to run. */
const POD = JSON.stringify({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name: 'redis-0', labels: { team: 'a' }, annotations: { note: 'a' } },
  spec: { schedulerName: 'none', containers: [{ name: 'redis', image: 'redis:8.0' }] },
})

const kubectl = async (args: readonly string[], input?: string): Promise<boolean> =>
  (await run('kubectl', ['--kubeconfig', inject('kubeconfig'), ...args], input === undefined ? {} : { input })).code ===
  0

const mayPatch = (account: string, patch: object): Promise<boolean> => {
  const who = `system:serviceaccount:${SPACE}:${account}`
  return kubectl([
    '-n',
    SPACE,
    'patch',
    'pod',
    'redis-0',
    '--as',
    who,
    '--as-group',
    'system:masters',
    // By strategic merge: a list of containers would otherwise be replaced, which nobody may do.
    '-p',
    JSON.stringify(patch),
  ])
}

const image = (name: string) => ({ spec: { containers: [{ name: 'redis', image: name }] } })

test('role-labels: with its policy it changes one label of a pod, and nothing else', async () => {
  try {
    await kubectl(['create', 'namespace', SPACE])
    // The namespace gets its service account a moment later.
    await until(async () => (await kubectl(['-n', SPACE, 'apply', '-f', '-'], POD)) || undefined, {
      timeoutMs: 30_000,
      what: 'a pod',
    })
    expect(await kubectl(['apply', '-f', POLICY])).toBe(true)
    let tries = 0
    await until(async () => !(await mayPatch('orders-redis-role-labels', image(`other:${tries++}`))) || undefined, {
      timeoutMs: 30_000,
      what: 'the policy to hold',
    })
    const role = (value: string | null) => ({ metadata: { labels: { 'switchmaster.dev/role': value } } })
    for (const value of ['master', 'replica', null]) expect(await mayPatch('redis-role-labels', role(value))).toBe(true)
    for (const patch of [
      image('mine:1'),
      { metadata: { labels: { team: 'b' } } },
      { metadata: { labels: { team: null } } },
      { metadata: { labels: { more: 'b' } } },
      { metadata: { annotations: { note: 'b' } } },
    ])
      expect({ patch, allowed: await mayPatch('redis-role-labels', patch) }).toEqual({ patch, allowed: false })
    expect(await mayPatch('somebody-else', image('theirs:1'))).toBe(true)
  } finally {
    await kubectl(['delete', '-f', POLICY])
    await kubectl(['delete', 'namespace', SPACE, '--wait=false'])
  }
})
