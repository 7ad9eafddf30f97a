import type { HistoryLine } from '../../recording/format.js'

/** Follows the last published message. A subscriber that is still reconnecting reports its gap only when it is back. */
export class LastMessage {
  #published = { id: 0, issuedAt: 0 }
  #receivedId = 0
  #gapUntil = 0

  /** Whether it has neither arrived nor been reported as possibly missing. */
  get isOutstanding(): boolean {
    return this.#receivedId < this.#published.id && this.#gapUntil < this.#published.issuedAt
  }

  observe(line: HistoryLine): void {
    if (line.kind === 'message') this.#receivedId = Number(line.value)
    else if (line.kind === 'message-gap') this.#gapUntil = line.until
    else if (line.kind === 'call' && line.traffic === 'publish' && line.settled.how === 'acknowledged')
      this.#published = line
  }
}
