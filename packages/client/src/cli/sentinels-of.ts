import { SwitchmasterError } from '../base/errors.js'
import type { ResolvedSentinel } from '../options/resolved.js'
import type { Flags } from './flags.js'
import { settle } from './settings.js'
import type { Surroundings } from './surroundings.js'

/** The same settings, for a command that is about sentinels. */
export const sentinelsOf = (flags: Flags, surroundings: Surroundings): ResolvedSentinel => {
  const resolved = settle(flags, surroundings)
  if (resolved.kind === 'sentinel') return resolved
  const [address] = resolved.provenance
  throw new SwitchmasterError(
    'SENTINELS_NOT_CONFIGURED',
    `This command requires sentinels, but ${address?.source} is the address of a single server, ` +
      `${address?.value}. Pass --sentinels or set REDIS_SENTINELS.`,
  )
}
