import type { Expectations } from '../checks/judge.js'
import type { Cluster } from '../cluster/cluster.js'
import type { HealthReport, PlayedFault } from '../explore/record.js'
import type { ClientProgram, ProgramOptions } from '../program/client-program.js'
import type { ClientCommand } from '../program/command.js'
import type { Writes } from '../scenarios/scenario.js'
import type { ClientTraffic } from './traffic.js'

/** What faults are played under. */
export interface Playing {
  readonly program: ClientProgram
  readonly traffic: ClientTraffic
  readonly tell: (played: PlayedFault) => void
  readonly signal: AbortSignal
}

/** Where a scenario is played: a healthy cluster, a client program that reaches it, and faults. */
export interface Site extends AsyncDisposable {
  readonly cluster: Cluster
  readonly program: ProgramOptions
  readonly expected: Expectations
  /** Default: `plain`. */
  readonly writes?: Writes
  /** Plays the faults and ends the traffic before anything is mended. */
  play(playing: Playing): Promise<void>
  /** Mends what is still broken, and waits for the cluster to heal. */
  heal(signal: AbortSignal): Promise<HealthReport>
}

/** A scenario together with what it is played on. */
export interface Playable {
  readonly name: string
  readonly title: string
  readonly driver: 'local' | 'kind'
  open(client: ClientCommand): Promise<Site>
}
