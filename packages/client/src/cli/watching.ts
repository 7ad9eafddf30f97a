import type { Address } from '../base/address.js'
import type { SwitchmasterError } from '../base/errors.js'
import type { ResolvedSentinel } from '../options/resolved.js'
import type { MasterWatch } from '../topology/master-watch.js'
import { watcherOf } from '../topology/registry.js'
import type { Flags } from './flags.js'
import { sentinelsOf } from './settings.js'
import type { ExitCode, Surroundings } from './surroundings.js'

/** What a command that asks the sentinels works on. */
interface Watching {
  readonly resolved: ResolvedSentinel
  readonly watch: MasterWatch
  readonly master: Address
  /** Aborted when the time that the command may take is up. */
  readonly signal: AbortSignal
}

/** Trying again within a few seconds helps against sentinels that are away, and against nothing else. */
const mayPass = ({ code }: SwitchmasterError): boolean => code === 'SENTINEL_UNREACHABLE'

const findMaster = async (watch: MasterWatch, signal: AbortSignal): Promise<Address> => {
  for (;;) {
    await watch.settled(signal).catch(() => {})
    if (watch.master) return watch.master
    const problem = watch.problem()
    if (signal.aborted || !mayPass(problem)) throw problem
  }
}

/** Asks the sentinels, hands over what they say, and leaves no connection open. */
export const watching = async (
  flags: Flags,
  surroundings: Surroundings,
  use: (watching: Watching) => Promise<ExitCode> | ExitCode,
): Promise<ExitCode> => {
  const resolved = sentinelsOf(flags, surroundings)
  const signal = AbortSignal.timeout(flags.timeoutMs)
  const watcher = watcherOf(resolved, resolved.ioredis)
  const watch = watcher.master(resolved.masterName, resolved.failover)
  const release = watcher.retain(watch)
  try {
    return await use({ resolved, watch, signal, master: await findMaster(watch, signal) })
  } finally {
    release()
  }
}
