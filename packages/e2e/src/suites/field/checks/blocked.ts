import { duration } from '../../../terminal/format.js'
import type { Incident, Period, Round } from '../record.js'
import { outagesIn } from './baseline.js'
import { observedIn, type RoundCheck, TESTED } from './check.js'

/** docs/monitoring.md promises a warning about a write that has waited this long, even if nothing has failed. */
const BLOCKED_AFTER_MS = 5000

/** The client times only its oldest write, so the next one can have waited twice as long. The rest is for sampling. */
const WARNED_WITHIN_MS = 2 * BLOCKED_AFTER_MS + 2000

export const mayBlockWrites = ({ name }: Round): boolean => name === 'large-value'

export const isBlockedWarning = ({ what, detail }: Incident): boolean =>
  what === 'warning' && detail.includes(': writes are waiting for ')

const isDueIn = ({ from, until }: Period, { at }: Incident): boolean => at >= from + BLOCKED_AFTER_MS && at <= until

/** Behind a large value, the client warns of blocked writes if, and only if, the application's own record shows them. */
export const blocked: RoundCheck = ({ observations }, round) =>
  (mayBlockWrites(round) ? TESTED : []).flatMap((role) => {
    const outages = outagesIn(observations[role], ['set'], round)
    const warnings = observedIn(observations[role], 'incident', round).filter(isBlockedWarning)
    const unfounded = warnings.filter((warning) => !outages.some((outage) => isDueIn(outage, warning)))
    const silent = outages.filter(
      (outage) =>
        outage.until - outage.from > WARNED_WITHIN_MS && !warnings.some((warning) => isDueIn(outage, warning)),
    )
    return [
      ...unfounded.map(({ detail }) => `${role}: a warning although writes were not blocked (${detail})`),
      ...silent.map(({ from, until }) => `${role}: no warning although writes waited for ${duration(until - from)}`),
    ]
  })
