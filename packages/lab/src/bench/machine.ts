import { execFileSync } from 'node:child_process'
import { availableParallelism, cpus, loadavg } from 'node:os'

/** Where, when and on which code a benchmark ran. */
export interface Machine {
  readonly date: string
  readonly commit: string
  readonly cpu: string
  readonly processors: number
  /** The load average before anything was measured. */
  readonly load: number
}

const commit = (): string => {
  try {
    return execFileSync('git', ['describe', '--always', '--dirty'], { encoding: 'utf8', stdio: 'pipe' }).trim()
  } catch {
    return 'unknown'
  }
}

export const thisMachine = (): Machine => ({
  date: new Date().toISOString().slice(0, 10),
  commit: commit(),
  cpu: cpus()[0]?.model ?? 'unknown',
  processors: availableParallelism(),
  load: loadavg()[0] ?? 0,
})
