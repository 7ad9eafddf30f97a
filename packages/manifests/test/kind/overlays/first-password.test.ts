import { KubeConfig } from '@kubernetes/client-node'
import { apply } from '@switchmaster/manifests'
import { expect, inject, test } from 'vitest'
import { openApi } from '../../../../e2e/src/clusters/kind/api.js'
import { openNamespace } from '../../../../e2e/src/clusters/kind/namespace.js'
import { run } from '../../../../e2e/src/clusters/kind/run-tool.js'
import { LOADER } from './loader-program.js'

const kubeconfig = inject('kubeconfig')
const kubeConfig = new KubeConfig()
kubeConfig.loadFromFile(kubeconfig)

test('a password where there was none is refused while pods run, and taken after hibernate, apply, wake', {
  timeout: 600_000,
}, async () => {
  await using space = await openNamespace(openApi(kubeconfig), kubeconfig, { name: 'first-password' })
  const operator = async (command: string): Promise<void> => {
    const args = [LOADER, command, '--kubeconfig', kubeconfig, '--namespace', space.name]
    expect(await run(process.execPath, args, { timeoutMs: 300_000 })).toMatchObject({ code: 0, stderr: '' })
  }
  const ask = async (pod: string, ...args: readonly string[]) => (await space.exec(pod, ['redis-cli', ...args])).stdout
  const withPassword = () => apply(kubeConfig, { namespace: space.name, password: 'first' })

  await apply(kubeConfig, { namespace: space.name, noPassword: true })
  const written = await Promise.all([0, 1, 2].map((index) => ask(`redis-${index}`, 'SET', 'kept', 'yes')))
  expect(written).toContain('OK\n')
  await expect(withPassword()).rejects.toThrow('Hibernate it first')

  await operator('hibernate')
  await withPassword()
  await operator('wake')
  for (const index of [0, 1, 2]) {
    expect(await ask(`redis-${index}`, 'GET', 'kept')).toContain('NOAUTH')
    expect(await ask(`redis-${index}`, '--pass', 'first', 'GET', 'kept')).toBe('yes\n')
    expect(await ask(`sentinel-${index}`, '-p', '26379', 'PING')).toContain('NOAUTH')
    expect(
      await ask(`sentinel-${index}`, '-p', '26379', '--pass', 'first', 'SENTINEL', 'CKQUORUM', 'mymaster'),
    ).toMatch(/^OK 3/)
    expect((await space.exec(`redis-${index}`, ['cat', '/config/hibernate'])).stdout).toBe('false')
  }
})
