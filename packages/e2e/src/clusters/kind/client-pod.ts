import type { V1EnvVar, V1Pod } from '@kubernetes/client-node'
import { warnOfUnknownOptions } from '../../base/option-checks.js'
import type { History } from '../../workloads/writers/history.js'
import { WRITERS } from '../../workloads/writers/writers.js'
import { Agent } from './agent/agent.js'
import { AGENT_CONTAINER, agentPod } from './agent/pod.js'
import type { Pod } from './context.js'
import type { ExecOptions } from './exec.js'
import { unpackHistory } from './in-pod/pack.js'
import type { KindNamespace } from './namespace.js'
import type { Ran } from './run-tool.js'

/** Options for a client pod. */
export interface ClientPodOptions {
  /** Default: `client`. */
  readonly name?: string
  /** The Kubernetes node to run on. Default: the control plane, which faults do not target. */
  readonly node?: string
  /** Additional pod labels. Default: none. */
  readonly labels?: Readonly<Record<string, string>>
  /** Additional environment variables. Default: the cluster's passwords, if any. */
  readonly env?: readonly V1EnvVar[]
}

/** Options for writers in a pod. */
export interface KindWritersOptions {
  /** The name of a client adapter. Default: `switchmaster`. */
  readonly client?: string
  /** Writes with `new Redis({ durable: true })` instead of an adapter. Default: false. */
  readonly durable?: boolean
  /** The list that receives the ids. Default: `ids`. */
  readonly key?: string
  /** Number of workers. Default: 20. */
  readonly count?: number
  /** The pause after each acknowledged write, in milliseconds. Default: 5. */
  readonly restMs?: number
  /** Additional environment variables for this client. Default: none. */
  readonly env?: Readonly<Record<string, string>>
}

/** Writers running in a pod. */
export interface KindWriters {
  /** The list they write to. */
  readonly key: string
  readonly client: string
  /** Resolves once `count` more writes are acknowledged; rejects after `timeoutMs` (default: 30 seconds). */
  acknowledge(count: number, options?: { readonly timeoutMs?: number }): Promise<void>
  /**
   * Stops the writers and returns their history, converted to this process's clock. It is safe to call more than once.
   */
  stop(options?: { readonly drainMs?: number }): Promise<History>
}

/** What the answer may take beyond what was asked for. */
const SLACK_MS = 10_000

/** A pod that discovers the cluster through its environment variables. */
export class ClientPod implements Pod {
  readonly name: string
  readonly pod: V1Pod
  readonly #namespace: KindNamespace
  readonly #agent: Agent

  private constructor(namespace: KindNamespace, pod: V1Pod) {
    this.name = pod.metadata?.name ?? ''
    this.pod = pod
    this.#namespace = namespace
    const target = { namespace: namespace.name, pod: this.name, container: AGENT_CONTAINER }
    this.#agent = new Agent(namespace.api, target)
  }

  static async open(namespace: KindNamespace, image: string, options: ClientPodOptions = {}): Promise<ClientPod> {
    const { name = 'client', node, labels = {}, env = [] } = options
    await namespace.apply(agentPod({ name, image, node, labels, env }))
    const client = new ClientPod(namespace, await namespace.podReady(name))
    await client.#agent.connect()
    return client
  }

  get podIp(): string | undefined {
    return this.pod.status?.podIP
  }

  get kubernetesNode(): string | undefined {
    return this.pod.spec?.nodeName
  }

  /** Runs a command in the pod. */
  exec(command: readonly string[], options?: ExecOptions): Promise<Ran> {
    return this.#namespace.exec(this.name, command, options)
  }

  /** Starts writers and resolves once their client can write. */
  async write(options: KindWritersOptions = {}): Promise<KindWriters> {
    warnOfUnknownOptions('write()', options, {
      client: true,
      durable: true,
      key: true,
      count: true,
      restMs: true,
      env: true,
    })
    const { client = 'switchmaster', durable = false, key = 'ids', count = WRITERS, restMs = 5, env = {} } = options
    const agent = this.#agent
    await agent.request('write', { client, durable, key, count, restMs, env }, 30_000 + SLACK_MS)
    return {
      key,
      client,
      acknowledge: async (more, { timeoutMs = 30_000 } = {}) => {
        await agent.request('acknowledge', { key, count: more, timeoutMs }, timeoutMs + SLACK_MS)
      },
      stop: async ({ drainMs = 2_000 } = {}) =>
        unpackHistory(await agent.request('stop', { key, drainMs }, drainMs + 3 * SLACK_MS), agent.shift),
    }
  }

  close(): Promise<void> {
    return this.#agent.close()
  }
}
