import { ManifestsError } from '../errors.js'

/** How long each command waits where nobody says how long, in milliseconds. */
export const TIMEOUTS = {
  apply: 300_000,
  remove: 180_000,
  /** One that runs on a cluster: a rollout, a hibernation, a backup. */
  operate: 600_000,
} as const

/** Refuses what is no time to wait: what is not a number is never over, and one below zero is over before it begins. */
export const checkTimeout = (timeoutMs: number): number => {
  if (typeof timeoutMs === 'number' && timeoutMs >= 0) return timeoutMs
  throw new ManifestsError(
    'OPTIONS_INVALID',
    `timeoutMs must be a number of milliseconds, 0 or more, not ${String(timeoutMs)}.`,
  )
}
