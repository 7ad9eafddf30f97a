// The demo and the benchmarks use these parts of the harness. They are not public, and can change in any release.

export { monotonicNow } from './base/clock.js'
export { messageOf } from './base/errors.js'
export { abortable, until } from './base/wait.js'
export { figuresOf } from './checks/writers/judge.js'
export { type Account, accountFor } from './checks/writers/lost-writes.js'
export { type Gap, longestGap } from './checks/writers/unavailability.js'
export { sentinelOptions, trafficOf } from './clients/ioredis.js'
export { nodeRedisWith } from './clients/node-redis.js'
export { settingsFrom } from './clients/settings.js'
export { switchmasterWith } from './clients/switchmaster.js'
export { findRedisServer } from './clusters/local/binary.js'
export { startMasters } from './clusters/local/start.js'
export { APPLICATION_ENV, applicationUsers, deniedObjects } from './clusters/local/users.js'
export { switchesOf } from './clusters/master.js'
export { parseInfo, untilInfo } from './clusters/observe.js'
export {
  causeFailover,
  type FailoverTimes,
  freezeMaster,
  isolateMaster,
  killMaster,
  type MasterFault,
  plannedFailover,
} from './faults/master.js'
export { type RpcOptions, RpcProcess } from './processes/rpc.js'
export { type RpcMethods, serveRpc } from './processes/rpc-server.js'
export { killAll, nodeCommand, Subprocess } from './processes/subprocess.js'
export { element, escaped } from './reports/html/markup.js'
export { wholeNumber } from './terminal/command-line.js'
export { count, duration, paint } from './terminal/format.js'
export { listenForInterrupt } from './terminal/interrupt.js'
export { runProgram } from './terminal/program.js'
export { openScreen, type Screen } from './terminal/screen.js'
export { type Column, table } from './terminal/table.js'
export { wrap } from './terminal/wrap.js'
export { inSharedTime } from './workloads/writers/shared-time.js'
export { WRITERS } from './workloads/writers/writers.js'
