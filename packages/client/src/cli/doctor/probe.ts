import { randomUUID } from 'node:crypto'
import type { Address } from '../../base/address.js'
import { reasonOf } from '../../base/excerpt.js'
import { isForbidden } from '../cluster/ask.js'
import type { Probe } from '../cluster/observation.js'
import { type Entry, visit } from '../cluster/visit.js'

export const NO_ACCESS: Probe = { mayRead: false, mayWait: false, write: { type: 'denied' } }

const isAboutKey = ({ message }: Error): boolean => /access .*\bkeys?\b/.test(message)

const writeOf = (reply: unknown): Probe['write'] => {
  if (!(reply instanceof Error)) return { type: 'accepted' }
  if (!isForbidden(reply)) return { type: 'refused', reason: reasonOf(reply as Error) }
  return { type: isAboutKey(reply) ? 'key-denied' : 'denied' }
}

/**
 * Finds out whether a node would accept a write from this user. A server checks a command when it queues it, and DISCARD
 * then drops it. For a user who may not call MULTI, XX keeps SET from creating the key.
 */
export const probe = async (address: Address, entry: Entry, keyPrefix: string): Promise<Probe | undefined> => {
  const key = `${keyPrefix}switchmaster:doctor:${randomUUID()}`
  const commands = [['MULTI'], ['GET', key], ['SET', key, '', 'XX'], ['WAIT', '0', '1'], ['DISCARD']]
  const answer = await visit(address, entry, commands)
  if (answer.type === 'unreached') {
    // The node has just replied to INFO, so it is holding writes back, as after CLIENT PAUSE WRITE.
    const write = { type: 'refused', reason: answer.reason } as const
    return answer.layer === 'answer' ? { mayRead: true, mayWait: true, write } : undefined
  }
  const [, get, set, wait] = answer.replies
  return { mayRead: !isForbidden(get) || isAboutKey(get), mayWait: !isForbidden(wait), write: writeOf(set) }
}
