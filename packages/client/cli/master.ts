import { type Address, formatAddress } from '#library/base/address.js'
import type { SwitchmasterError } from '#library/base/errors.js'
import { adviceFor } from '#library/options/advice.js'
import type { ResolvedSentinel } from '#library/options/resolved.js'
import { watcherOf } from '#library/topology/registry.js'
import type { Flags } from './flags.js'
import { printable } from './printable.js'
import { sentinelsOf } from './settings.js'
import type { ExitCode, Surroundings } from './surroundings.js'

/** The master that the sentinels name, and the settings with which they were asked. */
interface Found {
  readonly resolved: ResolvedSentinel
  readonly master: Address
  readonly epoch: number
}

/** Trying again within a few seconds helps against sentinels that are away, and against nothing else. */
const mayPass = ({ code }: SwitchmasterError): boolean => code === 'SENTINEL_UNREACHABLE'

/** Asks the sentinels for the master until `--timeout` is over, and leaves no connection open. */
export const findMaster = async (flags: Flags, surroundings: Surroundings): Promise<Found> => {
  const resolved = sentinelsOf(flags, surroundings)
  const signal = AbortSignal.timeout(flags.timeoutMs)
  // Discovery waits for a silent sentinel, which must not use up a short timeout.
  const askBudgetMs = Math.min(resolved.timing.askBudgetMs, flags.timeoutMs / 2)
  const watcher = watcherOf({ ...resolved, timing: { ...resolved.timing, askBudgetMs } }, resolved.ioredis)
  const watch = watcher.master(resolved.masterName, resolved.failover)
  const release = watcher.retain(watch)
  try {
    for (;;) {
      await watch.settled(signal).catch(() => {})
      if (watch.master) return { resolved, master: watch.master, epoch: watch.topology.epoch }
      const problem = watch.problem(adviceFor(resolved, surroundings.env))
      if (signal.aborted || !mayPass(problem)) throw problem
    }
  } finally {
    release()
  }
}

/** `switchmaster master` */
export const master = async (flags: Flags, surroundings: Surroundings): Promise<ExitCode> => {
  const { resolved, master, epoch } = await findMaster(flags, surroundings)
  const json = JSON.stringify({ name: resolved.masterName, host: master.host, port: master.port, epoch })
  surroundings.stdout(`${flags.json ? json : printable(formatAddress(master))}\n`)
  return 0
}
