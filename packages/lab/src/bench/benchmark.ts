/** What a client is to stay within. */
export interface Goal {
  readonly median?: number
  readonly worst?: number
}

/** Something that is measured, and what we want of it. */
export interface Metric {
  readonly name: string
  readonly title: string
  readonly unit: 'ms' | 'count' | 'bytes' | 'cores' | 'times'
  readonly goal?: Goal
}

/** One value of one metric; `null` is what did not happen in time. */
export interface Sample {
  readonly metric: string
  /** Who was measured, where several are compared. */
  readonly client?: string
  readonly value: number | null
}

/** What a benchmark measures, and how its figures are told. */
export interface Benchmark {
  /** In the order in which they are reported. */
  readonly metrics: readonly Metric[]
  /** The clients that are told first, in this order; the others follow by name. */
  readonly first: readonly string[]
  /** Whether a client's figures are held to a metric's goal. */
  readonly goalIsFor: (metric: Metric, client: string | undefined) => boolean
}

/** The longest that anything is waited for. */
export const BOUND_MS = 20_000
