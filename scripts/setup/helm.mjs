import { delimiter, join } from 'node:path'
import { fromCondaForge } from './conda.mjs'
import { root } from './paths.mjs'
import { say } from './shell.mjs'

const MAJOR_VERSIONS = [3, 4]

/**
 * The set-up step that installs Helm 3 and Helm 4, and lists them in SWITCHMASTER_HELMS like folders in PATH. Without that
 * variable, the chart's tests use the `helm` on PATH.
 */
export function setUpHelm(env) {
  if (env.SWITCHMASTER_HELMS) return env
  const helms = MAJOR_VERSIONS.map((major) =>
    fromCondaForge(join(root, `.toolchain/helm-${major}`), `kubernetes-helm=${major}`, 'helm', env),
  )
  if (helms.every(Boolean)) return { ...env, SWITCHMASTER_HELMS: helms.join(delimiter) }
  say("micromamba is not on PATH, so the chart's tests use the helm on PATH, or are skipped if there is none")
  return env
}
