import { paint } from '@switchmaster/e2e/internal'
import type { Contender } from './contender.js'
import type { DemoOptions } from './options.js'
import type { Outcome } from './outcome.js'
import { type Frame, frameFor, picture } from './picture.js'

const FRAMES = { unicode: '⠋⠙⠹⠸⠼⠴⠦⠧⠇⠏', ascii: '|/-\\' }

/** A sign that turns ten times a second, to be seen to be alive. */
const spinner = (unicode: boolean, now: number): string => {
  const frames = unicode ? FRAMES.unicode : FRAMES.ascii
  return frames[Math.floor(now / 100) % frames.length] ?? ''
}

const EVERY_MS = 200

/** What is going on, redrawn all the time, so that nobody has to wonder whether anything is. */
export class Watch implements Disposable {
  /** What is being waited for. */
  phase = ''
  readonly #options: DemoOptions
  readonly #contenders: readonly Contender[]
  readonly #observeMs: number
  readonly #timer: NodeJS.Timeout
  #frame: Frame | undefined
  #until: number | undefined

  constructor(options: DemoOptions, contenders: readonly Contender[], observeMs: number) {
    this.#options = options
    this.#contenders = contenders
    this.#observeMs = observeMs
    this.#timer = setInterval(() => this.#draw(), EVERY_MS)
  }

  /** The fault is inflicted: from here on there is something to draw. */
  begin(): void {
    this.#frame = frameFor(performance.now(), this.#observeMs, this.#options.screen.width)
  }

  /** The picture stays as it is; only the phase goes on changing. */
  freeze(): void {
    this.#until = performance.now()
  }

  /** Leaves the picture behind, with what is lost in it. */
  end(outcomes: readonly Outcome[]): void {
    this.#options.screen.live()
    this.#options.screen.print('', ...this.#picture(outcomes))
    this[Symbol.dispose]()
  }

  [Symbol.dispose](): void {
    clearInterval(this.#timer)
    this.#options.screen.live()
  }

  #draw(): void {
    const { screen, unicode } = this.#options
    const now = performance.now()
    const since = this.#frame ? `${((now - this.#frame.zero) / 1000).toFixed(1)} s  ` : ''
    const progress = `${spinner(unicode, now)} ${since}${this.phase}`.slice(0, screen.width)
    screen.live('', ...this.#picture(), paint('dim', progress))
  }

  #picture(outcomes: readonly Outcome[] = []): readonly string[] {
    if (!this.#frame) return []
    const lines = this.#contenders.map(({ label, ops }, index) => ({ label, ops, lost: outcomes[index]?.lost }))
    return picture(lines, this.#frame, { until: this.#until ?? performance.now(), unicode: this.#options.unicode })
  }
}
