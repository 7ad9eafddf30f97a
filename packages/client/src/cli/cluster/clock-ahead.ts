import { type Fields, numberIn } from '../../server/info.js'

/** By how much the clock of a server is ahead of this machine's, from the INFO that has just come in. */
export const clockAhead = (info: Fields, roundTripMs: number): number | undefined => {
  const usec = numberIn(info, 'server_time_usec')
  return usec === undefined ? undefined : Math.round(usec / 1000 - (Date.now() - roundTripMs / 2))
}
