const LINE_FEED = 10
const INVALIDATION_HEADER = '>2'

/** By type byte: how many values follow for each one that the header counts. */
const VALUES_PER_COUNT: Readonly<Record<string, number>> = { '*': 1, '~': 1, '>': 1, '%': 2, '|': 2 }
const BLOB_TYPES = '$=!'

const EMPTY: Buffer = Buffer.alloc(0)

/**
 * Moves each invalidation that lies inside a reply to the end of that reply, where later servers put it. Redis 6.2 writes
 * one between the elements of EXEC's or MGET's reply, which ioredis cannot parse.
 */
export class PushHoister {
  /** The start of a header line whose end has not arrived. */
  #carry = EMPTY
  #blobBytes = 0
  /** How many values are missing from the current reply, and from the push inside it. */
  #owed = 0
  #owedToPush = 0
  #isInPush = false
  #pushes: Buffer[] = []

  /** The bytes that have been taken and not returned, provided that there has been no push. */
  get rest(): Buffer {
    return this.#carry
  }

  /** Takes the next bytes of the connection, and returns those that can be parsed. */
  take(chunk: Buffer): Buffer {
    const data = this.#carry.length > 0 ? Buffer.concat([this.#carry, chunk]) : chunk
    const output: Buffer[] = []
    let [start, at] = [0, 0]
    const cut = (): void => {
      ;(this.#isInPush ? this.#pushes : output).push(data.subarray(start, at))
      start = at
    }
    while (at < data.length) {
      if (this.#blobBytes > 0) {
        const skipped = Math.min(this.#blobBytes, data.length - at)
        this.#blobBytes -= skipped
        at += skipped
      } else {
        const end = data.indexOf(LINE_FEED, at)
        if (end === -1) break
        const header = data.toString('latin1', at, end - 1)
        if (header === INVALIDATION_HEADER && this.#owed > 0) {
          cut()
          this.#isInPush = true
        }
        this.#read(header)
        at = end + 1
      }
      if (this.#blobBytes > 0) continue
      if (this.#isInPush && this.#owedToPush === 0) {
        cut()
        this.#isInPush = false
      } else if (this.#owed === 0 && this.#pushes.length > 0) {
        cut()
        for (const part of this.#pushes.splice(0)) output.push(part)
      }
    }
    cut()
    this.#carry = data.subarray(at)
    return output.length === 1 ? (output[0] as Buffer) : Buffer.concat(output)
  }

  #read(header: string): void {
    const type = header.charAt(0)
    const count = Math.max(-1, Number(header.slice(1)))
    if (BLOB_TYPES.includes(type) && count >= 0) this.#blobBytes = count + 2
    const perCount = VALUES_PER_COUNT[type]
    // An attribute precedes a value and does not count as one.
    const announced = (perCount ? perCount * Math.max(0, count) : 0) + (type === '|' ? 1 : 0)
    if (this.#isInPush) this.#owedToPush = Math.max(0, this.#owedToPush - 1) + announced
    else this.#owed = Math.max(0, this.#owed - 1) + announced
  }
}
