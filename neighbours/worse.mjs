import { REFUSED_SILENTLY } from './shared/values.mjs'

/** The Redis transport of NestJS refuses requests by itself while any client reconnects, unless its code is changed. */
const REFUSED_BY_NESTJS = 'Error: Connection lost. Trying to reconnect...'

/**
 * Why a row may not stand: in no respect may a program be worse off than with ioredis. Without `durable` or the hook, the
 * client may reject a write whose outcome is unknown. Replication may cost a master that is killed its last
 * writes unless the client is durable. Nor can anybody write before there is a new master: who was answered sooner has
 * written to the old one, and lost it.
 */
function isWorse({ client, fault, durable, promotionMs, ours, plain }) {
  if (ours.end !== 'works') return `the program ${ours.end}`
  if (fault !== 'kill -9' && ours.lost > 0) return `${ours.lost} lost in a planned failover`
  if (durable && ours.lost > 0) return `${ours.lost} lost by a durable client`
  // A crash can undo the record that a job is done, and `register` resends a write whose reply is lost.
  const mayRepeat = !durable && (fault === 'kill -9' || (client === 'register' && fault === 'planned failover'))
  if (ours.twice > 0 && !mayRepeat) return `${ours.twice} done twice`
  const rejections = Object.keys(ours.rejected).filter((why) => client !== 'register' || why !== REFUSED_BY_NESTJS)
  if (fault === 'switchover()' && rejections.length > 0) return 'work was rejected in a switchover'
  if (fault === 'failover with the hook' && ours.rejected['not arrived']) return 'messages were lost'
  const mayReject = !durable && fault !== 'failover with the hook'
  const refusal = rejections.find((why) => why === REFUSED_SILENTLY || (!mayReject && why !== 'not arrived'))
  if (refusal !== undefined) return `${ours.rejected[refusal]} refused: ${refusal}`
  const defect = Object.entries(ours.defects).find(([what, count]) => count > (plain?.defects?.[what] ?? 0))
  if (defect) return `${defect[1]} ${defect[0]}`
  if (plain?.end !== 'works') return undefined
  const lateMs = Math.round(ours.longestMs - Math.max(plain.longestMs, promotionMs))
  if (lateMs <= 1000) return undefined
  return `${lateMs} ms longer without an answer, and for ${Math.round(ours.starvedMs)} ms without a processor`
}

/** A program's figures without the rejections and defects for which it has recorded an unmet condition, one for each record. */
function withinConditions(figures) {
  if (figures?.end !== 'works') return figures
  const explained = (what) => figures.unmetConditions.filter(({ symptom }) => symptom === what).length
  const remaining = (counts) =>
    Object.fromEntries(
      Object.entries(counts)
        .map(([what, count]) => [what, count - explained(what)])
        .filter(([, count]) => count > 0),
    )
  return { ...figures, rejected: remaining(figures.rejected), defects: remaining(figures.defects) }
}

/** Returns `{ failure }`, `{ unmetCondition }` if the program's own record explains all that is worse, or `{}`. */
export function judge(row) {
  const failure = isWorse({ ...row, ours: withinConditions(row.ours), plain: withinConditions(row.plain) })
  if (failure) return { failure }
  const symptom = isWorse(row)
  if (!symptom) return {}
  return { unmetCondition: `${symptom}: ${row.ours.unmetConditions.map(({ proof }) => proof).join('; ')}` }
}
