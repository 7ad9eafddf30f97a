/** Data is written and deleted in named batches of this many keys. */
export const BATCH_SIZE = 1000

/** By how much an outage may exceed plain Redis's. It allows for a busy machine, and is below the scripts' long waits. */
const MARGIN_SECONDS = 15

export type Settings = Readonly<Record<string, string>>

export interface NodeState {
  /** The number of keys in each batch. */
  readonly data: Readonly<Record<string, number>>
  readonly settings: Settings
}

/** How one run of a row ended. */
export interface Outcome {
  readonly nodes: Readonly<Record<string, NodeState>>
  /** The longest time in which the sentinels' master accepted no write. */
  readonly outageSeconds: number
  /** Why the row did not reach its end. */
  readonly error?: string | undefined
}

export interface Expectation {
  /** The batches that every node holds at the end, and nothing else. */
  readonly data: readonly string[]
  /** Settings that every node has at the end. All others are only compared with plain Redis's. */
  readonly settings?: Settings
  /** Why plain Redis can end with other data. The scripts still may not. */
  readonly plainMayLose?: string
  /** A smaller margin, for a row whose fault would be a short wait. */
  readonly marginSeconds?: number
  /** A wait of the scripts that protects data, and so may lengthen the outage. */
  readonly wait?: { readonly seconds: number; readonly reason: string }
}

const dataFaults = (batches: readonly string[], { data }: NodeState): string[] =>
  [...new Set([...batches, ...Object.keys(data)])].flatMap((batch) => {
    const count = data[batch] ?? 0
    if (!batches.includes(batch)) return [`has ${count} keys of "${batch}", which should be gone`]
    return count === BATCH_SIZE ? [] : [`has ${count} of ${BATCH_SIZE} keys of "${batch}"`]
  })

const settingFaults = (wanted: Settings, { settings }: NodeState): string[] =>
  Object.entries(wanted)
    .filter(([name, value]) => settings[name] !== value)
    .map(([name, value]) => `has ${name} "${settings[name]}" instead of "${value}"`)

const nodeFaults = ({ nodes, error }: Outcome, find: (node: NodeState, name: string) => string[]): string[] => [
  ...(error === undefined ? [] : [error]),
  ...(Object.keys(nodes).length === 0 ? ['no node replies'] : []),
  ...Object.entries(nodes).flatMap(([name, node]) => find(node, name).map((fault) => `${name} ${fault}`)),
]

/** Checks the run on plain Redis. A fault here means that the row does not do what it says. */
export const controlFaults = (row: Expectation, plain: Outcome): string[] =>
  nodeFaults(plain, (node) => [
    ...(row.plainMayLose ? [] : dataFaults(row.data, node)),
    ...settingFaults(row.settings ?? {}, node),
  ])

/** Lists where the run with the scripts ended worse than plain Redis, or than the row expects. */
export const compare = (row: Expectation, plain: Outcome, scripted: Outcome): string[] => {
  const faults = nodeFaults(scripted, (node, name) => [
    ...dataFaults(row.data, node),
    ...settingFaults({ ...plain.nodes[name]?.settings, ...row.settings }, node),
  ])
  for (const name of Object.keys(plain.nodes)) if (!scripted.nodes[name]) faults.push(`${name} does not reply`)
  if (scripted.outageSeconds > plain.outageSeconds + (row.marginSeconds ?? MARGIN_SECONDS) + (row.wait?.seconds ?? 0))
    faults.push(`unavailable for ${scripted.outageSeconds} s, against ${plain.outageSeconds} s on plain Redis`)
  return faults
}
