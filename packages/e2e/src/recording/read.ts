import { join } from 'node:path'
import * as v from 'valibot'
import { readJson, readJsonLines } from '../base/json-file.js'
import type { Call, EvidenceLine, FinalContents, HistoryLine, Run, Settlement } from './format.js'
import { ALL_CLASSES } from './format.js'
import { CLIENT, CLUSTER } from './schemas.js'

/** Everything that is known of a schedule that was played. */
export interface Recording {
  readonly run: Run
  readonly calls: readonly Call[]
  /** What else the client's process wrote down. */
  readonly reports: readonly Exclude<HistoryLine, Call>[]
  readonly evidence: readonly EvidenceLine[]
  readonly final: FinalContents
  /** The same for the process of each `visit`, by its name. */
  readonly visitors?: ReadonlyMap<string, Recording>
}

/** A call that was answered without an error. */
export type Acknowledged = Call & { readonly settled: Extract<Settlement, { how: 'acknowledged' }> }

export const isAcknowledged = (call: Call): call is Acknowledged => call.settled.how === 'acknowledged'

/** A rule: what is wrong with a schedule, one line each, and nothing where it has been kept. */
export type Rule = (recording: Recording) => readonly string[]

const SERVERS = v.array(v.object({ name: v.string() }))
const RUN = v.object({
  class: v.picklist(ALL_CLASSES),
  client: CLIENT,
  cluster: v.nullish(CLUSTER),
  nodes: SERVERS,
  sentinels: SERVERS,
})
const FINAL = v.object({ master: v.string(), contents: v.object({}) })

const readProcess = async (historyFile: string, finalFile: string): Promise<Omit<Recording, 'run' | 'evidence'>> => {
  const history = await readJsonLines<HistoryLine>(historyFile)
  return {
    calls: history.filter((line) => line.kind === 'call').sort((one, other) => one.id - other.id),
    reports: history.filter((line) => line.kind !== 'call'),
    final: await readJson<FinalContents>(finalFile, FINAL),
  }
}

/** Reads the folder that a runner has left. */
export const readRecording = async (folder: string): Promise<Recording> => {
  const run = await readJson<Run>(join(folder, 'run.json'), RUN)
  const own = await readProcess(join(folder, 'history.jsonl'), join(folder, 'final.json'))
  const evidence = await readJsonLines<EvidenceLine>(join(folder, 'events.jsonl'))
  const visitors = new Map<string, Recording>()
  for (const {
    on: [name],
    exit,
  } of evidence.filter((line) => line.kind === 'played')) {
    if (name === undefined || exit === undefined) continue
    const visitor = await readProcess(join(folder, `${name}.jsonl`), join(folder, `${name}.json`))
    visitors.set(name, { ...visitor, run, evidence: [...evidence.filter(({ kind }) => kind !== 'client-exit'), exit] })
  }
  return { ...own, run, evidence, visitors }
}
