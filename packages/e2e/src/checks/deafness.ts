import type { Message } from '../traffic/history.js'
import { atMost, type Check, type Evidence } from './evidence.js'

/**
 * The longest time, in milliseconds, for which a subscriber heard nothing of what the master published: from the first
 * message that it missed to the next that it heard, or to the end.
 */
export const deafness = (messages: readonly Message[], end: number): number => {
  let longest = 0
  let since: number | undefined
  for (const { at, heardAt } of [...messages, { at: end, heardAt: end }]) {
    if (heardAt === undefined) since ??= at
    else {
      longest = Math.max(longest, at - (since ?? at))
      since = undefined
    }
  }
  return longest
}

export const deafAtMost = ({ history }: Evidence, maxMs: number): Check =>
  atMost('missed-messages', deafness(history.messages ?? [], history.stoppedAt), maxMs, ' ms')
