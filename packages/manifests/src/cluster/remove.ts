import type { KubeConfig, KubernetesObject } from '@kubernetes/client-node'
import { ManifestsError } from '../errors.js'
import type { RenderOptions } from '../options/options.js'
import { passwordSource } from '../options/password-source.js'
import { checkTimeout, TIMEOUTS } from '../options/timeouts.js'
import { render } from '../render/render.js'
import { ending, namespaceOf } from './apply.js'
import { awaitNone } from './await-none.js'
import { type Connection, connect, orMissing, request } from './connection.js'
import { clusterSelector } from './managed.js'
import { hasNamespace } from './preflight.js'
import type { Progress } from './progress.js'
import { findTargets, type Target } from './targets.js'

/** The options of {@link remove}. */
export interface RemoveOptions extends RenderOptions {
  /** Also deletes the data volumes. The backup volume is always kept. Default: false. */
  readonly volumes?: boolean | undefined
  /** How long to wait until the pods are gone, in milliseconds. Default: 180,000. */
  readonly timeoutMs?: number | undefined
  /** Aborts the operation. */
  readonly signal?: AbortSignal | undefined
  /** Called for each progress event. */
  readonly onProgress?: ((progress: Progress) => void) | undefined
}

/** The result of {@link remove}. */
export interface Removed {
  readonly namespace: string
  readonly deleted: readonly { readonly kind: string; readonly name: string }[]
  /** Objects that were not deleted, because they have a matching name but not this cluster's labels. */
  readonly leftAlone: readonly { readonly kind: string; readonly name: string; readonly reason: string }[]
  readonly keptVolumes: readonly string[]
}

const NEVER = new AbortController().signal

/** The backups are kept, because a restore often follows the deletion of the data. */
const NOT_BACKUPS = 'app.kubernetes.io/component!=backup'

const deleteOne = async (connection: Connection, target: Target, signal: AbortSignal): Promise<boolean> => {
  const drop = () =>
    connection.objects.delete(target as KubernetesObject, undefined, undefined, undefined, undefined, 'Background')
  // If a retry finds nothing, the attempt that seemed to fail has deleted the object.
  const call = async (isRetry: boolean) => (isRetry ? ((await orMissing(drop())) ?? {}) : drop())
  const what = `the deletion of ${target.kind} ${target.metadata.name}`
  return (await orMissing(request(connection, what, call, signal))) !== undefined
}

/**
 * Deletes a cluster: the objects that {@link apply} created for this namespace and name, and the objects that these
 * options render if they carry the manifests' labels. Other objects with the same names are kept and reported.
 * Only the data volumes are deleted if `volumes` is true, and no volume otherwise. Objects that no longer exist are skipped.
 *
 * @throws {@link ManifestsError}
 *
 * @example
 * ```ts
 * const { keptVolumes } = await remove(kubeConfig, { namespace: 'shop' })
 * ```
 */
export const remove = async (kubeConfig: KubeConfig, options: RemoveOptions = {}): Promise<Removed> => {
  const { signal = NEVER, onProgress = () => undefined, timeoutMs = TIMEOUTS.remove } = options
  checkTimeout(timeoutMs)
  const { volumes = false, timeoutMs: _, signal: __, onProgress: ___, ...rest } = options
  const namespace = namespaceOf(kubeConfig, options.namespace)
  // With the Secret, whoever has made it: what is not the cluster's is told.
  // The name of the ConfigMap depends on whether authentication is off, so both names are looked for.
  const variants = passwordSource(rest) === 'unsaid' ? [{ noPassword: true }, {}] : [{}]
  const rendered = variants.flatMap((variant) => render({ ...rest, ...variant, namespace }))
  const connection = await connect(kubeConfig, timeoutMs)
  return ending(signal, async () => {
    if (!(await hasNamespace(connection, namespace, signal)))
      throw new ManifestsError(
        'NAMESPACE_MISSING',
        `There is no namespace ${namespace}, so there is nothing to delete.`,
      )
    const { own, foreign } = await findTargets(connection, namespace, options.name, rendered, signal)
    for (const what of foreign) onProgress({ type: 'left-alone', ...what })
    const deleted: { kind: string; name: string }[] = []
    const drop = async (target: Target) => {
      if (!(await deleteOne(connection, target, signal))) return
      const { kind, metadata } = target
      deleted.push({ kind, name: metadata.name })
      onProgress({ type: 'deleted', kind, name: metadata.name })
    }
    for (const target of own) await drop(target)
    const at = { namespace, labelSelector: clusterSelector(options.name) }
    await awaitNone(connection, 'pods', () => connection.core.listNamespacedPod(at), timeoutMs, signal)
    onProgress({ type: 'gone' })
    const claims = (selector: string) => () =>
      connection.core.listNamespacedPersistentVolumeClaim({ namespace, labelSelector: selector })
    const namesOf = async (selector: string): Promise<string[]> => {
      const { items } = await request(connection, `the list of volumes in ${namespace}`, claims(selector), signal)
      return items.map(({ metadata }) => metadata?.name ?? '')
    }
    if (volumes) {
      const data = `${at.labelSelector},${NOT_BACKUPS}`
      for (const name of await namesOf(data))
        await drop({ apiVersion: 'v1', kind: 'PersistentVolumeClaim', metadata: { name, namespace } })
      await awaitNone(connection, 'volumes', claims(data), timeoutMs, signal)
    }
    const keptVolumes = await namesOf(at.labelSelector)
    if (keptVolumes.length > 0) onProgress({ type: 'kept', kind: 'PersistentVolumeClaim', names: keptVolumes })
    return { namespace, deleted, leftAlone: foreign, keptVolumes }
  })
}
