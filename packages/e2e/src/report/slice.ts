/** One slice of time of the client's traffic. */
export interface Slice {
  readonly at: number
  readonly acknowledged: number
  readonly failed: number
  /** Of those acknowledged, the ones that are gone in the end. */
  readonly lost: number
  /** The slowest acknowledgement, in milliseconds; `null` where there is none. */
  readonly slowestMs: number | null
}
