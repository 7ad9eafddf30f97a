import type { Expectations } from '../../checks/writers/judge.js'
import type { ClientProgram, ProgramOptions } from '../../clients/program/client-program.js'
import type { ClientCommand } from '../../clients/program/command.js'
import type { Cluster } from '../../clusters/cluster.js'
import type { FaultRecord } from '../../faults/context.js'
import type { HealthReport } from '../../faults/recovery.js'
import type { Writes } from './scenario.js'
import type { ClientTraffic } from './traffic/traffic.js'

/** The running client and traffic of a scenario. */
export interface ScenarioContext {
  readonly program: ClientProgram
  readonly traffic: ClientTraffic
  readonly tell: (faultRecord: FaultRecord) => void
  readonly signal: AbortSignal
}

/** What a scenario runs on: a healthy cluster, a client program that reaches it, and faults. */
export interface ScenarioEnvironment extends AsyncDisposable {
  readonly cluster: Cluster
  readonly program: ProgramOptions
  readonly expected: Expectations
  /** Default: `plain`. */
  readonly writes?: Writes
  /** Injects the faults and ends the traffic before anything is healed. */
  injectFaults(scenarioContext: ScenarioContext): Promise<void>
  /** Repairs what is still broken, and waits for the cluster to heal. */
  heal(signal: AbortSignal): Promise<HealthReport>
}

/** A scenario together with its driver. */
export interface RunnableScenario {
  readonly name: string
  readonly title: string
  readonly driver: 'local' | 'kind'
  open(client: ClientCommand): Promise<ScenarioEnvironment>
}
