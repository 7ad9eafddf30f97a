import { stat } from 'node:fs/promises'
import { type KubernetesObject, loadAllYaml } from '@kubernetes/client-node'
import { HarnessError, messageOf } from '../../../base/errors.js'
import { readText } from '../../../base/text-file.js'
import { closeKind, isOurs, isThere, openKind } from '../../../clusters/kind/lifecycle.js'
import { printed, withProgress } from '../../../clusters/kind/progress.js'
import { ClusterReaper } from '../../../clusters/kind/reaper.js'
import { output, run } from '../../../clusters/kind/run-tool.js'
import { resolveKindSettings } from '../../../clusters/kind/settings.js'
import type { KindScenario } from '../catalogue/kind.js'
import type { RunnableScenario } from '../environment.js'
import { onPods } from './environment.js'

/** What to put on a kind cluster, and to the test. */
export interface KindRunOptions {
  readonly scenarios: readonly KindScenario[]
  /** A YAML file, or a kustomization folder. Default: the manifests of @switchmaster/manifests. */
  readonly manifests?: string
  /** Images of this machine that the manifests or the client need, and no registry has. */
  readonly load: readonly string[]
  /** What the client runs in. Default: the harness' own image, with its clients. */
  readonly clientImage?: string
}

const readManifests = async (path: string): Promise<readonly KubernetesObject[]> => {
  const found = await stat(path).catch((error) => {
    throw new HarnessError('OPTIONS_INVALID', `The manifests cannot be read: ${messageOf(error)}`, error)
  })
  const text = found.isDirectory() ? await output('kubectl', ['kustomize', path]) : await readText(path)
  return loadAllYaml(text).filter((object) => object?.kind !== undefined)
}

const needTools = async (): Promise<void> => {
  for (const [tool, ...args] of [
    ['docker', 'version'],
    ['kind', 'version'],
    ['kubectl', 'version', '--client'],
  ] as const) {
    await output(tool, args).catch((error) => {
      throw new HarnessError(
        'KIND_UNAVAILABLE',
        `The kind driver needs docker, kind and kubectl. ${messageOf(error)}`,
        error,
      )
    })
  }
}

/** Of an image that may be on this machine or in a registry: it, if it is here. */
const imagesHere = async (image: string | undefined): Promise<readonly string[]> =>
  image !== undefined && (await run('docker', ['image', 'inspect', image])).code === 0 ? [image] : []

/**
 * Has a kind cluster while scenarios are played on it: the one that `KIND_CLUSTER` names, or one that is made for it and
 * deleted afterwards. `REDIS_PASSWORD`, `REDIS_SENTINEL_PASSWORD` and `REDIS_SENTINEL_MASTER_NAME` say how to get in to
 * somebody else's manifests.
 */
export const onKind = async <T>(
  { scenarios, manifests, load, clientImage }: KindRunOptions,
  use: (scenarios: readonly RunnableScenario[]) => Promise<T>,
): Promise<T> => {
  await needTools()
  const { REDIS_PASSWORD: password, REDIS_SENTINEL_PASSWORD: sentinelPassword } = process.env
  const foreign = manifests && { objects: await readManifests(manifests), password, sentinelPassword }
  const masterName = process.env.REDIS_SENTINEL_MASTER_NAME
  const settings = resolveKindSettings(process.env)
  const wasThere = await isThere(settings.name)
  const reaper = new ClusterReaper(settings, !wasThere && isOurs(settings, wasThere))
  try {
    await openKind(settings, printed)
    for (const image of new Set([...load, ...(await imagesHere(clientImage))])) {
      await withProgress(printed, `loading ${image}`, () =>
        output('kind', ['load', 'docker-image', image, '--name', settings.name], { timeoutMs: 300_000 }),
      )
    }
    const cluster = {
      kubeconfig: settings.kubeconfig,
      kindCluster: settings.name,
      progress: () => {},
      ...(masterName && { masterName }),
      ...(foreign && { foreign }),
    }
    return await use(scenarios.map((scenario) => onPods(scenario, { cluster, clientImage })))
  } finally {
    await closeKind(settings, { wasThere }, printed)
    await reaper.close()
  }
}
