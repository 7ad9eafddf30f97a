import { mkdir, mkdtempDisposable } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { until } from '../../../../e2e/src/base/wait.js'
import { runScript } from '../run-script.js'
import { BASE, ScriptedCluster } from '../scripted-cluster.js'
import { EXPORTER, startExporters } from './served.js'

test('the exporter gets in with a password that JSON has to quote, as Secrets that were made from a file have it: with a newline', async (context) => {
  if (EXPORTER === undefined) return context.skip('redis_exporter is not installed')
  await using cluster = await ScriptedCluster.prepare({}, 'a "pass\\word" \n')
  for (const pod of cluster.pods) pod.start()
  await cluster.healthy()

  await using folder = await mkdtempDisposable(join(tmpdir(), 'switchmaster-exporter-'))
  for (const { name, kind, port } of cluster.pods) {
    const key = kind === 'redis' ? 'password' : 'sentinel-password'
    const env = { AUTH_DIR: cluster.auth, RUN_DIR: join(folder.path, name) }
    await mkdir(env.RUN_DIR)
    const script = join(BASE, 'scripts/exporter-password.sh')
    expect(await runScript(script, [key, `127.0.0.1:${port}`], env)).toEqual({ code: 0, output: '' })
  }
  const file = ({ name }: { readonly name: string }) => join(folder.path, name, 'passwords.json')
  await using exporters = await startExporters(EXPORTER, cluster.pods, file)
  for (const exporter of exporters.served) {
    const told = () => exporter.text('/metrics')
    expect(await until(told, { timeoutMs: 10_000, what: 'the exporter to answer' })).toContain('\nredis_up 1\n')
  }
})
