import { isDeepStrictEqual } from 'node:util'
import { namedKeys } from '../commands/keys.js'
import { type Call, specOf } from '../commands/spec.js'
import type { Sendable } from '../ioredis/command.js'
import { helloField, type ServerDescription } from '../server/description.js'
import type { OptionalCommand, UserPermissions } from '../server/permissions.js'
import { DONE } from '../writes/marker-evidence.js'
import { unblocking } from './end-wait.js'
import { encode, isError, isTemporary, type Marker } from './marker.js'
import type { Wire } from './wire.js'

/** Something on the server that changes whenever a pop is served. Other clients can change it too. */
interface Indicator {
  readonly permission: OptionalCommand
  readonly calls: readonly Call[]
  /** `before` is empty if its replies were lost with the connection. */
  showsNoPop(before: readonly unknown[], after: readonly unknown[]): boolean
}

/** The commands that can give a waiting pop an element. A name with a dot belongs to a module. */
const FILLS_LIST = /^(?:[lr]push|b?lmove|b?rpoplpush|sort)$/
const FILLS_SORTED_SET = /^(?:zadd|zincrby|z\w+store|geoadd|georadius\w*|geosearchstore)$/
const FILLS_ANY = /^(?:rename|restore|copy|move|swapdb|debug)|\./

const callCount = (command: Sendable, isCountedAtEnd: boolean): Indicator => {
  const { name: pop } = specOf(command)
  const fills = pop.startsWith('bz') ? FILLS_SORTED_SET : FILLS_LIST
  const counts = (name: string): boolean => (isCountedAtEnd ? name === pop : fills.test(name) || FILLS_ANY.test(name))
  const total = (info: unknown): number => {
    if (!String(info).includes('cmdstat_')) return Number.NaN
    const lines = [...String(info).matchAll(/^cmdstat_([^:]+):calls=(\d+)/gm)]
    return lines.reduce((sum, [, name = '', calls]) => sum + (counts(name) ? Number(calls) : 0), 0)
  }
  // An element that has arrived before the first count is taken without another command.
  const emptiness = isCountedAtEnd ? [] : [{ name: 'exists', args: namedKeys(command) }]
  return {
    permission: 'info',
    calls: [{ name: 'info', args: ['commandstats'] }, ...emptiness],
    showsNoPop: ([before, existing = 0], [after]) => total(after) === total(before) && Number(existing) === 0,
  }
}

/** This misses a move only if another client has already taken its element out of the destination. */
const endOfDestination = ({ args: [, destination, , side] }: Call): Indicator => ({
  permission: 'llen',
  calls: [
    { name: 'llen', args: [destination] },
    { name: 'lindex', args: [destination, /^right$/i.test(String(side)) ? -1 : 0] },
  ],
  showsNoPop: (before, after) =>
    String(after[0]) === '0' || (!before.some(isError) && isDeepStrictEqual(before, after)),
})

const lastDeliveredIds = (command: Sendable): Indicator => {
  const { args } = command
  const name = String(args[args.findIndex((arg) => /^group$/i.test(String(arg))) + 1])
  const idIn = (groups: unknown): string | undefined => {
    const group = [groups].flat().find((each) => helloField(each, 'name') === name)
    return helloField(group, 'last-delivered-id')
  }
  return {
    permission: 'xinfo|groups',
    calls: namedKeys(command).map((key) => ({ name: 'xinfo', args: ['groups', key] })),
    showsNoPop: (before, after) => after.map(idIn).every((id, at) => id !== undefined && id === idIn(before[at])),
  }
}

const indicatorFor = (command: Sendable, server: ServerDescription | undefined): Indicator => {
  const { name } = specOf(command)
  if (name === 'xreadgroup') return lastDeliveredIds(command)
  if (name === 'blmove' || name === 'brpoplpush') return endOfDestination(command)
  return callCount(command, server?.abilities.countsBlockedCallsAtEnd === true)
}

/**
 * Finds out whether a pop that waited outside a batch has taken nothing. The marker cannot show that, because a server can
 * serve the pop and close its connection before the marker's update.
 */
export class PopEvidence {
  /** Whether the pop has certainly taken nothing, and no longer can. */
  isUnserved = false
  /** The replication ID of the master on which it has waited. No other node knows anything about it. */
  readonly history: string | undefined
  /** The process in which the pop has waited. */
  readonly runId: string | undefined
  readonly #name: string
  readonly #position: number
  readonly #indicator: Indicator
  readonly #permissions: UserPermissions
  #before: readonly unknown[] = []

  constructor(
    { command, position }: { readonly command: Sendable; readonly position: number },
    server: ServerDescription | undefined,
    permissions: UserPermissions,
  ) {
    this.history = server?.replication?.history
    this.runId = server?.runId
    this.#name = specOf(command).name
    this.#position = position
    this.#indicator = indicatorFor(command, server)
    this.#permissions = permissions
  }

  /** The pop is sent next. */
  begin(wire: Wire): void {
    this.#read(wire, (replies) => {
      this.#before = replies
    })
  }

  /** Ends the wait of the lost connection with this ID, which would take the next element. It must be on this server. */
  unblock(wire: Wire, id: string, marker: Marker, onRefused: (error: Error) => void): void {
    if (!this.#permissions.allows('client|unblock')) return
    const commands = unblocking(id, marker)
    wire.request(commands.map((words) => encode(...words)).join(''), commands.length, (replies) => {
      const [, , queued, results] = replies
      const refusal = replies.find(isTemporary)
      if (refusal) onRefused(refusal)
      else this.#permissions.note('client|unblock', queued)
      this.isUnserved ||= Array.isArray(results) && Number(results[1]) === 1
    })
  }

  /** Runs on a later connection to the same master. `kill` ends the old one, which has this ID, if the user may do that. */
  collect(wire: Wire, id: string, marker: Marker, kill: () => void): void {
    let [wasWaiting, isGone, hasEnded] = [false, false, false]
    this.#ask(wire, 'client|list', [{ name: 'client', args: ['list', 'id', id] }], ([line]) => {
      // If the last command is the batch that has found nothing, the pop has not arrived yet.
      wasWaiting = new RegExp(` flags=\\w*b.* cmd=${this.#name} | cmd=eval`).test(String(line))
    })
    kill()
    // This always fails, and so changes nothing. Unlike CLIENT LIST, it is open to a user without @dangerous.
    const lookUp = { name: 'client', args: ['tracking', 'on', 'redirect', id, 'optin', 'optout'] }
    this.#ask(wire, 'client|tracking', [lookUp], ([error]) => {
      isGone = /does not exist/.test(String(error))
      this.isUnserved ||= isGone && wasWaiting
    })
    // The pop may have timed out on a connection that the server still has.
    wire.request(encode('zscore', marker.key, DONE), 1, ([done]) => {
      hasEnded = Number(String(done)) >= this.#position
    })
    this.#read(wire, (replies) => {
      this.isUnserved ||= (isGone || hasEnded) && this.#indicator.showsNoPop(this.#before, replies)
    })
  }

  #read(wire: Wire, done: (replies: readonly unknown[]) => void): void {
    this.#ask(wire, this.#indicator.permission, this.#indicator.calls, done)
  }

  #ask(wire: Wire, needs: OptionalCommand, calls: readonly Call[], done: (replies: readonly unknown[]) => void): void {
    if (calls.length === 0 || !this.#permissions.allows(needs)) return
    for (const call of calls) wire.addCommand(call)
    wire.request('', calls.length, (replies) => {
      if (!this.#permissions.note(needs, replies[0])) done(replies)
    })
  }
}
