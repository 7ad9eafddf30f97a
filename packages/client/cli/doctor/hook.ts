import type { Fields } from '#library/server/info.js'
import { type Observation, type Watched, watching } from '../cluster/observation.js'

/** Sentinel shows only the path of a master's `notification-script`, so the hook is recognized by its file name. */
export const hasHookLine = (master: Fields): boolean =>
  master['notification-script']?.split('/').at(-1) === 'failover-hook.sh'

/** Whether a sentinel's CLIENT LIST has the connection of hook-listener.sh. */
export const listsListener = (clients: string): boolean => clients.includes(' name=switchmaster-hook ')

/** The result is `undefined` if the sentinel may have a listener that this user cannot see. */
export const hasFailoverHook = ({ record, hasListener }: Watched): boolean | undefined =>
  hasHookLine(record) || hasListener

export const usesListener = (observation: Observation): boolean =>
  watching(observation).some(({ says }) => says.hasListener)
