// The demo and the benchmarks use these parts of the harness. They are not public, and can change in any release.
export { abortable } from './abortable.js'
export { figuresOf } from './checks/judge.js'
export { type Account, accountFor } from './checks/lost-writes.js'
export { type Gap, longestGap } from './checks/unavailability.js'
export type { Emitter } from './clients/adapter.js'
export { sentinelOptions, trafficOf } from './clients/ioredis.js'
export { nodeRedisWith } from './clients/node-redis.js'
export { settingsFrom } from './clients/settings.js'
export { switchmasterWith } from './clients/switchmaster.js'
export { switchesOf } from './cluster/master.js'
export { findRedisServer } from './drivers/local/binary.js'
export { messageOf } from './errors.js'
export {
  causeFailover,
  type FailoverTimes,
  freezeMaster,
  isolateMaster,
  killMaster,
  type MasterFault,
  plannedFailover,
} from './faults/master.js'
export { monotonicNow } from './pod/monotonic.js'
export { type RpcOptions, RpcProcess } from './processes/rpc.js'
export { type RpcMethods, serveRpc } from './processes/rpc-server.js'
export { killAll, nodeCommand, Subprocess } from './processes/subprocess.js'
export { element, escaped } from './report/markup.js'
export { inSharedTime } from './run/shared-time.js'
export { wholeNumber } from './terminal/arguments.js'
export { listenForInterrupt } from './terminal/interrupt.js'
export { count, duration } from './terminal/numbers.js'
export { runProgram } from './terminal/program.js'
export { openScreen, type Screen } from './terminal/screen.js'
export { paint } from './terminal/style.js'
export { type Column, table } from './terminal/table.js'
export { wrap } from './terminal/wrap.js'
export { WRITERS } from './traffic/writers.js'
export { until } from './until.js'
