import type { Address } from '#library/base/address.js'
import type { ErrorCode, SwitchmasterError } from '#library/base/errors.js'
import { type RefusalReason, SwitchoverRefusedError } from '#library/switchover/errors.js'
import type { Switchover, SwitchoverProgress } from '#library/switchover/progress.js'

/** How a run of the command has ended. `ready` is a dry run that has passed. */
export type Ending =
  | { readonly type: 'switched'; readonly switchover: Switchover }
  | { readonly type: 'ready' }
  | { readonly type: 'failed'; readonly error: SwitchmasterError }

/** What `switchover --json` prints. Every field is always present, and is `null` or empty where it is not known. */
export interface SwitchoverReport {
  readonly result: Ending['type'] | 'refused'
  readonly dryRun: boolean
  readonly from: Address | null
  readonly candidates: readonly Address[]
  /** The replica that was promoted, also if the switchover failed afterwards. */
  readonly to: Address | null
  readonly pausedMs: number | null
  readonly tookMs: number | null
  readonly sealed: boolean | null
  readonly left: readonly string[]
  readonly steps: readonly SwitchoverProgress[]
  readonly error: { readonly code: ErrorCode; readonly reason: RefusalReason | null; readonly message: string } | null
}

export const switchoverReport = (
  ending: Ending,
  steps: readonly SwitchoverProgress[],
  dryRun: boolean,
): SwitchoverReport => {
  const done = ending.type === 'switched' ? ending.switchover : undefined
  const error = ending.type === 'failed' ? ending.error : undefined
  const reason = error instanceof SwitchoverRefusedError ? error.reason : null
  const planned = steps.find((step) => step.type === 'planned')
  return {
    result: reason ? 'refused' : ending.type,
    dryRun,
    from: planned?.from ?? null,
    candidates: planned?.candidates ?? [],
    to: steps.find((step) => step.type === 'promoted')?.to ?? null,
    pausedMs: done?.pausedMs ?? steps.find((step) => step.type === 'released')?.pausedMs ?? null,
    tookMs: done?.tookMs ?? null,
    sealed: done?.sealed ?? null,
    left: done?.left ?? steps.find((step) => step.type === 'undone')?.left ?? [],
    steps,
    error: error ? { code: error.code, reason, message: error.message } : null,
  }
}
