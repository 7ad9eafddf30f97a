import { randomBytes } from 'node:crypto'
import type { KubernetesObject, V1ContainerStatus, V1Pod } from '@kubernetes/client-node'
import { HarnessError, messageOf } from '../../base/errors.js'
import { warnOfUnknownOptions } from '../../base/option-checks.js'
import { until, type WaitOptions } from '../../base/wait.js'
import { found, isAnswer, type KubernetesApi, NOT_FOUND } from './api.js'
import { type ExecOptions, execInPod } from './exec.js'
import { kubernetesClient } from './peers.js'
import { rolledOut } from './rollout.js'
import { output, type Ran } from './run-tool.js'

/** Whether a pod takes traffic. One that is being deleted does not count. */
export const isReady = (pod: V1Pod): boolean =>
  pod.metadata?.deletionTimestamp === undefined &&
  (pod.status?.conditions?.some(({ type, status }) => type === 'Ready' && status === 'True') ?? false)

const problemOf = ({ name, state, ready, restartCount }: V1ContainerStatus): string => {
  if (state?.waiting) return `${name} is waiting: ${state.waiting.reason} ${state.waiting.message ?? ''}`.trim()
  if (state?.terminated) return `${name} exited with code ${state.terminated.exitCode}`
  return ready ? '' : `${name} is running but not ready (${restartCount} restarts)`
}

/** What keeps a pod from being ready, in words; empty when nothing does. */
export const podProblem = (name: string, pod: V1Pod | undefined): string => {
  if (pod === undefined) return `${name}: pod not found`
  const called = name || (pod.metadata?.name ?? '')
  if (pod.metadata?.deletionTimestamp) return `${called}: terminating`
  if (isReady(pod)) return ''
  const containers = pod.status?.containerStatuses?.map(problemOf).filter(Boolean) ?? []
  const unscheduled = pod.status?.conditions?.find(({ type, status }) => type === 'PodScheduled' && status === 'False')
  const reasons = [unscheduled?.message ?? '', ...containers].filter(Boolean)
  return `${called}: ${reasons.length > 0 ? reasons.join('; ') : `is ${pod.status?.phase}`}`
}

/** The name under which the harness owns what it applies. */
const FIELD_MANAGER = 'switchmaster-e2e'

/** What Kubernetes answers to whoever asks for the log of a container that has not run. */
const BAD_REQUEST = 400

/** What Kubernetes answers where there is one already. */
const CONFLICT = 409

/** What is in no namespace. */
const CLUSTER_WIDE =
  /^(Namespace|Node|PersistentVolume|ClusterRole|ClusterRoleBinding|StorageClass|PriorityClass|CustomResourceDefinition)$/

/** The client sends what its models know, and in them `from`, from whom a policy lets traffic in, has another name. */
const asModel = (object: KubernetesObject): KubernetesObject => {
  if (object.kind !== 'NetworkPolicy') return object
  const { spec } = object as { spec?: { ingress?: readonly Record<string, unknown>[] } }
  const ingress = spec?.ingress?.map(({ from, ...rule }) => (from === undefined ? rule : { ...rule, _from: from }))
  return { ...object, ...{ spec: { ...spec, ...(ingress && { ingress }) } } }
}

/** The one that `kubectl exec` takes as well. */
const defaultContainer = (pod: V1Pod | undefined): string | undefined =>
  pod?.metadata?.annotations?.['kubectl.kubernetes.io/default-container'] ?? pod?.spec?.containers[0]?.name

/** Options for creating a namespace. */
export interface NamespaceOptions {
  /** The prefix of the name, followed by random digits. Default: `test`. */
  readonly name?: string
  /** The full name, for manifests that depend on it. If that namespace is terminating, creation waits. */
  readonly exactName?: string | undefined
  /** The Pod Security Standard to enforce. Default: `restricted`. */
  readonly podSecurity?: 'restricted' | 'baseline' | 'privileged'
}

/** Options for reading a pod's log. */
export interface LogOptions {
  readonly container?: string
  /** The log of the container before its last restart. */
  readonly previous?: boolean
}

/** A namespace for one test, with helpers for Kubernetes operations. {@link close} deletes it. */
export class KindNamespace implements AsyncDisposable {
  readonly name: string
  readonly api: KubernetesApi
  readonly kubeconfig: string
  #closing: Promise<void> | undefined

  constructor(name: string, api: KubernetesApi, kubeconfig: string) {
    this.name = name
    this.api = api
    this.kubeconfig = kubeconfig
  }

  /** Applies objects server-side, in order. Objects without a namespace get this one. */
  async apply(...objects: readonly KubernetesObject[]): Promise<void> {
    for (const object of objects) {
      const metadata = CLUSTER_WIDE.test(object.kind ?? '')
        ? { ...object.metadata }
        : { ...object.metadata, namespace: object.metadata?.namespace ?? this.name }
      const what = `${object.kind} ${metadata.name}`
      await this.api.objects
        .patch(
          asModel({ ...object, metadata }),
          undefined,
          undefined,
          FIELD_MANAGER,
          true,
          kubernetesClient().PatchStrategy.ServerSideApply,
        )
        .catch((error) => {
          throw new HarnessError('COMMAND_FAILED', `${what} was not applied: ${messageOf(error)}`, error)
        })
    }
  }

  /** Applies all documents of a YAML text. */
  async applyYaml(text: string): Promise<void> {
    const { loadAllYaml } = kubernetesClient()
    await this.apply(...loadAllYaml(text).filter((object) => object !== null && object !== undefined))
  }

  /** Applies a kustomization folder, as `kubectl kustomize` renders it. */
  async applyFolder(folder: string): Promise<void> {
    await this.applyYaml(await output('kubectl', ['kustomize', folder]))
  }

  /** Runs `kubectl` against this cluster and namespace. */
  kubectl(...args: readonly string[]): Promise<string> {
    return output('kubectl', ['--kubeconfig', this.kubeconfig, '-n', this.name, ...args])
  }

  /** Lists the pods, optionally filtered by a label selector. */
  async pods(labelSelector?: string): Promise<readonly V1Pod[]> {
    const { items } = await this.api.core.listNamespacedPod({
      namespace: this.name,
      ...(labelSelector === undefined ? {} : { labelSelector }),
    })
    return items
  }

  /** Returns a pod, or `undefined` if it does not exist. */
  pod(name: string): Promise<V1Pod | undefined> {
    return found(this.api.core.readNamespacedPod({ namespace: this.name, name }))
  }

  /** Waits for a ready pod with this name whose uid is not `not`. */
  async podReady(name: string, options: WaitOptions & { readonly not?: string | undefined } = {}): Promise<V1Pod> {
    warnOfUnknownOptions('podReady()', options, { not: true, timeoutMs: true, signal: true })
    const { timeoutMs = 120_000, signal, not } = options
    let problem = ''
    return until(
      async () => {
        const pod = await this.pod(name)
        problem = podProblem(name, pod)
        return pod && isReady(pod) && pod.metadata?.uid !== not ? pod : undefined
      },
      { timeoutMs, everyMs: 200, what: `${name} to be ready`, explain: () => problem, signal },
    )
  }

  /** Waits until all pods of a StatefulSet, Deployment or ReplicationController are ready and up to date. */
  async rolledOut(
    kind: 'StatefulSet' | 'Deployment' | 'ReplicationController',
    name: string,
    options: WaitOptions = {},
  ): Promise<void> {
    warnOfUnknownOptions('rolledOut()', options, { timeoutMs: true, signal: true })
    const { timeoutMs = 180_000, signal } = options
    let seen = ''
    await until(
      async () => {
        const state = await rolledOut(this.api, this.name, kind, name)
        seen = state.says
        return state.done || undefined
      },
      {
        timeoutMs,
        everyMs: 250,
        what: `${kind} ${name} to be rolled out`,
        explain: async () =>
          [seen, ...(await this.pods()).map((pod) => podProblem('', pod))].filter(Boolean).join('\n'),
        signal,
      },
    )
  }

  /** Runs a command in a container and returns its output, whatever its exit code. */
  async exec(pod: string, command: readonly string[], options: ExecOptions = {}): Promise<Ran> {
    warnOfUnknownOptions('exec()', options, { container: true, timeoutMs: true, signal: true })
    const container = options.container ?? defaultContainer(await this.pod(pod))
    if (container === undefined) throw new HarnessError('POD_FAILED', `There is no pod ${pod} in ${this.name}.`)
    return execInPod(this.api, { namespace: this.name, pod, container }, command, options)
  }

  /** Returns a container's log, which is empty if the container has not run or no longer exists. */
  async logs(pod: string, options: LogOptions = {}): Promise<string> {
    warnOfUnknownOptions('logs()', options, { container: true, previous: true })
    const { container, previous = false } = options
    const asked = { namespace: this.name, name: pod, previous, ...(container === undefined ? {} : { container }) }
    return this.api.core.readNamespacedPodLog(asked).then(
      (text) => text ?? '',
      (error) => {
        if (isAnswer(error, NOT_FOUND, BAD_REQUEST)) return ''
        throw error
      },
    )
  }

  /** Deletes a pod and waits until it is gone or replaced. `graceSeconds: 0` force-deletes it. */
  async deletePod(name: string, options: WaitOptions & { readonly graceSeconds?: number } = {}): Promise<void> {
    warnOfUnknownOptions('deletePod()', options, { graceSeconds: true, timeoutMs: true, signal: true })
    const { graceSeconds, timeoutMs = 120_000, signal } = options
    const uid = (await this.pod(name))?.metadata?.uid
    if (uid === undefined) throw new HarnessError('POD_FAILED', `There is no pod ${name} in ${this.name} to delete.`)
    const grace = graceSeconds === undefined ? {} : { gracePeriodSeconds: graceSeconds }
    await this.api.core.deleteNamespacedPod({ namespace: this.name, name, ...grace })
    await this.podGone(name, uid, { timeoutMs, ...(signal ? { signal } : {}) })
  }

  /** Waits until the pod with this uid is gone. */
  async podGone(name: string, uid: string, options: WaitOptions = {}): Promise<void> {
    warnOfUnknownOptions('podGone()', options, { timeoutMs: true, signal: true })
    const { timeoutMs = 120_000, signal } = options
    await until(async () => (await this.pod(name))?.metadata?.uid !== uid || undefined, {
      timeoutMs,
      everyMs: 100,
      what: `${name} to be deleted`,
      signal,
    })
  }

  /** Force-deletes the namespace and its contents, and waits only for the pods. It is safe to call more than once. */
  close(): Promise<void> {
    this.#closing ??= this.#delete()
    return this.#closing
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close()
  }

  async #delete(): Promise<void> {
    const { core } = this.api
    await found(core.deleteNamespace({ name: this.name }))
    await until(
      async () => {
        if ((await this.pods()).length === 0) return true
        // Whoever is being drained of its pods may wait for their grace; nobody needs them any more.
        await core.deleteCollectionNamespacedPod({ namespace: this.name, gracePeriodSeconds: 0 })
        return undefined
      },
      { timeoutMs: 90_000, everyMs: 500, what: `the pods of ${this.name} to be deleted` },
    )
  }
}

/** `undefined`: there is one of this name. */
const created = async (
  { core }: KubernetesApi,
  name: string,
  labels: Readonly<Record<string, string>>,
): Promise<true | undefined> => {
  try {
    await core.createNamespace({ body: { metadata: { name, labels } } })
    return true
  } catch (error) {
    if (!isAnswer(error, CONFLICT)) throw error
    const { status } = await core.readNamespace({ name })
    if (status?.phase === 'Terminating') return undefined
    throw new HarnessError('OPTIONS_INVALID', `The namespace ${name} already exists. Delete it or use another cluster.`)
  }
}

/** Creates a namespace with a unique name. */
export const openNamespace = async (
  api: KubernetesApi,
  kubeconfig: string,
  { name = 'test', exactName, podSecurity = 'restricted' }: NamespaceOptions = {},
): Promise<KindNamespace> => {
  const unique = exactName ?? `${name}-${randomBytes(3).toString('hex')}`
  const labels = { 'pod-security.kubernetes.io/enforce': podSecurity }
  await until(() => created(api, unique, labels), {
    timeoutMs: 120_000,
    everyMs: 500,
    what: `the namespace ${unique} of an earlier run to be deleted`,
  })
  return new KindNamespace(unique, api, kubeconfig)
}
