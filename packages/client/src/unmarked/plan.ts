import { KeySet, type Keys } from '../commands/keys.js'
import type { Refusal } from '../delivery/refusal.js'

/** What executing a command can change, from the least to the most. A transaction has the greatest of its commands. */
export const IMPACTS = ['none', 'message', 'script', 'write', 'server'] as const

export type Impact = (typeof IMPACTS)[number]

/** A command of a refused tail, or a transaction with all of its commands. */
export interface Unit {
  readonly impact: Impact
  readonly result:
    | { readonly type: 'refused'; readonly refusal: Refusal; readonly mayRetry: boolean }
    /** The server has replied, with a value or with an error that is the command's own. */
    | { readonly type: 'replied' }
    /** It has certainly not been executed, or may be executed twice. */
    | { readonly type: 'pending' }
  /** It has a script, and may have published a message although the node refuses writes. A retry would repeat that. */
  readonly mayHavePublished?: boolean
  /** It has a script that catches errors, so its reply does not show whether it was refused. */
  readonly mayHideRefusal?: boolean
  keys(): Keys
}

/**
 * `deliver`: the caller gets the server's reply, or `UNCERTAIN_WRITE` if that acknowledges an unproven write. `reject`: it
 * gets the refusal as an error with an outcome, or `UNCERTAIN_WRITE` if it was not refused itself.
 */
export type Action = 'deliver' | 'retry' | 'reject'

/** Whether a script or a write behind a refusal has a reply. Only the node's state can tell if it has changed anything. */
export const hasDoubtfulReplies = (units: readonly Unit[]): boolean => {
  const first = units.findIndex(({ result }) => result.type === 'refused')
  const isDoubtful = ({ impact, result }: Unit) => result.type === 'replied' && ['script', 'write'].includes(impact)
  return first >= 0 && units.slice(first).some(isDoubtful)
}

/**
 * Decides on every unit from the first refusal on, so that the callers see the results of one execution in the order of
 * issue. `stillRefuses` is whether the node was refusing writes after the last of these replies.
 */
export const planRetry = (units: readonly Unit[], stillRefuses: boolean): Action[] => {
  let behind: Refusal | undefined
  let hasAcceptedWrites = !stillRefuses
  // A message without subscribers may have been executed before the demotion, and so may the writes behind it.
  let hasRefusedWrite = false
  const actions = units.map(({ impact, result, mayHavePublished }): Action => {
    if (result.type === 'pending') return 'retry'
    if (result.type === 'refused') {
      behind = result.refusal
      hasRefusedWrite ||= impact !== 'message'
      return result.mayRetry && !mayHavePublished ? 'retry' : 'reject'
    }
    if (behind === undefined || impact === 'server') return 'deliver'
    if (impact === 'none') return 'retry'
    // A master without enough replicas still publishes. A replica passes a message on to no other node.
    if (impact === 'message') return behind === 'moved' ? 'retry' : 'deliver'
    if (impact === 'write' && behind === 'not-now') hasAcceptedWrites = true
    if (hasAcceptedWrites || !hasRefusedWrite) return 'deliver'
    if (!mayHavePublished) return 'retry'
    // The reply of a replica would be a false success if the script has caught a refusal.
    return behind === 'moved' ? 'reject' : 'deliver'
  })
  return withoutHiddenRefusals(units, withoutOvertaken(units, actions))
}

/** The success of a script that catches errors cannot be trusted between a refused write and an accepted one. */
const withoutHiddenRefusals = (units: readonly Unit[], actions: readonly Action[]): Action[] => {
  let isRefusing = false
  return units.map(({ impact, result, mayHideRefusal }, i) => {
    if (result.type === 'refused') isRefusing ||= impact !== 'message'
    else if (result.type === 'replied' && impact === 'write') isRefusing = false
    return isRefusing && mayHideRefusal && actions[i] === 'deliver' ? 'reject' : (actions[i] as Action)
  })
}

/** A command whose key a later command has written, or has read for good, cannot be retried without changing the order. */
const withoutOvertaken = (units: readonly Unit[], actions: Action[]): Action[] => {
  const final = new KeySet()
  for (let i = units.length - 1; i >= 0; i--) {
    const { impact, result, keys } = units[i] as Unit
    const isOrdered = result.type !== 'pending' && impact !== 'message'
    if (actions[i] === 'retry' && isOrdered && !final.isEmpty && final.overlaps(keys()))
      actions[i] = result.type === 'refused' ? 'reject' : 'deliver'
    if (actions[i] === 'deliver' && impact !== 'server') final.add(keys())
  }
  return actions
}
