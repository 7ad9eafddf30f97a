import {
  AbstractConnector,
  Cluster,
  Command,
  CommandTimeoutDuringMaintenanceError,
  MaxRetriesPerRequestError,
  Pipeline,
  print,
  ReplyError,
  ScanStream,
  SentinelConnector,
  SentinelIterator,
  SocketTimeoutDuringMaintenanceError,
  WatchError,
} from 'ioredis'
import { Redis } from './redis.js'

export type {
  BatchOperationContext,
  Callback,
  ChainableCommander,
  ClientContext,
  ClusterNode,
  ClusterOptions,
  ClusterStatus,
  CommandTraceContext,
  CommonRedisOptions,
  ConnectTraceContext,
  DNSLookupFunction,
  DNSResolveSrvFunction,
  HimportFieldset,
  MaintEndpointType,
  MaintNotifications,
  NatMap,
  NodeRole,
  RedisCommander,
  RedisKey,
  RedisStatus,
  RedisValue,
  Result,
  ScanStreamOptions,
  SentinelAddress,
  SentinelConnectionOptions,
  StandaloneConnectionOptions,
} from 'ioredis'
export type { Address } from './base/address.js'
export type { ClientEventBase } from './base/client-name.js'
export type { CommandTimeoutError } from './base/errors.js'
export { type ErrorCode, type Outcome, SwitchmasterError, UncertainWriteError } from './base/errors.js'
export type { WaitReason } from './base/wait-reason.js'
export type { CloseOptions } from './connection/goodbye.js'
export type { Protection, ProtectionChangedEvent, ProtectionReason } from './delivery/protection.js'
export type { CacheStats, Stats, WaitingStats } from './delivery/tally.js'
export type { CallOptions, Commands } from './delivery/with.js'
export { DurabilityError } from './durable/durability-error.js'
export type { Durable, DurableOptions } from './durable/method/durable.js'
export type { PopUncertainEvent } from './durable/uncertain-pop.js'
export { isReady, type ReadinessOptions } from './is-ready.js'
export type { LeaseStats } from './lease/write-lease.js'
export { type Logger, logTo } from './log-to.js'
export type { LossReason, LostCommand, WritesLostEvent } from './loss/report.js'
export type { CacheKeys, CacheLimits } from './options/cache.js'
export { type Discovered, type DiscoverOptions, discover } from './options/discover.js'
export type { JournalLimits, LossReporting } from './options/loss.js'
export type { Durability, MarkerOptions, ReplicaCount } from './options/once.js'
export type { PoolSettings } from './options/pool.js'
export type { FromOptions, ReadFrom, Reads } from './options/reads.js'
export type { Provenance, Seed } from './options/resolved.js'
export type {
  Credentials,
  CredentialsProvider,
  Failover,
  Options,
  Options as RedisOptions,
  Resend,
  SwitchmasterOptions,
  Timing,
} from './options/types.js'
export { optionsFromEnv } from './options/variables.js'
export { outcomeOf } from './outcome-of.js'
export { createPool } from './pool/create-pool.js'
export type { PoolEvents, PoolStats } from './pool/events.js'
export type { PoolArguments, PoolOptions } from './pool/options.js'
export type { Pool, UseOptions } from './pool/pool.js'
export type { GapReason, MessageGapEvent } from './pubsub/gap.js'
export type { UnheardSentinel } from './sentinels/members.js'
export { type RefusalReason, SwitchoverRefusedError } from './switchover/errors.js'
export type { SwitchoverOptions } from './switchover/options.js'
export type { Switchover, SwitchoverProgress, SwitchoverStep } from './switchover/progress.js'
export type * from './topology/events.js'
export type { TopologyReplica, TopologySentinel } from './topology/snapshot.js'
export type { Topology } from './topology/topology.js'
export {
  AbstractConnector,
  Cluster,
  Command,
  CommandTimeoutDuringMaintenanceError,
  MaxRetriesPerRequestError,
  Pipeline,
  print,
  Redis,
  ReplyError,
  ScanStream,
  SentinelConnector,
  SentinelIterator,
  SocketTimeoutDuringMaintenanceError,
  WatchError,
}
