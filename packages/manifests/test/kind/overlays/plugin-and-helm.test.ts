import { spawnSync } from 'node:child_process'
import { delimiter } from 'node:path'
import { fileURLToPath } from 'node:url'
import { expect, inject, test } from 'vitest'
import { openApi } from '../../../../e2e/src/clusters/kind/api.js'
import { openNamespace } from '../../../../e2e/src/clusters/kind/namespace.js'
import { output } from '../../../../e2e/src/clusters/kind/run-tool.js'
import { LOADER } from './loader-program.js'

const kubeconfig = inject('kubeconfig')
const CHART = fileURLToPath(new URL('../../../../../charts/switchmaster', import.meta.url))
const HELMS = (process.env.SWITCHMASTER_HELMS ?? 'helm').split(delimiter)

const SMALL = [
  'replica.resources.requests.cpu=20m,replica.resources.requests.memory=96Mi,replica.resources.limits.memory=256Mi',
  'sentinel.resources.requests.cpu=10m,sentinel.resources.requests.memory=32Mi,sentinel.resources.limits.memory=64Mi',
].flatMap((values) => ['--set', values])

test.for(HELMS)(
  "%s upgrades a release after the plugin's scale and hibernate",
  { timeout: 900_000 },
  async (program, { skip }) => {
    if (spawnSync(program, ['version']).status !== 0) skip('helm is not on the PATH')
    await using space = await openNamespace(openApi(kubeconfig), kubeconfig, { name: 'plugin-helm' })
    const where = ['--kubeconfig', kubeconfig, '--namespace', space.name]
    const limit = { timeoutMs: 310_000 }
    const helm = (command: string, values: string) =>
      output(program, [...where, command, 'orders', CHART, ...SMALL, '--set', values, '--wait'], limit)
    const plugin = (...args: string[]) => output(process.execPath, [LOADER, ...where, ...args], limit)
    const replicas = () => output('kubectl', [...where, 'get', 'sts', '-o', 'jsonpath={.items[*].spec.replicas}'])
    const cli = async (...command: string[]) =>
      (await space.exec('orders-redis-0', ['redis-cli', ...command])).stdout.trim()

    await helm('install', 'auth.password=first')
    await plugin('scale', '4')
    expect(await replicas()).toBe('4 3')
    expect(await plugin('status')).toMatch(/^master: orders-redis-0 /m)
    expect(await cli('-a', 'first', 'SET', 'key', 'kept')).toBe('OK')
    await helm('upgrade', 'auth.password=first')
    expect(await replicas()).toBe('3 3')

    // The chart advises this sequence for turning authentication off.
    await plugin('hibernate')
    expect(await replicas()).toBe('0 0')
    await helm('upgrade', 'auth.enabled=false')
    expect(await replicas()).toBe('3 3')
    expect(await cli('GET', 'key')).toBe('kept')
  },
)
