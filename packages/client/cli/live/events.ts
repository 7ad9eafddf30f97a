import { once } from 'node:events'
import { systemClock } from '#library/base/clock.js'
import { accessTo } from '../access.js'
import type { Flags } from '../flags.js'
import { printable } from '../printable.js'
import { sentinelsOf } from '../settings.js'
import type { ExitCode, Surroundings } from '../surroundings.js'
import { exactTimeOfDay, type Happening, onHappening } from './happening.js'

const asText = ({ event, at, text }: Happening): string =>
  `${exactTimeOfDay(at)}  ${event.padEnd(20)}  ${printable(text)}\n`

/** One object on each line, so that a program can read them as they come. */
const asJson = ({ event, payload }: Happening): string => `${JSON.stringify({ event, ...payload })}\n`

/** `switchmaster events`: goes on until it is ended. */
export const events = async (flags: Flags, surroundings: Surroundings): Promise<ExitCode> => {
  const { watcher, watch, settings } = accessTo(sentinelsOf(flags, surroundings))
  const { stdout, stderr, ending } = surroundings
  const silence = onHappening(watch.topology, (happening) => stdout((flags.json ? asJson : asText)(happening)))
  const release = watcher.retain(watch)
  // It goes on trying; whoever waits for events should know why there are none.
  const cancel = systemClock.after(flags.timeoutMs, () => {
    if (watch.master === undefined)
      stderr(`switchmaster: ${printable(watch.problem(settings.advice).message)}; still retrying\n`)
  })
  const ended = ending()
  if (!ended.aborted) await once(ended, 'abort')
  cancel()
  silence()
  release()
  return 0
}
