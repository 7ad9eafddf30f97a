export type { Check, Evidence } from './checks/evidence.js'
export { type Expectations, type Figures, judge, type RunName, type Verdict } from './checks/judge.js'
export type { CheckId } from './checks/names.js'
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
} from './cluster/cluster.js'
export {
  type ClusterEvent,
  EventLog,
  type EventMatch,
  type ExitEvent,
  type FaultEvent,
  isPromotion,
  published,
  type SentinelEvent,
} from './cluster/events.js'
export type { ClientPlace, Endpoint, Endpoints, IsolateOptions, NetworkFaults } from './cluster/network.js'
export * from './deprecated.js'
export type { LocalCluster } from './drivers/local/cluster.js'
export type { LocalOptions } from './drivers/local/options.js'
export type { LocalNode } from './drivers/local/process.js'
export { startLocal } from './drivers/local/start.js'
export { HarnessError, type HarnessErrorCode } from './errors.js'
export { type FinalState, readFinalState } from './traffic/final-state.js'
export type { History, Op, Outcome } from './traffic/history.js'
export { startWriters, type Writers, type WritersOptions } from './traffic/writers.js'
export type { WaitOptions } from './until.js'
