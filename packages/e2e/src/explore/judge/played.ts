import { join } from 'node:path'
import { readJsonLines } from '../../json-lines.js'
import { arrayOf, including, oneOf, optional, readJson, string } from '../../schema.js'
import { CLASSES_WITH_HOOKS } from '../plan/plan.js'
import { CLIENT, CLUSTER } from '../plan/read-plan.js'
import type { Call, EvidenceLine, FinalContents, HistoryLine, Run, Settlement } from '../record.js'

/** Everything that is known of a schedule that was played. */
export interface Played {
  readonly run: Run
  readonly calls: readonly Call[]
  /** What else the client's process wrote down. */
  readonly reports: readonly Exclude<HistoryLine, Call>[]
  readonly evidence: readonly EvidenceLine[]
  readonly final: FinalContents
}

/** A call that was answered without an error. */
export type Acknowledged = Call & { readonly settled: Extract<Settlement, { how: 'acknowledged' }> }

export const isAcknowledged = (call: Call): call is Acknowledged => call.settled.how === 'acknowledged'

/** A rule: what is wrong with a schedule, one line each, and nothing where it has been kept. */
export type Rule = (played: Played) => readonly string[]

const SERVERS = arrayOf(including({ name: string }))
const RUN = including({
  class: oneOf(...CLASSES_WITH_HOOKS),
  client: CLIENT,
  cluster: optional(CLUSTER),
  nodes: SERVERS,
  sentinels: SERVERS,
})
const FINAL = including({ master: string, contents: including({}) })

/** Reads the folder that a player has left. */
export const readPlayed = async (folder: string): Promise<Played> => {
  const history = await readJsonLines<HistoryLine>(join(folder, 'history.jsonl'))
  return {
    run: await readJson<Run>(join(folder, 'run.json'), RUN),
    calls: history.filter((line) => line.kind === 'call').sort((one, other) => one.id - other.id),
    reports: history.filter((line) => line.kind !== 'call'),
    evidence: await readJsonLines<EvidenceLine>(join(folder, 'events.jsonl')),
    final: await readJson<FinalContents>(join(folder, 'final.json'), FINAL),
  }
}
