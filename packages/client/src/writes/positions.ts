const LONGEST_STEP = 2 ** 16 - 1

/** Spans keep their steps through a merge only up to this many writes, which limits their memory. */
const MOST_MERGED = 4096

/** The marker positions of consecutive writes, in order. Writes without gaps between them need only the first and the last. */
export class Positions {
  readonly first: number
  last: number
  #count = 1
  /** The distance of each write from the one before it: `regular` if it is always 1, `dropped` if it is no longer known. */
  #steps: Uint16Array | 'regular' | 'dropped' = 'regular'

  constructor(first: number) {
    this.first = first
    this.last = first
  }

  /** Returns `false` if the write needs a span of its own. The commands of a transaction have the same position. */
  add(position: number): boolean {
    const step = position - this.last
    if (step !== 1 || this.#steps !== 'regular') {
      if (step < 0 || step > LONGEST_STEP || this.#steps === 'dropped') return false
      if (this.#steps === 'regular') this.#steps = new Uint16Array(2 * this.#count).fill(1)
      else if (this.#steps.length === this.#count) {
        const steps = this.#steps
        this.#steps = new Uint16Array(2 * this.#count)
        this.#steps.set(steps)
      }
      this.#steps[this.#count] = step
    }
    this.last = position
    this.#count++
    return true
  }

  /** The writes up to `done` and those after it; `undefined` if either part is empty, or the steps were dropped. */
  split(done: number): readonly [head: Positions, tail: Positions, headWrites: number] | undefined {
    if (done < this.first || done >= this.last || this.#steps === 'dropped') return undefined
    const [head, tail] = [[] as number[], [] as number[]]
    for (const position of this.#all()) (position <= done ? head : tail).push(position)
    return [Positions.#of(head), Positions.#of(tail), head.length]
  }

  /** `isAdjacent` means that no other write lies between the two. */
  concat(next: Positions, isAdjacent: boolean): Positions {
    const step = next.first - this.last
    const steps = [this.#steps, next.#steps]
    const count = this.#count + next.#count
    const isKnown = isAdjacent && step >= 0 && step <= LONGEST_STEP && !steps.includes('dropped')
    const isRegular = isKnown && step === 1 && steps.every((one) => one === 'regular')
    if (isKnown && !isRegular && count <= MOST_MERGED) return Positions.#of([...this.#all(), ...next.#all()])
    const range = new Positions(Math.min(this.first, next.first))
    range.last = Math.max(this.last, next.last)
    range.#count = count
    range.#steps = isRegular ? 'regular' : 'dropped'
    return range
  }

  #all(): number[] {
    const steps = typeof this.#steps === 'string' ? undefined : this.#steps
    const all = [this.first]
    for (let index = 1, position = this.first; index < this.#count; index++) {
      position += steps?.[index] ?? 1
      all.push(position)
    }
    return all
  }

  static #of(all: readonly number[]): Positions {
    const positions = new Positions(all[0] ?? 0)
    for (const position of all.slice(1)) positions.add(position)
    return positions
  }
}
