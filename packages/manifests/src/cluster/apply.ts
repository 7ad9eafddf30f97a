import type { KubeConfig } from '@kubernetes/client-node'
import { ManifestsError } from '../errors.js'
import type { RenderOptions } from '../options/options.js'
import { checkTimeout, TIMEOUTS } from '../options/timeouts.js'
import type { ManifestObject } from '../render/objects.js'
import { render } from '../render/render.js'
import { type Connection, connect, create, isMissing, request } from './connection.js'
import { failuresOf } from './failures.js'
import { findGrowths, rehearsal, release } from './growth.js'
import { notifyLastPod, setThatShrinksToOne } from './last-pod.js'
import { checkLivePasswords } from './live-passwords.js'
import { makePassword } from './make-password.js'
import { FIELD_MANAGER, marked } from './managed.js'
import { checkMemory } from './memory.js'
import { checkSurroundings, checkWithoutNamespace, hasNamespace } from './preflight.js'
import type { Progress } from './progress.js'
import { fitSkews } from './skew.js'
import { checkStorageClasses } from './storage-classes.js'
import { waitReady } from './wait-ready.js'
import { masterNameOf, workloadsOf } from './workloads.js'

/** The options of {@link apply}. */
export interface ApplyOptions extends RenderOptions {
  /** Creates the namespace if it does not exist. Default: false. */
  readonly createNamespace?: boolean | undefined
  /** Whether to wait until Redis is ready. Default: true. */
  readonly wait?: boolean | undefined
  /** How long to wait, in milliseconds. Default: 300,000, counted from the last progress of a load or a resync. */
  readonly timeoutMs?: number | undefined
  /** Aborts the operation. Objects that were already applied remain. */
  readonly signal?: AbortSignal | undefined
  /** Called for each progress event. */
  readonly onProgress?: ((progress: Progress) => void) | undefined
}

/** The result of {@link apply}. */
export interface Applied {
  readonly namespace: string
  readonly objects: readonly ManifestObject[]
  /** The `host:port` of the master that all sentinels report, or undefined if `wait` is false. */
  readonly master: string | undefined
}

const NEVER = new AbortController().signal

/** The namespace that is meant: the option, the context's, or `default`. */
export const namespaceOf = (kubeConfig: KubeConfig, namespace: string | undefined): string =>
  namespace ?? kubeConfig.getContextObject(kubeConfig.getCurrentContext())?.namespace ?? 'default'

const patch = async (connection: Connection, object: ManifestObject, dryRun: boolean, signal: AbortSignal) => {
  const what = `${object.kind} ${object.metadata.name}`
  try {
    await request(connection, what, () => connection.objects.apply(object, FIELD_MANAGER, dryRun), signal)
  } catch (error) {
    if (!isMissing(error)) throw error
    throw new ManifestsError(
      'REFUSED',
      `Kubernetes refused ${what}: the API server does not know this kind, or the namespace was deleted.`,
      error,
    )
  }
}

/** Runs `work`; an end by the caller's signal becomes an error of ours. */
export const ending = async <T>(signal: AbortSignal, work: () => Promise<T>): Promise<T> => {
  try {
    signal.throwIfAborted()
    return await work()
  } catch (error) {
    if (signal.aborted && !(error instanceof ManifestsError))
      throw new ManifestsError('ABORTED', 'The operation was aborted. Changes that it had already made remain.', error)
    throw error
  }
}

/**
 * Applies a cluster with server-side apply and waits until all pods are ready, all sentinels agree on the master, and
 * each has a quorum. A new cluster gets a generated password unless the options specify one or disable it; an
 * existing cluster keeps its Secret. All checks run before anything changes, except that `createNamespace` creates
 * the namespace before the server-side dry run. Transient API errors are retried.
 *
 * @throws {@link ManifestsError}
 *
 * @example
 * ```ts
 * const kubeConfig = new KubeConfig()
 * kubeConfig.loadFromDefault()
 * const { master } = await apply(kubeConfig, { namespace: 'shop', onProgress: (event) => console.log(event) })
 * ```
 */
export const apply = async (kubeConfig: KubeConfig, options: ApplyOptions = {}): Promise<Applied> => {
  const { signal = NEVER, onProgress = () => undefined, timeoutMs = TIMEOUTS.apply } = options
  checkTimeout(timeoutMs)
  const namespace = namespaceOf(kubeConfig, options.namespace)
  const { createNamespace = false, wait = true, ...others } = options
  const { timeoutMs: _, signal: __, onProgress: ___, ...rest } = others
  const rendering = (more: RenderOptions = {}) => render({ ...rest, ...more, namespace }).map(marked)
  const rendered = rendering()
  const connection = await connect(kubeConfig, timeoutMs)
  return ending(signal, async () => {
    const made = await makePassword(connection, namespace, rest, signal)
    const wanted = made ? rendering({ password: made.password }) : rendered
    const { objects, warnings } = await fitSkews(connection, namespace, wanted, signal)
    await checkStorageClasses(connection, objects, signal)
    for (const message of [...warnings, ...(await checkMemory(connection, namespace, objects, signal))])
      onProgress({ type: 'warning', message })
    if (await hasNamespace(connection, namespace, signal)) {
      await checkSurroundings(connection, namespace, options, objects, signal)
      for (const message of await checkLivePasswords(connection, namespace, objects, signal))
        onProgress({ type: 'warning', message })
    } else {
      if (!createNamespace)
        throw new ManifestsError(
          'NAMESPACE_MISSING',
          `There is no namespace ${namespace}: create it, or set createNamespace.`,
        )
      checkWithoutNamespace(namespace, objects)
      const body = { metadata: { name: namespace } }
      await create(connection, `Namespace ${namespace}`, () => connection.core.createNamespace({ body }), signal)
      onProgress({ type: 'namespace-created', name: namespace })
    }
    const growths = await findGrowths(connection, namespace, objects, signal)
    for (const object of rehearsal(objects, growths)) await patch(connection, object, true, signal)
    const subject = { namespace, workloads: workloadsOf(objects), masterName: masterNameOf(objects) }
    // What was refused before is no news; told apart by what it is, since no clock here need agree with the server's.
    const before = wait ? await failuresOf(connection, subject, signal) : []
    const carryOut = async (object: ManifestObject) => {
      await patch(connection, object, false, signal)
      onProgress({ type: 'applied', kind: object.kind, name: object.metadata.name })
    }
    for (const { name, claims } of growths) {
      for (const claim of claims) await carryOut(claim)
      await release(connection, namespace, name, timeoutMs, signal)
      onProgress({ type: 'released', kind: 'StatefulSet', name })
    }
    const lastSet = await setThatShrinksToOne(connection, namespace, objects, signal)
    for (const object of objects) await carryOut(object)
    const unnotified = lastSet && (await notifyLastPod(connection, namespace, lastSet, signal))
    if (unnotified) onProgress({ type: 'warning', message: unnotified })
    if (made) onProgress({ type: 'password-made', name: made.name })
    if (!wait) return { namespace, objects, master: undefined }
    const isExtensible = options.timeoutMs === undefined
    const { master } = await waitReady(connection, subject, { timeoutMs, isExtensible, before, signal, onProgress })
    return { namespace, objects, master }
  })
}
