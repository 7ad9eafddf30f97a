// Exports that the main entry point keeps for compatibility. No module imported here may load an optional peer
// dependency at import time.
import type { KindCluster } from './clusters/kind/cluster.js'
import type { KindOptions } from './clusters/kind/start.js'

export {
  /** @deprecated It is an internal helper. */
  type UntilOptions,
  /** @deprecated Use the polling helper of your test runner, such as `vi.waitUntil`. */
  until,
} from './base/wait.js'
export {
  /** @deprecated Use `judge(...).figures`. */
  figuresOf,
} from './checks/writers/judge.js'
export {
  /** @deprecated Use `Figures`. */
  type Account,
  /** @deprecated Use `judge(...).figures` and `judge(...).lost`. */
  accountFor,
} from './checks/writers/lost-writes.js'
export {
  /** @deprecated Use `Figures`. */
  type Gap,
  /** @deprecated Use `judge(...).figures.longestGapMs`. */
  longestGap,
} from './checks/writers/unavailability.js'
export {
  /** @deprecated Open the client inside `place.run()`. */
  placed,
} from './clients/placed.js'
export {
  /** @deprecated Import it from `@switchmaster/e2e/kind`. */
  type KubernetesApi,
  /** @deprecated Use `cluster.namespace.api`. */
  openApi,
} from './clusters/kind/api.js'
export type {
  /** @deprecated Import it from `@switchmaster/e2e/kind`. */
  ClientPod,
  /** @deprecated Import it from `@switchmaster/e2e/kind`. */
  ClientPodOptions,
  /** @deprecated Import it from `@switchmaster/e2e/kind`. */
  KindWriters,
  /** @deprecated Import it from `@switchmaster/e2e/kind`. */
  KindWritersOptions,
} from './clusters/kind/client-pod.js'
export type {
  /** @deprecated Import it from `@switchmaster/e2e/kind`. */
  KindCluster,
} from './clusters/kind/cluster.js'
export type {
  /** @deprecated Import it from `@switchmaster/e2e/kind`. */
  ExecOptions,
} from './clusters/kind/exec.js'
export type {
  /** @deprecated Import it from `@switchmaster/e2e/kind`. */
  KubernetesFaults,
} from './clusters/kind/faults/kubernetes-faults.js'
export type {
  /** @deprecated Import it from `@switchmaster/e2e/kind`. */
  PodIsolation,
  /** @deprecated Import it from `@switchmaster/e2e/kind`. */
  Pods,
} from './clusters/kind/faults/network.js'
export {
  /** @deprecated Use `cluster.faults.deletePods()`. */
  outage,
} from './clusters/kind/faults/outage.js'
export type {
  /** @deprecated Import it from `@switchmaster/e2e/kind`. */
  DeleteOptions,
} from './clusters/kind/faults/pods.js'
export type {
  /** @deprecated Import it from `@switchmaster/e2e/kind`. */
  Workload,
} from './clusters/kind/faults/workloads.js'
export {
  /** @deprecated Use `node.kubernetesNode`. */
  machineOf,
  /** @deprecated It is an internal helper. */
  masterOnWorker,
  /** @deprecated It is an internal helper. */
  moveMaster,
} from './clusters/kind/machines.js'
export {
  /** @deprecated Import it from `@switchmaster/e2e/kind`. */
  KindNamespace,
  /** @deprecated Import it from `@switchmaster/e2e/kind`. */
  type LogOptions,
  /** @deprecated It is an internal helper. */
  type NamespaceOptions,
  /** @deprecated Use `cluster.namespace`. */
  openNamespace,
} from './clusters/kind/namespace.js'
export type {
  /** @deprecated Import it from `@switchmaster/e2e/kind`. */
  KindNode,
} from './clusters/kind/node.js'
export type {
  /** @deprecated Import it from `@switchmaster/e2e/kind`. */
  Ran,
} from './clusters/kind/run-tool.js'
export type {
  /** @deprecated Import it from `@switchmaster/e2e/kind`. */
  KindOptions,
} from './clusters/kind/start.js'
export {
  /** @deprecated It is an internal helper. */
  type Deed,
  /** @deprecated Use `cluster.client()` and `readFinalState()`. */
  evidenceUnderWriters,
  /** @deprecated Use `cluster.faults.deletePods(cluster.master)`. */
  masterDeleted,
  /** @deprecated Use `cluster.kill(cluster.master)`. */
  masterKilled,
  /** @deprecated Use `cluster.faults.deletePods(node)`. */
  replacePod,
} from './clusters/kind/under-writers.js'
export {
  /** @deprecated It is an internal helper. */
  type MasterSwitch,
  /** @deprecated Filter `cluster.events.all` with `isPromotion`. */
  switchesOf,
  /** @deprecated It is an internal helper. */
  type TimedSwitch,
} from './clusters/master.js'

/** @deprecated Import it from `@switchmaster/e2e/kind`. */
export const startKind = async (options: KindOptions): Promise<KindCluster> => {
  const driver = await import('./clusters/kind/start.js')
  return driver.startKind(options)
}
