interface Step {
  /** The offset holds for the replies that follow this many. */
  readonly replies: number
  readonly offset: number
  readonly time: number
}

/**
 * An offset and a time that the master had reached before it executed the command whose reply is next. Replies arrive in
 * the order of the commands, so counting them shows which commands were written after a sample had arrived.
 */
export class Floor {
  offset: number
  time: number
  #replies = 0
  readonly #steps: Step[] = []

  constructor(offset: number, time: number) {
    this.offset = offset
    this.time = time
  }

  /** A sample has arrived at `time`, while `inFlight` commands had no reply. */
  raise(offset: number, time: number, inFlight: number): void {
    const replies = this.#replies + inFlight
    while ((this.#steps.at(-1)?.replies ?? -1) >= replies) this.#steps.pop()
    if (inFlight === 0) {
      this.#steps.length = 0
      this.offset = offset
      this.time = time
    } else this.#steps.push({ replies, offset, time })
  }

  /** Counts a reply. One that is not counted, such as an error, only delays the next step. */
  replied(): void {
    if (this.#steps.length === 0) return
    const step = this.#steps[0]
    if (step === undefined || ++this.#replies < step.replies) return
    this.offset = step.offset
    this.time = step.time
    this.#steps.shift()
  }
}
