import { existsSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { ScriptedCluster } from '../scripted-cluster.js'
import type { ScriptedPod } from '../scripted-pod.js'
import { Deployment, type Layout, TIMERS } from './deployment.js'
import { settingsOf } from './hosts.js'
import type { Sources } from './sources.js'

/** Servers that the pods' scripts run. */
export class Pods extends Deployment<ScriptedPod> {
  readonly variant = 'pods'
  readonly nodes: readonly ScriptedPod[]
  readonly sentinels: readonly ScriptedPod[]
  /** More variables for the pods that start from now on. */
  readonly env: Record<string, string> = {}
  readonly #configMap: string

  private constructor(layout: Layout, cluster: ScriptedCluster) {
    super(layout)
    this.nodes = cluster.nodes.slice(0, layout.nodes)
    this.sentinels = cluster.sentinels
    this.#configMap = cluster.config
    this.onClose(() => cluster[Symbol.asyncDispose]())
  }

  static async open(layout: Layout, sources: Sources): Promise<Pods> {
    const { nodes = 3, downAfterMs, failoverTimeoutMs } = { ...TIMERS, ...layout }
    const lines = Object.entries(settingsOf(layout, sources)).map(([name, value]) => `${name} ${value || '""'}\n`)
    const configMap = {
      replicas: String(nodes),
      'down-after-ms': String(downAfterMs),
      'failover-timeout-ms': String(failoverTimeoutMs),
      'redis.conf': `save ""\n${lines.join('')}`,
    }
    const pods = new Pods(layout, await ScriptedCluster.prepare(configMap, layout.password, sources.scripts))
    try {
      await pods.startAll()
      const master = await pods.settle()
      for (const node of pods.nodes) if (node !== master) await pods.untilListed(node, 100)
      // A pod that dies before this record needs one more container restart, which only a kubelet provides.
      for (const { name, data } of pods.nodes)
        await pods.until(`${name} to record its first sync`, () => existsSync(join(data, '.switchmaster/synced')))
      return pods
    } catch (error) {
      await pods[Symbol.asyncDispose]()
      throw error
    }
  }

  dataOf(pod: ScriptedPod): string {
    return pod.data
  }

  confOf(): string {
    return join(this.#configMap, 'redis.conf')
  }

  async start(...pods: ScriptedPod[]): Promise<void> {
    for (const pod of pods) pod.start(this.env)
    for (const pod of pods) {
      await this.until(`${pod.name} to listen`, async () => pod.state === 'stopped' || Boolean(await this.info(pod)))
      if (pod.state === 'stopped') throw new Error(`${pod.name} exited during startup.`)
    }
  }

  async stop(...pods: ScriptedPod[]): Promise<void> {
    await Promise.all(pods.map((pod) => pod.terminate()))
  }

  async stopAll(): Promise<void> {
    writeFileSync(join(this.#configMap, 'hibernate'), 'true')
    await this.stop(...this.servers)
    writeFileSync(join(this.#configMap, 'hibernate'), 'false')
  }

  async powerOff(...pods: ScriptedPod[]): Promise<void> {
    await Promise.all(pods.map((pod) => pod.kill()))
  }

  async crash(pod: ScriptedPod): Promise<void> {
    process.kill(Number((await this.info(pod)).process_id), 'SIGKILL')
    await this.until(`${pod.name} to exit`, () => pod.state === 'stopped')
  }

  /** A pod raises its priority a moment after it is in sync. */
  override async settle(rewriting?: ScriptedPod): Promise<ScriptedPod> {
    const master = await super.settle(rewriting)
    for (const pod of this.survivors) {
      const isRaised = async () => String(await this.ask(pod, 'CONFIG', 'GET', 'replica-priority')).endsWith(',100')
      await this.until(`${pod.name} to have priority 100`, isRaised, 30_000)
    }
    return master
  }
}
