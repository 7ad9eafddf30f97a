export { HarnessError, type HarnessErrorCode } from './base/errors.js'
export type { WaitOptions } from './base/wait.js'
export type { Check, Evidence } from './checks/writers/evidence.js'
export { type Expectations, type Figures, judge, type RunName, type Verdict } from './checks/writers/judge.js'
export type { CheckId } from './checks/writers/names.js'
export type { ClientAdapter, ClientTarget, TrafficClient } from './clients/adapter.js'
export { ioredis, ioredisFailoverDetector } from './clients/ioredis.js'
export { iovalkey, iovalkeyFailoverDetector } from './clients/iovalkey.js'
export { nodeRedis } from './clients/node-redis.js'
export { pinned } from './clients/pinned.js'
export {
  type SwitchmasterTraffic,
  switchmaster,
  switchmasterDurable,
  switchmasterIsolationFence,
} from './clients/switchmaster.js'
export type {
  Cluster,
  ClusterNode,
  FailoverOptions,
  HealthOptions,
  KillSignal,
  NodeKind,
  NodeState,
} from './clusters/cluster.js'
export {
  type ClusterEvent,
  EventLog,
  type EventMatch,
  type ExitEvent,
  type FaultEvent,
  isPromotion,
  published,
  type SentinelEvent,
} from './clusters/events.js'
export type { LocalCluster } from './clusters/local/cluster.js'
export type { LocalOptions } from './clusters/local/options.js'
export type { LocalNode } from './clusters/local/server-process.js'
export { startLocal } from './clusters/local/start.js'
export type { ClientPlace, Endpoint, Endpoints, IsolateOptions, NetworkFaults } from './clusters/network.js'
export { type FinalState, readFinalState } from './workloads/writers/final-state.js'
export type { History, Op, Outcome } from './workloads/writers/history.js'
export { startWriters, type Writers, type WritersOptions } from './workloads/writers/writers.js'
