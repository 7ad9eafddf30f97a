/**
 * Where the application is in a transaction, going by the commands that it has issued.
 *
 * - `watching`: it has issued WATCH.
 * - `open`: it has issued MULTI, and neither EXEC nor DISCARD.
 * - `lost`: the open transaction can no longer be executed, and the application does not know yet.
 * - `reported`: a command of it was rejected. The application may go on with the transaction, or may have dropped it.
 */
export type State = 'idle' | 'watching' | 'open' | 'lost' | 'reported'

/** An issued command. `end` is EXEC or DISCARD; `reset` is RESET or QUIT, which a server never queues. */
export type Issued = 'watch' | 'unwatch' | 'multi' | 'end' | 'reset' | 'read' | 'write'

/** `failed`: MULTI was rejected. `broken`: a part of the transaction is lost. `expired`: no EXEC came in time. */
export type Incident = 'failed' | 'broken' | 'rejected' | 'expired'

/** What a command is to the transaction: no part of it, its WATCH, its MULTI, a queued command, or its last command. */
export type Role = 'none' | 'watch' | 'begin' | 'member' | 'end'

type Transitions = Readonly<Partial<Record<Issued | Incident, readonly [next: State, role?: Role]>>>

const STARTS: Transitions = { watch: ['watching', 'watch'], multi: ['open', 'begin'], reset: ['idle'] }

/** An event without an entry leaves the state as it is, and its command is no part of a transaction. */
const TRANSITIONS: Readonly<Record<State, Transitions>> = {
  idle: STARTS,
  watching: { ...STARTS, unwatch: ['idle'] },
  open: {
    watch: ['open', 'member'],
    unwatch: ['open', 'member'],
    multi: ['open', 'member'],
    read: ['open', 'member'],
    write: ['open', 'member'],
    end: ['idle', 'end'],
    reset: ['idle'],
    failed: ['idle'],
    broken: ['lost'],
  },
  lost: {
    ...STARTS,
    read: ['lost', 'member'],
    write: ['lost', 'member'],
    end: ['idle', 'end'],
    rejected: ['reported'],
  },
  // A write may still be meant for the transaction, and must not be executed by itself.
  reported: { ...STARTS, write: ['reported', 'member'], end: ['idle', 'end'], expired: ['idle'] },
}

export const transition = (state: State, event: Issued | Incident): { readonly next: State; readonly role: Role } => {
  const [next = state, role = 'none'] = TRANSITIONS[state][event] ?? []
  return { next, role }
}

const BY_NAME: ReadonlyMap<string, Issued> = new Map([
  ['watch', 'watch'],
  ['unwatch', 'unwatch'],
  ['multi', 'multi'],
  ['exec', 'end'],
  ['discard', 'end'],
  ['reset', 'reset'],
  ['quit', 'reset'],
])

/** The event of a command that controls transactions, whose name may be in any case. */
export const controlEventOf = (name: string): Issued | undefined => BY_NAME.get(name.toLowerCase())
