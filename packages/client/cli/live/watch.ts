import { type Address, sameAddress } from '#library/base/address.js'
import { systemClock } from '#library/base/clock.js'
import { sleep } from '#library/base/sleep.js'
import type { Access } from '#library/connection/access.js'
import { openInterview } from '#library/connection/connect-to.js'
import { accessTo } from '../access.js'
import { askNode } from '../cluster/ask.js'
import { gather } from '../cluster/gather.js'
import { answering, type Observation } from '../cluster/observation.js'
import { standingOf } from '../cluster/standing.js'
import type { Flags } from '../flags.js'
import { sentinelsOf } from '../settings.js'
import { type Report, report } from '../status/report.js'
import { limitFor, noAnswer } from '../status/status.js'
import type { ExitCode, Surroundings } from '../surroundings.js'
import { openDisplay } from './display.js'
import { hasUncheckedReplica, type LogLine, onHappening } from './happening.js'
import { nodeChanges } from './node-changes.js'
import type { Scene } from './picture.js'

const EVERY_MS = 1000

/** More than any terminal has columns, or rows. */
const MOST = 500

const keep = <T>(list: T[], one: T): void => {
  list.push(one)
  if (list.length > MOST) list.shift()
}

/** The node that this process has seen promoted is the master already, as it is for `switchover` and for clients. */
const masterOf = (observation: Observation, { watch, watcher }: Access): Address | undefined => {
  const promoted = answering(observation).find(
    (node) => node.word.role === 'master' && sameAddress(watcher.translate(node), watch.master),
  )
  const named = standingOf(observation).master
  return named && (promoted ?? named)
}

const sceneOf = (
  observation: Observation,
  access: Access,
): Pick<Scene, 'seen'> & { readonly roundTripMs: number | undefined } => {
  const master = masterOf(observation, access)
  if (master === undefined) return { seen: { problem: noAnswer(observation).message }, roundTripMs: undefined }
  const node = observation.nodes.find((one) => sameAddress(one, master))
  const roundTripMs = node?.seen.type === 'answered' ? node.seen.roundTripMs : undefined
  return { seen: report(observation, master), roundTripMs }
}

/** A promotion or demotion closes the node's connections, which must not make a running node look unreachable. */
const askAgainIfCutOff: typeof askNode = async (address, entry) => {
  const askedAt = systemClock.now()
  const node = await askNode(address, entry)
  const limitMs = entry.limitMs - (systemClock.now() - askedAt)
  return node.seen.type === 'unreached' && limitMs > entry.limitMs / 2 ? askNode(address, { ...entry, limitMs }) : node
}

/** Polls the candidate as a client does. The sentinels announce a promotion up to a second after it has happened. */
const followPromotions = ({ watch, settings }: Access): (() => void) =>
  watch.followers.add({
    interview: (address, signal) => openInterview(address, { watch, settings }, signal),
    topologyChanged: () => {},
  })

/** `switchmaster watch`: goes on until it is ended. */
export const watch = async (flags: Flags, surroundings: Surroundings): Promise<ExitCode> => {
  const resolved = sentinelsOf(flags, surroundings)
  const access = accessTo(resolved)
  const signal = surroundings.ending()
  const roundTrips: (number | undefined)[] = []
  const happenings: LogLine[] = []
  const display = openDisplay(surroundings)
  const silence = onHappening(access.watch.topology, (happening) => {
    if (!hasUncheckedReplica(happening)) keep(happenings, happening)
  })
  const release = access.watcher.retain(access.watch)
  const unfollow = followPromotions(access)
  let last: Report | undefined
  try {
    while (!signal.aborted) {
      const startedAt = systemClock.now()
      const { seen, roundTripMs } = sceneOf(
        await gather({ resolved, limitMs: limitFor(flags), ask: askAgainIfCutOff, signal }),
        access,
      )
      if (signal.aborted) break
      keep(roundTrips, roundTripMs)
      if (!('problem' in seen)) {
        for (const text of last ? nodeChanges(last, seen) : []) keep(happenings, { at: Date.now(), text })
        last = seen
      }
      display.show({ name: resolved.masterName, at: Date.now(), seen, roundTrips, happenings })
      await sleep(systemClock, Math.max(0, EVERY_MS - (systemClock.now() - startedAt)), signal).catch(() => {})
    }
  } finally {
    display.close()
    silence()
    unfollow()
    release()
  }
  return 0
}
