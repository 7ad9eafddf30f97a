import { type ChildProcess, spawn } from 'node:child_process'
import { createInterface } from 'node:readline'
import { fileURLToPath } from 'node:url'
import { HarnessError } from '../../errors.js'
import { monotonicNow } from '../../pod/monotonic.js'
import { endWithUs } from '../../program/end-with-us.js'
import { withoutRedis } from '../../program/environment.js'
import { until } from '../../until.js'
import type { ClientSettings, Order, Word } from '../client/protocol.js'
import type { ClientExit } from '../record.js'

const PROGRAM = fileURLToPath(new URL('../client/main.js', import.meta.url))

/** How long the process may take to end by itself once it has closed its clients. */
const EXIT_MS = 3_000

/** The process of the client under test, as the player sees it. */
export class ClientProcess<Settings = ClientSettings, Orders = Order> {
  readonly #child: ChildProcess
  readonly #heard = new Map<Word['word'], number>()
  readonly #exited: Promise<{ readonly code: number | null; readonly at: number }>
  #output = ''
  #isGone = false

  constructor(settings: Settings, env: Readonly<Record<string, string>>, program: string = PROGRAM) {
    // A group of its own: Ctrl-C in a terminal reaches the player, which then ends it in good order.
    this.#child = spawn(process.execPath, ['--enable-source-maps', program, JSON.stringify(settings)], {
      env: { ...withoutRedis(process.env), ...env },
      stdio: ['pipe', 'pipe', 'pipe'],
      detached: true,
    })
    endWithUs(this.#child)
    this.#exited = new Promise((resolve) => {
      const ended = (code: number | null): void => {
        this.#isGone = true
        resolve({ code, at: monotonicNow() })
      }
      this.#child.once('exit', ended)
      this.#child.once('error', () => ended(null))
    })
    this.#child.stdin?.on('error', () => {})
    this.#child.stderr?.on('data', (chunk: Buffer) => {
      this.#output = (this.#output + chunk.toString()).slice(-4_000)
    })
    if (this.#child.stdout) createInterface({ input: this.#child.stdout }).on('line', (line) => this.#hear(line))
  }

  throwIfGone(): void {
    if (!this.#isGone) return
    throw new HarnessError('CLIENT_FAILED', `The client's process exited unexpectedly.\n${this.#output}`)
  }

  order(order: Orders): void {
    this.#child.stdin?.write(`${JSON.stringify(order)}\n`)
  }

  /** Waits until the process has said this word so often. */
  async hears(word: Word['word'], timeoutMs: number, times: number = 1, signal?: AbortSignal): Promise<void> {
    const look = (): true | undefined => {
      if (this.times(word) >= times) return true
      this.throwIfGone()
      return undefined
    }
    const explain = (): string => this.#output
    await until(look, { timeoutMs, what: `the client's process to report '${word}'`, explain, signal })
  }

  /** How often the process has said this word. */
  times(word: Word['word']): number {
    return this.#heard.get(word) ?? 0
  }

  pause(): void {
    this.#child.kill('SIGSTOP')
  }

  resume(): void {
    this.#child.kill('SIGCONT')
  }

  /** The end of the process: its own, or by force when it does not come in time. */
  async end(): Promise<ClientExit> {
    let by: ClientExit['by'] = 'itself'
    const timer = setTimeout(() => {
      by = 'player'
      this.kill()
    }, EXIT_MS)
    const { code, at } = await this.#exited
    clearTimeout(timer)
    return { kind: 'client-exit', at, code, by }
  }

  kill(): void {
    this.#child.kill('SIGKILL')
  }

  #hear(line: string): void {
    const { word } = JSON.parse(line) as Word
    this.#heard.set(word, this.times(word) + 1)
  }
}
