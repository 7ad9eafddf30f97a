// Exports that the main entry point keeps for compatibility. No module imported here may load an optional peer
// dependency at import time.
import type { KindCluster } from './drivers/kind/cluster.js'
import type { KindOptions } from './drivers/kind/start.js'

export {
  /** @deprecated Use `judge(...).figures`. */
  figuresOf,
} from './checks/judge.js'
export {
  /** @deprecated Use `Figures`. */
  type Account,
  /** @deprecated Use `judge(...).figures` and `judge(...).lost`. */
  accountFor,
} from './checks/lost-writes.js'
export {
  /** @deprecated Use `Figures`. */
  type Gap,
  /** @deprecated Use `judge(...).figures.longestGapMs`. */
  longestGap,
} from './checks/unavailability.js'
export {
  /** @deprecated Open the client inside `place.run()`. */
  placed,
} from './clients/placed.js'
export {
  /** @deprecated It is an internal helper. */
  type MasterSwitch,
  /** @deprecated Filter `cluster.events.all` with `isPromotion`. */
  switchesOf,
  /** @deprecated It is an internal helper. */
  type TimedSwitch,
} from './cluster/master.js'
export {
  /** @deprecated Import it from `@switchmaster/e2e/kind`. */
  type KubernetesApi,
  /** @deprecated Use `cluster.namespace.api`. */
  openApi,
} from './drivers/kind/api.js'
export type {
  /** @deprecated Import it from `@switchmaster/e2e/kind`. */
  ClientPod,
  /** @deprecated Import it from `@switchmaster/e2e/kind`. */
  ClientPodOptions,
  /** @deprecated Import it from `@switchmaster/e2e/kind`. */
  KindWriters,
  /** @deprecated Import it from `@switchmaster/e2e/kind`. */
  KindWritersOptions,
} from './drivers/kind/client-pod.js'
export type {
  /** @deprecated Import it from `@switchmaster/e2e/kind`. */
  KindCluster,
} from './drivers/kind/cluster.js'
export type {
  /** @deprecated Import it from `@switchmaster/e2e/kind`. */
  ExecOptions,
} from './drivers/kind/exec.js'
export type {
  /** @deprecated Import it from `@switchmaster/e2e/kind`. */
  PodIsolation,
  /** @deprecated Import it from `@switchmaster/e2e/kind`. */
  Pods,
} from './drivers/kind/faults/network.js'
export type {
  /** @deprecated Import it from `@switchmaster/e2e/kind`. */
  DeleteOptions,
} from './drivers/kind/faults/pods.js'
export type {
  /** @deprecated Import it from `@switchmaster/e2e/kind`. */
  Workload,
} from './drivers/kind/faults/workloads.js'
export type {
  /** @deprecated Import it from `@switchmaster/e2e/kind`. */
  KubernetesFaults,
} from './drivers/kind/kubernetes-faults.js'
export {
  /** @deprecated Use `node.kubernetesNode`. */
  machineOf,
  /** @deprecated It is an internal helper. */
  masterOnWorker,
} from './drivers/kind/machines.js'
export {
  /** @deprecated It is an internal helper. */
  moveMaster,
} from './drivers/kind/move-master.js'
export {
  /** @deprecated Import it from `@switchmaster/e2e/kind`. */
  KindNamespace,
  /** @deprecated Import it from `@switchmaster/e2e/kind`. */
  type LogOptions,
  /** @deprecated It is an internal helper. */
  type NamespaceOptions,
  /** @deprecated Use `cluster.namespace`. */
  openNamespace,
} from './drivers/kind/namespace.js'
export type {
  /** @deprecated Import it from `@switchmaster/e2e/kind`. */
  KindNode,
} from './drivers/kind/node.js'
export {
  /** @deprecated Use `cluster.faults.deletePods()`. */
  outage,
} from './drivers/kind/outage.js'
export type {
  /** @deprecated Import it from `@switchmaster/e2e/kind`. */
  Ran,
} from './drivers/kind/run.js'
export type {
  /** @deprecated Import it from `@switchmaster/e2e/kind`. */
  KindOptions,
} from './drivers/kind/start.js'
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
} from './drivers/kind/under-writers.js'
export {
  /** @deprecated It is an internal helper. */
  type UntilOptions,
  /** @deprecated Use the polling helper of your test runner, such as `vi.waitUntil`. */
  until,
} from './until.js'

/** @deprecated Import it from `@switchmaster/e2e/kind`. */
export const startKind = async (options: KindOptions): Promise<KindCluster> => {
  const driver = await import('./drivers/kind/start.js')
  return driver.startKind(options)
}
