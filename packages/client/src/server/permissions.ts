import { type Address, formatAddress, sameAddress } from '../base/address.js'
import { isDenied } from './exchange.js'

/** A command that the client sends on its own and can do without, spelled as in an ACL rule. */
export type OptionalCommand =
  | 'role'
  | 'info'
  | 'wait'
  | 'publish'
  | 'acl|getuser'
  | 'client|info'
  | 'client|kill'
  | 'client|list'
  | 'client|tracking'
  | 'client|unblock'
  | 'ping'
  | 'eval'
  | 'eval_ro'
  | 'command'
  | 'script|load'
  | 'llen'
  | 'memory|usage'
  | 'xinfo|groups'

/** The commands that one user has been denied. Each denial adds to the server's ACL LOG, so they are not sent again. */
export class UserPermissions {
  readonly #denied = new Set<OptionalCommand>()

  /** A denial can be forgotten, so callers must not keep the result. */
  allows(command: OptionalCommand): boolean {
    return !this.#denied.has(command)
  }

  /** Records the reply to a command, and returns whether it is a denial. Other errors say nothing about permission. */
  note(command: OptionalCommand, reply: unknown): boolean {
    if (!(reply instanceof Error)) {
      if (reply !== undefined) this.#denied.delete(command)
      return false
    }
    if (!isDenied(reply)) return false
    this.#denied.add(command)
    return true
  }

  /** Allows every command again, and returns whether any was denied. */
  forget(): boolean {
    const hadDenials = this.#denied.size > 0
    this.#denied.clear()
    return hadDenials
  }
}

/** The time between two retries doubles, so that a process that keeps opening connections causes few denials. */
const FIRST_RETRY_MS = 1000
const MAX_RETRY_MS = 60_000

/** Addresses change in Kubernetes and a credentials provider may issue new users, so only the latest ones are kept. */
const MAX_ENTRIES = 1024

class User {
  readonly onMaster = new UserPermissions()
  readonly onReplicas = new Map<string, UserPermissions>()
  /** The master that `onMaster` describes. */
  master: Address | undefined
  retryAt = Number.NEGATIVE_INFINITY
  retryMs = FIRST_RETRY_MS
}

const entryOf = <T>(entries: Map<string, T>, key: string, Entry: new () => T): T => {
  const known = entries.get(key)
  if (known) return known
  const created = new Entry()
  const [oldest = key] = entries.set(key, created).keys()
  if (entries.size > MAX_ENTRIES) entries.delete(oldest)
  return created
}

/** What the users of one master may call. ACLs are not replicated, so a denial on one node says nothing about another. */
export class Permissions {
  readonly #users = new Map<string, User>()

  /** The user's permissions on the master. */
  of(username: string | undefined): UserPermissions {
    return this.#user(username).onMaster
  }

  onReplica(username: string | undefined, replica: Address): UserPermissions {
    return entryOf(this.#user(username).onReplicas, formatAddress(replica), UserPermissions)
  }

  /**
   * Forgets a user's denials if they are old or the master has changed. A client calls this for each new connection, so that
   * a grant takes effect without a restart, while a process that keeps its connections repeats nothing.
   */
  expire(username: string | undefined, master: Address | undefined, now: number): void {
    const user = this.#user(username)
    if (now < user.retryAt && sameAddress(master, user.master)) return
    const hadDenials = [user.onMaster, ...user.onReplicas.values()].map((node) => node.forget()).includes(true)
    user.master = master
    user.retryMs = hadDenials ? Math.min(2 * user.retryMs, MAX_RETRY_MS) : FIRST_RETRY_MS
    user.retryAt = now + user.retryMs
  }

  #user(username: string | undefined): User {
    return entryOf(this.#users, username || 'default', User)
  }
}
