import type { Options } from '@switchmaster/client'
import { clientLibrary } from '../../base/client-library.js'
import { messageOf } from '../../base/errors.js'
import type { Moment } from './moments.js'

const STEPS: Readonly<Record<string, Moment>> = {
  planned: 'requested',
  paused: 'stopping',
  promoted: 'promoted',
  released: 'released',
}

/** Calls `switchover()`, and reports its moments. Resolves with the message of its error, if it fails. */
export type SwitchOver = (address: Options, reach: (moment: Moment) => void) => Promise<string | undefined>

/** This must share neither a topology nor an event loop with the clients under test, as in another process. */
export const switchOver: SwitchOver = async (address, reach) => {
  try {
    await using redis = new (clientLibrary().Redis)(address)
    redis.on('error', () => {})
    await redis.switchover({
      timeoutMs: 40_000,
      onProgress: ({ type }) => {
        const moment = STEPS[type]
        if (moment) reach(moment)
      },
    })
    return undefined
  } catch (error) {
    return messageOf(error)
  }
}
