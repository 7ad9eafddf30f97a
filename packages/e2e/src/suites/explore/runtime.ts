import type { LocalCluster } from '../../clusters/local/cluster.js'
import { type LocalOptions, resolveLocalOptions } from '../../clusters/local/options.js'
import { startWithSettings } from '../../clusters/local/start.js'
import { SimulatedChild } from '../../clusters/simulated/node/child.js'
import type { SimulatedProcess } from '../../clusters/simulated/node/process.js'
import { startSimulated } from '../../clusters/simulated/start.js'
import { WorkloadProcess } from '../../processes/workload-process.js'
import { MIXED_WORKLOAD, type WorkloadRequest, type WorkloadSettings } from '../../workloads/mixed/protocol.js'
import { serveWorkload } from '../../workloads/mixed/serve.js'

export type MixedProcess = WorkloadProcess<WorkloadSettings, WorkloadRequest>

/** Starts the processes of a schedule, in real time or in the simulation. */
export interface Runtime {
  /** Whether `hooks` means the real scripts, which then have checks of their own. */
  readonly runsScripts: boolean
  startCluster(options: LocalOptions, hasSlowDisk: boolean): Promise<LocalCluster>
  startClient(settings: WorkloadSettings, env: Readonly<Record<string, string>>): MixedProcess
}

export const REAL_TIME: Runtime = {
  runsScripts: true,
  startCluster: (options, hasSlowDisk) =>
    startWithSettings({ ...resolveLocalOptions(options, process.env), hasSlowDisk }),
  startClient: (settings, env) => new WorkloadProcess(MIXED_WORKLOAD, settings, env),
}

export const simulatedIn = (harness: SimulatedProcess): Runtime => ({
  runsScripts: false,
  startCluster: (options) => startSimulated(harness, options),
  startClient: (settings, env) =>
    new WorkloadProcess((report) => new SimulatedChild(harness, env, () => serveWorkload(settings, report)), settings),
})
