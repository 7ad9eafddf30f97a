import { LIST } from '../../clients/program/protocol.js'
import { DEFAULT_CLIENT } from '../../recording/client-options.js'
import type { Call } from '../../recording/format.js'
import { lossesOf } from '../mixed/diagnosis/diagnose.js'
import type { Explanation } from '../mixed/diagnosis/explainer.js'
import { atMost, type Check, type Evidence } from '../writers/evidence.js'
import { lostWrites } from '../writers/lost-writes.js'
import type { ScenarioRecording } from './record.js'

/** An acknowledged write that is gone, with what explains it, or with what contradicts every explanation. */
export interface ExplainedLoss {
  readonly id: string
  readonly why: Explanation
}

/** The acknowledged writes as the explorer's judge knows them. */
const callsOf = ({ run, ops }: ScenarioRecording, evidence: Evidence): readonly Call[] => {
  const addresses = new Map(run.nodes.map(({ name, address }) => [name, address]))
  const known = new Set(addresses.values())
  const holders = new Map(lostWrites(evidence).map(({ op, node }) => [op.id, addresses.get(node ?? '')]))
  return ops
    .toSorted((one, other) => one.tInvoke - other.tInvoke)
    .flatMap(({ id, tInvoke, tDone, outcome, server }, index) => {
      // Where the client does not tell who has answered, it was whoever was seen with the write.
      const by = server !== undefined && known.has(server) ? server : holders.get(id)
      if (outcome !== 'ok' || by === undefined) return []
      const settled = { how: 'acknowledged', at: tDone, answer: 1, server: by } as const
      return [{ kind: 'call', id: index, traffic: 'burst', key: LIST, value: id, issuedAt: tInvoke, settled }]
    })
}

/** Says of each lost write why it is lost, as the explorer does: by Redis' own replication, or by the client's doing. */
export const explainLosses = (recorded: ScenarioRecording, evidence: Evidence): readonly ExplainedLoss[] => {
  const { run, final } = recorded
  return lossesOf({
    // What a crash may cost. Whether anything may be lost at all is for another check.
    run: { ...run, class: 'crash', seed: 0, client: DEFAULT_CLIENT },
    calls: callsOf(recorded, evidence),
    reports: [],
    evidence: recorded.evidence,
    final: { master: final.master, contents: { [LIST]: final.survivors } },
  }).map(({ call, why }) => ({ id: call.value, why }))
}

/** Lost writes that did not have to be: they were replicated when their master was replaced, or it had been before. */
export const lossExplained = (losses: readonly ExplainedLoss[]): Check => {
  const against = losses.flatMap(({ id, why }) => (why.explained ? [] : [`${id}: ${why.contradiction}`]))
  const check = atMost('unexplained-loss', against.length, 0)
  return check.passed ? check : { ...check, found: `${check.found}, starting with ${against[0]}` }
}
