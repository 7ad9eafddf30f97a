import type { Clock } from '../base/clock.js'
import { ownCommand, type Sendable } from '../ioredis/command.js'
import { definedScriptOf } from '../ioredis/scripts.js'
import type { Send } from '../ioredis/stage.js'
import { parseSample, type Sample } from '../replication/sample.js'

/** A script that takes less ends before Sentinel can promote a replica. */
const FAST_MS = 30
const MOST_SCRIPTS = 256

/** A script with the sample that was sent ahead of it. */
interface Trial {
  readonly info: Sendable
  readonly script: Sendable
  readonly sentAt: number
}

const identityOf = (script: Sendable): unknown => definedScriptOf(script) ?? String(script.args[0])

/**
 * A master answers nothing while it runs a script. If it is replaced meanwhile, the next sample includes that script, and
 * proves nothing about the writes before it. So a sample is sent ahead of a script until that has once been fast.
 */
export class SlowScripts {
  readonly #clock: Clock
  readonly #sampled: (sample: Sample, sentAt: number) => void
  readonly #fast = new Set<unknown>()
  #trial: Trial | undefined
  #triedAt = -Infinity

  constructor(clock: Clock, sampled: (sample: Sample, sentAt: number) => void) {
    this.#clock = clock
    this.#sampled = sampled
  }

  /** Is called just before the script is passed to `send`. */
  precede(script: Sendable, send: Send): void {
    if (this.#fast.has(identityOf(script))) return
    const sentAt = this.#clock.now()
    if (sentAt - this.#triedAt < FAST_MS) return
    this.#triedAt = sentAt
    this.#trial = { info: ownCommand('info', ['replication']), script, sentAt }
    send(this.#trial.info)
  }

  replied(command: Sendable, reply: unknown): void {
    const trial = this.#trial
    if (trial === undefined) return
    if (command === trial.info) {
      const sample = parseSample(String(reply))
      if (sample) this.#sampled(sample, trial.sentAt)
    } else if (command === trial.script) {
      this.#trial = undefined
      if (this.#fast.size >= MOST_SCRIPTS) this.#fast.clear()
      if (this.#clock.now() - trial.sentAt < FAST_MS) this.#fast.add(identityOf(command))
    }
  }

  /** A sample that is sent again comes from another master, or too late. */
  disconnected(): void {
    this.#trial = undefined
  }
}
