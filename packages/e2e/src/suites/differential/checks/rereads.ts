import { type Call, invoke, showCall, styled } from '../actions/calls.js'
import { batch } from '../actions/client.js'
import type { Perform } from '../execute.js'
import type { Step } from '../program.js'
import type { Side } from '../side.js'
import { plain } from './compare.js'
import { commandOf } from './effects.js'
import { additionsBehind, type Mismatch, type Reread } from './mismatches.js'
import type { Request } from './requests.js'

/** On a client, the method `multi()` would start a pipeline. */
const alone = (call: Call): Call => (commandOf(call)[0] === 'multi' ? styled('call', 'multi') : call)

/** Sends a request again, and resolves with a result of the same shape as the first. */
const repeat = async (side: Side, { connection, form, calls, exec }: Request): Promise<unknown> => {
  const redis = side.connection(connection)
  const all = exec ? [styled('method', 'multi'), ...calls, exec] : calls
  if (form === 'pipeline') return ((await batch(redis, form, all)) as unknown[]).at(-1)
  const replies = form === 'multi' ? [batch(redis, form, all)] : all.map((call) => invoke(redis, alone(call)))
  const last = (await Promise.allSettled(replies)).at(-1)
  return form !== 'settled' && last?.status === 'fulfilled' ? last.value : last
}

/** The results of one read, by the write that it has followed. Equal reads of a program share them. */
interface Series {
  readonly read: Request
  readonly results: Map<Request, unknown>
}

/** A further run of a program on the reference, which repeats each mismatched read after the writes that it may have seen. */
export class Rereads {
  readonly #series = new Map<Request, Series>()
  /** What to repeat, by the step and the position of the call that it follows. */
  readonly #due = new Map<Step, Map<number, (readonly [Series, write: Request])[]>>()

  constructor(mismatches: readonly Mismatch[]) {
    const byText = new Map<string, Series>()
    for (const mismatch of mismatches) {
      const { request: read } = mismatch
      const text = [read.connection, read.form, ...[...read.calls, read.exec ?? []].flat().map(showCall)].join()
      const series = byText.get(text) ?? { read, results: new Map() }
      byText.set(text, series)
      this.#series.set(read, series)
      for (const write of additionsBehind(mismatch)) if (!series.results.has(write)) this.#schedule(series, write)
    }
  }

  get isNeeded(): boolean {
    return this.#due.size > 0
  }

  readonly reread: Reread = (read, write) => this.#series.get(read)?.results.get(write)

  /** Runs a step with the reads behind it. A step of many calls is taken apart, so that reads fit between them. */
  readonly perform: Perform = (step, side, run) => {
    const due = this.#due.get(step)
    if (!(due && step.sends)) return run()
    const { connection, form, calls } = step.sends
    const parts =
      form === 'single' || form === 'multi'
        ? [run]
        : calls.map((call) => () => invoke(side.connection(connection), alone(call)))
    return Promise.allSettled(
      parts.flatMap((part, index) => [
        part(),
        ...(due.get(index) ?? []).map(async ([{ read, results }, write]) => {
          results.set(write, plain(await repeat(side, read)))
        }),
      ]),
    )
  }

  #schedule(series: Series, write: Request): void {
    const due = this.#due.get(write.step) ?? new Map()
    series.results.set(write, undefined)
    this.#due.set(write.step, due.set(write.index, [...(due.get(write.index) ?? []), [series, write]]))
  }
}
