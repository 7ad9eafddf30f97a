/** One of the `failures` of `doctor --json`, with the servers' names in place of their addresses. */
export interface Prediction {
  readonly servers: readonly string[]
  readonly outcome: 'unaffected' | 'failover' | 'down' | 'at-risk' | 'unknown'
  readonly candidates: readonly string[]
  readonly downtimeMs?: number
  readonly reasons?: readonly string[]
}

/** What the application saw after the failure. */
export type Observed =
  | { readonly outcome: 'unaffected' | 'failover'; readonly master: string; readonly downtimeMs: number }
  | { readonly outcome: 'down'; readonly error: string }

export interface Trial {
  /** The layout has no mistake, and doctor had the permissions to see that. */
  readonly mustPass: boolean
  readonly passed: boolean
  /** This is absent if doctor did not list the failure. */
  readonly prediction: Prediction | undefined
  readonly observed: Observed
}

/** Says where doctor was wrong. It knows nothing of Sentinel's rules, so it cannot share a mistake with doctor. */
export const disagreements = ({ mustPass, passed, prediction, observed }: Trial): string[] => {
  const found: string[] = []
  if (mustPass && !passed) found.push('doctor rejected a layout without a mistake')
  if (passed && observed.outcome === 'down') found.push('doctor passed a layout that stayed down')
  if (!prediction || prediction.outcome === 'unknown') return found
  const allowed = prediction.outcome === 'at-risk' ? ['failover', 'down'] : [prediction.outcome]
  if (!allowed.includes(observed.outcome)) {
    found.push(`doctor predicted '${prediction.outcome}', but the outcome was '${observed.outcome}'`)
  } else if (observed.outcome === 'failover' && !prediction.candidates.includes(observed.master)) {
    found.push(`${observed.master} was promoted, but was not among doctor's candidates`)
  }
  return found
}
