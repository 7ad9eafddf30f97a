import { isDenied } from './exchange.js'

/** A command that the client sends on its own and can do without, spelled as in an ACL rule. */
export type OptionalCommand =
  | 'role'
  | 'info'
  | 'wait'
  | 'publish'
  | 'client|list'
  | 'client|tracking'
  | 'ping'
  | 'eval'
  | 'setrange'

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
}

/** What the users of one master may call. */
export class Permissions {
  readonly #users = new Map<string, UserPermissions>()

  /** The user's permissions on the master. */
  of(username: string | undefined): UserPermissions {
    const name = username || 'default'
    const known = this.#users.get(name)
    if (known) return known
    const created = new UserPermissions()
    this.#users.set(name, created)
    return created
  }
}
