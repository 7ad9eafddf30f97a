import { closeSync, openSync, writeSync } from 'node:fs'
import type { HistoryLine } from './format.js'

const FLUSH_MS = 100

/**
 * Writes the history, some lines at a time. To a file and not to the runner: a runner that is busy must not hold up the
 * program under test, and what a stopped program has not written yet it writes when it goes on.
 */
export class HistoryFile<Line = HistoryLine> {
  readonly #file: number
  readonly #timer: NodeJS.Timeout
  #lines: string[] = []

  /** What an earlier schedule has left there is none of this one's. */
  constructor(path: string) {
    this.#file = openSync(path, 'w')
    this.#timer = setInterval(() => this.#flush(), FLUSH_MS).unref()
  }

  write(line: Line): void {
    this.#lines.push(`${JSON.stringify(line)}\n`)
  }

  close(): void {
    clearInterval(this.#timer)
    this.#flush()
    closeSync(this.#file)
  }

  #flush(): void {
    if (this.#lines.length > 0) writeSync(this.#file, this.#lines.join(''))
    this.#lines = []
  }
}
