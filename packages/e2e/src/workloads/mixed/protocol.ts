import type { FaultRequest } from '../../faults/context.js'
import type { Stop } from '../../faults/fault.js'
import type { ClientOptions, TrafficSettings } from '../../recording/format.js'

/** The module that runs this workload in a `WorkloadProcess`. */
export const MIXED_WORKLOAD: URL = new URL('./main.js', import.meta.url)

/** The sentinels and passwords are in the environment, as in a pod. A new password is read from `REDIS_PASSWORD_FILE`. */
export interface WorkloadSettings {
  /** The file that the process writes its history to. */
  readonly history: string
  readonly options: ClientOptions
  readonly db?: number
  readonly traffic?: TrafficSettings | undefined
}

/** After `stop`, the process closes its clients and must exit by itself. */
export type WorkloadRequest =
  | { readonly type: 'start' }
  | { readonly type: 'rush'; readonly ms: number }
  | FaultRequest
  /** With `abruptly`, it calls that method at once, and does not wait for its calls first. */
  | { readonly type: 'stop'; readonly abruptly?: Stop }
