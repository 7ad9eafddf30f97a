import { sameAddress } from '../../base/address.js'
import { systemClock } from '../../base/clock.js'
import { sleep } from '../../base/sleep.js'
import { accessTo } from '../access.js'
import { gather } from '../cluster/gather.js'
import type { Observation } from '../cluster/observation.js'
import { standingOf } from '../cluster/standing.js'
import type { Flags } from '../flags.js'
import { sentinelsOf } from '../settings.js'
import { report } from '../status/report.js'
import { limitFor, noAnswer } from '../status/status.js'
import type { ExitCode, Surroundings } from '../surroundings.js'
import { openDisplay } from './display.js'
import { type Happening, onHappening } from './happening.js'
import type { Scene } from './picture.js'

const EVERY_MS = 1000

/** More than any terminal has columns, or rows. */
const MOST = 500

const keep = <T>(list: T[], one: T): void => {
  list.push(one)
  if (list.length > MOST) list.shift()
}

const sceneOf = (observation: Observation): Pick<Scene, 'seen'> & { readonly roundTripMs: number | undefined } => {
  const { master } = standingOf(observation)
  if (master === undefined) return { seen: { problem: noAnswer(observation).message }, roundTripMs: undefined }
  const node = observation.nodes.find((one) => sameAddress(one, master))
  const roundTripMs = node?.seen.type === 'answered' ? node.seen.roundTripMs : undefined
  return { seen: report(observation, master), roundTripMs }
}

/** `switchmaster watch`: goes on until it is ended. */
export const watch = async (flags: Flags, surroundings: Surroundings): Promise<ExitCode> => {
  const resolved = sentinelsOf(flags, surroundings)
  const access = accessTo(resolved)
  const signal = surroundings.ending()
  const roundTrips: (number | undefined)[] = []
  const happenings: Happening[] = []
  const display = openDisplay(surroundings)
  const silence = onHappening(access.watch.topology, (happening) => keep(happenings, happening))
  const release = access.watcher.retain(access.watch)
  try {
    while (!signal.aborted) {
      const startedAt = systemClock.now()
      const { seen, roundTripMs } = sceneOf(await gather({ resolved, limitMs: limitFor(flags), signal }))
      if (signal.aborted) break
      keep(roundTrips, roundTripMs)
      display.show({ name: resolved.masterName, at: Date.now(), seen, roundTrips, happenings })
      await sleep(systemClock, Math.max(0, EVERY_MS - (systemClock.now() - startedAt)), signal).catch(() => {})
    }
  } finally {
    display.close()
    silence()
    release()
  }
  return 0
}
