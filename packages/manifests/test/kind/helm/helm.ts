import { spawnSync } from 'node:child_process'
import { delimiter, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import type { KindNamespace } from '../../../../e2e/src/clusters/kind/namespace.js'
import { output, run } from '../../../../e2e/src/clusters/kind/run-tool.js'

/** The root of the repository. */
export const ROOT = fileURLToPath(new URL('../../../../../', import.meta.url))

/** The committed chart. */
export const CHART = join(ROOT, 'charts/switchmaster')

/** The Helm programs that the set-up has installed, or else the one on PATH, if any. */
export const HELMS = (process.env.SWITCHMASTER_HELMS ?? 'helm').split(delimiter).flatMap((program) => {
  const { stdout } = spawnSync(program, ['version', '--template', '{{.Version}}'], { encoding: 'utf8' })
  return stdout ? [{ program, major: Number(/\d+/.exec(stdout)?.[0]) }] : []
})

/** The values of the overlay `kind`. */
export const SMALL = [
  'replica.resources.requests.cpu=20m,replica.resources.requests.memory=96Mi,replica.resources.limits.memory=256Mi',
  'sentinel.resources.requests.cpu=10m,sentinel.resources.requests.memory=32Mi,sentinel.resources.limits.memory=64Mi',
].flatMap((values) => ['--set', values])

/** Waits for a rollout, also on a busy machine. */
export const WAIT = ['--wait', '--timeout', '8m']

/** Returns a function that runs Helm in a namespace. It resolves with all that Helm printed, and rejects if Helm fails. */
export const helmIn =
  ({ kubeconfig, name }: KindNamespace, program: string) =>
  async (...args: readonly string[]): Promise<string> => {
    const where = ['--kubeconfig', kubeconfig, '--namespace', name]
    const { code, stdout, stderr } = await run(program, [...where, ...args], { timeoutMs: 500_000 })
    if (code !== 0) throw new Error(`helm ${args.join(' ')} failed:\n${stderr}${stdout}`)
    return stdout + stderr
  }

/** Runs the kubectl plugin in a namespace. */
export const plugin = ({ kubeconfig, name }: KindNamespace, ...args: readonly string[]): Promise<string> => {
  const main = join(ROOT, 'packages/manifests/dist/cli/main.js')
  return output(process.execPath, [main, ...args, '--kubeconfig', kubeconfig, '--namespace', name], {
    timeoutMs: 300_000,
  })
}
