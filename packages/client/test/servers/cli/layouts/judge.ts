import { FAILOVER_TIMEOUT_MS } from './layout.js'

/** One of the `failures` or `restarts` of `doctor --json`, with the servers' names in place of their addresses. */
export interface Prediction {
  readonly servers: readonly string[]
  readonly outcome: 'unaffected' | 'resumes' | 'failover' | 'down' | 'at-risk' | 'unknown'
  readonly candidates: readonly string[]
  readonly downtimeMs?: number
  readonly stallMs?: number
  readonly detectionMs?: number
  readonly lossKind?: string
  readonly reasons?: readonly string[]
}

/** What the application saw after the failure. */
export type Observed =
  | { readonly outcome: 'unaffected' | 'failover'; readonly master: string; readonly downtimeMs: number }
  | { readonly outcome: 'down'; readonly error: string }

/** Counts of acknowledged writes. An old one was acknowledged seconds before the failure. */
export interface Losses {
  readonly acknowledged: number
  readonly lost: number
  readonly old: number
  readonly oldLost: number
}

/** What the sentinels logged after the failure. */
export interface Delays {
  readonly tilts: number
  readonly elections: number
  /** Whether a sentinel began a failover only after it had marked the master as down. */
  readonly hasDetected: boolean
}

export interface Trial {
  /** The application's longest wait for an acknowledged write. Without it, the downtime has no upper bound. */
  readonly pauseMs?: number | undefined
  readonly delays?: Delays
  readonly isDurable?: boolean
  /** This is absent if no master was left to compare with. */
  readonly losses?: Losses | undefined
  /** The layout has no mistake, and doctor had the permissions to see that. */
  readonly mustPass: boolean
  readonly passed: boolean
  /** This is absent if doctor did not list the failure. */
  readonly prediction: Prediction | undefined
  readonly observed: Observed
}

const aboutLosses = ({ passed, isDurable, prediction, losses }: Trial): string[] => {
  if (!losses) return []
  const { lost, old, oldLost } = losses
  const found = passed && (isDurable ? lost : oldLost) > 0 ? [`doctor passed a layout that lost ${lost} writes`] : []
  const kind = prediction?.lossKind ?? ''
  const agrees = {
    none: lost === 0,
    unreplicated: oldLost === 0,
    outranked: oldLost === 0,
    unsynced: oldLost === 0,
    // The only snapshot is older than the first write.
    snapshot: oldLost === old,
    all: oldLost === old,
  }[kind]
  if (agrees === false)
    found.push(`doctor predicted the loss '${kind}', but ${lost} writes were lost, ${oldLost} of ${old} old ones`)
  return found
}

/** Detection, the election and the replicas can each be a second early. A busy machine can only add time. */
const EARLY_MS = 3500

/** Detection, the election and the replicas can each be a second late, too. */
const LATE_MS = 3500
/** A sentinel that has stalled for 2 s does nothing for 30 s. */
const TILT_MS = 32_000
/** Sentinel adds up to a second at random before it tries again. */
const RETRY_MS = 2 * FAILOVER_TIMEOUT_MS + 1000

export const aboutPause = ({ prediction, pauseMs, delays }: Trial): string[] => {
  if (prediction?.downtimeMs === undefined || pauseMs === undefined) return []
  const { downtimeMs, stallMs = 0, detectionMs = 0 } = prediction
  const { tilts = 0, elections = 0 } = delays ?? {}
  const predictedMs = downtimeMs + stallMs + (delays?.hasDetected ? detectionMs : 0)
  const limitMs = predictedMs + LATE_MS + tilts * TILT_MS + Math.max(0, elections - 1) * RETRY_MS
  return pauseMs > limitMs
    ? [`doctor predicted a pause of ${downtimeMs} ms, but it took ${pauseMs} ms, above the limit of ${limitMs} ms`]
    : []
}

/** Says where doctor was wrong. It predicts no outcome itself, so it cannot share a mistake with doctor. */
export const disagreements = (trial: Trial): string[] => {
  const { mustPass, passed, prediction, observed } = trial
  const found = [...aboutLosses(trial), ...aboutPause(trial)]
  if (mustPass && !passed) found.push('doctor rejected a layout without a mistake')
  if (passed && observed.outcome === 'down') found.push('doctor passed a layout that stayed down')
  if (!prediction || prediction.outcome === 'unknown') return found
  const allowed =
    prediction.outcome === 'at-risk' ? ['failover', 'down'] : [prediction.outcome.replace('resumes', 'unaffected')]
  if (!allowed.includes(observed.outcome)) {
    found.push(`doctor predicted '${prediction.outcome}', but the outcome was '${observed.outcome}'`)
  } else if (observed.outcome === 'failover' && !prediction.candidates.includes(observed.master)) {
    found.push(`${observed.master} was promoted, but was not among doctor's candidates`)
  } else if (observed.outcome !== 'down' && observed.downtimeMs < (prediction.downtimeMs ?? 0) - EARLY_MS) {
    found.push(`doctor predicted a pause of ${prediction.downtimeMs} ms, but it took ${observed.downtimeMs} ms`)
  }
  return found
}
