import { HarnessError } from '../../../base/errors.js'
import { warnOfUnknownOptions } from '../../../base/option-checks.js'
import { until } from '../../../base/wait.js'
import { found, isAnswer, NOT_FOUND } from '../api.js'
import { type KindContext, recordFaultEvent } from '../context.js'

/** Options for deleting pods. */
export interface DeleteOptions {
  /** The grace period in seconds; `0` force-deletes. Default: the pod's own setting. */
  readonly graceSeconds?: number
  /** Whether to delete their volumes too. Default: `false`. */
  readonly volumes?: boolean
  /** Whether to wait for the deletion. Default: `true`. */
  readonly wait?: boolean
}

const GONE_TIMEOUT_MS = 150_000

/** What Kubernetes answers where a disruption budget forbids an eviction at the moment. */
const TOO_MANY_REQUESTS = 429

const claimsOf = (context: KindContext, name: string): readonly string[] =>
  (context.pods.get(name)?.spec?.volumes ?? []).flatMap(({ persistentVolumeClaim: claim }) =>
    claim ? [claim.claimName] : [],
  )

const uidOf = (context: KindContext, name: string): string => {
  const uid = context.pods.get(name)?.metadata?.uid
  if (uid) return uid
  throw new HarnessError('NODE_STATE', `The pod ${name} does not exist.`)
}

/** Deletes pods, all in the same moment. */
export const deletePods = async (
  context: KindContext,
  names: readonly string[],
  options: DeleteOptions = {},
): Promise<void> => {
  warnOfUnknownOptions('deletePods()', options, { graceSeconds: true, volumes: true, wait: true })
  const { graceSeconds, volumes = false, wait = true } = options
  const { name: namespace, api } = context.namespace
  const uids = names.map((name) => uidOf(context, name))
  const claims = volumes ? names.flatMap((name) => claimsOf(context, name)) : []
  const how = graceSeconds === undefined ? 'gracefully' : `with a grace period of ${graceSeconds} s`
  recordFaultEvent(context, 'delete', names.join(','), volumes ? `${how}, with their volumes` : how)
  // A claim that is in use goes as soon as its pod has: the pod that follows gets a new one.
  await Promise.all(claims.map((name) => api.core.deleteNamespacedPersistentVolumeClaim({ namespace, name })))
  const grace = graceSeconds === undefined ? {} : { gracePeriodSeconds: graceSeconds }
  await Promise.all(names.map((name) => api.core.deleteNamespacedPod({ namespace, name, ...grace })))
  if (!wait) return
  await Promise.all(
    names.map((name, index) => context.namespace.podGone(name, uids[index] as string, { timeoutMs: GONE_TIMEOUT_MS })),
  )
}

/** Asks for an eviction. `undefined`: a disruption budget forbids it at the moment. */
const tryEvict = (context: KindContext, namespace: string, name: string): Promise<true | undefined> =>
  context.namespace.api.core
    .createNamespacedPodEviction({ namespace, name, body: { metadata: { namespace, name } } })
    .then(
      () => true,
      (error) => {
        if (isAnswer(error, NOT_FOUND)) return true
        if (isAnswer(error, TOO_MANY_REQUESTS)) return undefined
        throw error
      },
    )

/** Evicts a pod of any namespace as soon as its disruption budget lets it go, and waits until it is gone. */
export const evictPod = async (context: KindContext, namespace: string, name: string): Promise<void> => {
  const { core } = context.namespace.api
  const uidNow = async () => (await found(core.readNamespacedPod({ namespace, name })))?.metadata?.uid
  const uid = await uidNow()
  // It has ended since it was listed.
  if (uid === undefined) return
  const limit = { timeoutMs: GONE_TIMEOUT_MS, everyMs: 500 }
  await until(() => tryEvict(context, namespace, name), {
    ...limit,
    what: `the disruption budget to allow evicting ${name}`,
  })
  const gone = async () => (await uidNow()) !== uid || undefined
  await until(gone, { ...limit, everyMs: 200, what: `${name} to be deleted` })
}

/** Evicts a pod of the cluster. */
export const evict = async (context: KindContext, name: string): Promise<void> => {
  recordFaultEvent(context, 'evict', name)
  await evictPod(context, context.namespace.name, name)
}
