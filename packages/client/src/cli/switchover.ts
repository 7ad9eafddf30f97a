import { formatAddress } from '../base/address.js'
import type { SwitchoverProgress } from '../switchover/progress.js'
import { rehearse, switchover as switchOver } from '../switchover/switchover.js'
import { accessTo } from './access.js'
import type { Flags } from './flags.js'
import { printable } from './printable.js'
import { sentinelsOf } from './settings.js'
import type { ExitCode, Surroundings } from './surroundings.js'

/** A step in words. */
const stepInWords = (step: SwitchoverProgress): string => {
  switch (step.type) {
    case 'planned':
      return `${formatAddress(step.from)} can be replaced by ${step.candidates.map(formatAddress).join(' or ')}`
    case 'steered':
      return `the sentinels will select ${formatAddress(step.to)}`
    case 'paused':
      return 'the master paused writes'
    case 'caught-up':
      return 'all acknowledged writes are replicated'
    case 'accepted':
      return `sentinel ${step.sentinel} started the failover`
    case 'promoted':
      return `${formatAddress(step.to)} was promoted`
    case 'released':
      return `the old master is now a replica; writes were paused for ${step.pausedMs} ms`
    case 'confirmed':
      return 'a majority of the sentinels confirmed the new master'
    case 'undone':
      return ['aborted, and changes were reverted', ...step.left].join('; not restored: ')
    default:
      return step satisfies never
  }
}

/** `switchmaster switchover` */
export const switchover = async (flags: Flags, surroundings: Surroundings): Promise<ExitCode> => {
  const { stdout, stderr, ending } = surroundings
  const access = accessTo(sentinelsOf(flags, surroundings))
  const onProgress = (step: SwitchoverProgress): void =>
    stderr(`${String(step.atMs).padStart(6)} ms  ${printable(stepInWords(step))}\n`)
  const options = { to: flags.to, timeoutMs: flags.timeoutMs, onProgress, signal: ending() }
  if (flags.dryRun) {
    await rehearse(access, options)
    stdout('Dry run: all checks passed, and nothing was changed.\n')
    return 0
  }
  const { to, pausedMs, tookMs, sealed, left } = await switchOver(access, options)
  stdout(`${formatAddress(to)} is master after ${tookMs} ms; writes were paused for ${pausedMs} ms.\n`)
  const doubts = [
    ...(sealed ? [] : ['this process stalled during the switchover: the last writes to the old master may be lost']),
    ...left.map((what) => `not restored: ${what}`),
  ]
  for (const doubt of doubts) stderr(`switchmaster: ${printable(doubt)}\n`)
  return doubts.length > 0 ? 1 : 0
}
