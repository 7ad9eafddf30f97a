/**
 * Counts the events after which only the server can tell what has changed, such as a script that builds its keys, or a
 * message. Replies and invalidations share a connection, so the reply to a later command proves that a barrier's
 * invalidations have been read.
 */
export class Barriers {
  count = 0
  /** This many are known to have no unread invalidation. */
  passed = 0
  /** A command in flight will prove that for this many. */
  #covered = 0
  /** The number of barriers that a later command may still overtake, or share a batch with. */
  #unordered = 0

  /** Whether a command that is sent now would prove more than those in flight. */
  get needProof(): boolean {
    return this.#covered < this.count && this.#unordered === 0
  }

  /** Adds a barrier behind which commands prove nothing until the returned function is called. */
  addUnordered(): () => void {
    this.count++
    this.#unordered++
    return () => void this.#unordered--
  }

  /** A command is about to be sent. Returns what to give to {@link pass} when it has its reply. */
  cover(): number {
    if (this.#unordered > 0) return 0
    this.#covered = this.count
    return this.count
  }

  pass(count: number): void {
    this.passed = Math.max(this.passed, count)
  }

  /** The replies to the commands in flight will not count. */
  uncover(): void {
    this.#covered = this.passed
  }
}
