import { duration } from '../../../terminal/format.js'
import { observedIn, type RoundCheck, TESTED } from './check.js'

/** A look-up that waits for a thread waits for seconds, and a busy machine adds much less than this. */
const MAX_LOOKUP_MS = 1000

/** Processor time counts instead of elapsed time, because the client cannot help it if the machine is busy. */
const MAX_TURN_CPU_MS = 250

/** The application's own look-ups and its event loop are not held up. */
export const responsive: RoundCheck = ({ observations }, round) =>
  TESTED.flatMap((role) => {
    const lookups = observedIn(observations[role], 'lookup', round)
    const lookupMs = Math.max(...lookups.map(({ tookMs }) => tookMs))
    const turnMs = Math.max(...observedIn(observations[role], 'stall', round).map(({ cpuMs = 0 }) => cpuMs))
    return [
      ...(lookups.length === 0 ? ['no look-up of the application was recorded'] : []),
      ...(lookupMs > MAX_LOOKUP_MS ? [`the application's own look-up waited ${duration(lookupMs)}`] : []),
      ...(turnMs > MAX_TURN_CPU_MS ? [`one turn of the event loop computed for ${duration(turnMs)}`] : []),
    ].map((line) => `${role}: ${line}`)
  })
