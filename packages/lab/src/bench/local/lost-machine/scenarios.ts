export interface MachineScenario {
  readonly title: string
  /** The masters on the lost machine. Each has a replica on each of the two other machines. */
  readonly masters: number
  readonly scripts: boolean
  /** The processes that compete with the servers and clients for the processor. */
  readonly busyProcesses: number
  /** The usual duration of a run. */
  readonly seconds: number
}

const SCENARIOS = {
  'machine-recommended': {
    title: 'One master, all tuned clients',
    masters: 1,
    scripts: true,
    busyProcesses: 0,
    seconds: 14,
  },
  'machine-idle': { title: 'One master', masters: 1, scripts: true, busyProcesses: 0, seconds: 12 },
  'machine-busy': {
    title: 'One master, four busy processes',
    masters: 1,
    scripts: true,
    busyProcesses: 4,
    seconds: 13,
  },
  'ten-masters-scripts': { title: 'Ten masters', masters: 10, scripts: true, busyProcesses: 0, seconds: 22 },
  'ten-masters-plain': { title: 'Ten masters, no scripts', masters: 10, scripts: false, busyProcesses: 0, seconds: 22 },
} as const

export type MachineKind = keyof typeof SCENARIOS

export const MACHINE_SCENARIOS: Readonly<Record<MachineKind, MachineScenario>> = SCENARIOS

export const MACHINE_KINDS = Object.keys(SCENARIOS) as readonly MachineKind[]

export const isMachineKind = (kind: string): kind is MachineKind => Object.hasOwn(SCENARIOS, kind)

export const DOWNTIME_GOAL = { median: 4_500, worst: 10_000 } as const
