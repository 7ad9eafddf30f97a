import { HarnessError } from '../../base/errors.js'
import { Subprocess, withoutRedis } from '../../processes/subprocess.js'
import type { TrafficClient } from '../adapter.js'
import { withoutEmpty } from '../settings.js'
import { type Action, type Answer, type Hello, readLine, VALUED } from './protocol.js'

/** How to start a client program. */
export interface ProgramOptions {
  /** A command line, as a shell takes it; or a file with its arguments. */
  readonly command: string | readonly [file: string, ...args: string[]]
  /** Where the sentinels are: see {@link ClientTarget}. */
  readonly env: Readonly<Record<string, string>>
  /** Limit on the time until it says hello, in milliseconds. Default: 30000. */
  readonly helloTimeoutMs?: number
}

/** How long a program may take to end by itself once its standard input is closed. */
const EXIT_MS = 1_000

/** Long enough to tell what it is, short enough for a terminal. */
const excerpt = (line: string): string => JSON.stringify(line.length > 120 ? `${line.slice(0, 120)}...` : line)

interface Waiting {
  readonly action: Action
  readonly resolve: (answer: Answer) => void
  readonly reject: (error: unknown) => void
}

/** A write that a client program has not acknowledged, with what it says has become of it. */
class NotAcknowledged extends Error {
  readonly outcome: 'not-executed' | 'unknown'

  constructor({ outcome, error }: Answer) {
    super(error ?? 'no reason given')
    this.outcome = outcome === 'fail' ? 'not-executed' : 'unknown'
  }
}

/**
 * A client in a process of its own, in whatever language: it is told what to do in JSON, a line each, and answers the
 * same way. What it does against the protocol ends it, and is told by {@link failed}.
 */
export class ClientProgram implements TrafficClient {
  /** Rejects when the program fails as such: it dies, never says hello, or says what makes no sense. */
  readonly failed: Promise<never>
  readonly #child: Subprocess
  readonly #hello: Promise<Hello>
  readonly #waiting = new Map<number, Waiting>()
  #fail: (error: HarnessError) => void = () => {}
  #greet: (hello: Hello) => void = () => {}
  #hasGreeted = false
  #onMessage: (message: string) => void = () => {}
  #onState: (state: string) => void = () => {}
  #asked = 0
  #state: 'open' | 'closing' | 'failed' = 'open'

  constructor({ command, env, helloTimeoutMs = 30_000 }: ProgramOptions) {
    this.failed = new Promise((_, reject) => {
      this.#fail = reject
    })
    this.failed.catch(() => {})
    this.#hello = new Promise((resolve) => {
      this.#greet = resolve
    })
    this.#child = new Subprocess(typeof command === 'string' ? ['/bin/sh', '-c', command] : command, {
      env: { ...withoutRedis(process.env), ...withoutEmpty(env) },
      detached: true,
      onLine: (line) => this.#read(line),
      outputLimit: 2_000,
    })
    const helloTimer = setTimeout(() => {
      this.#abort(`did not send its hello within ${helloTimeoutMs / 1000} s. Its first line must be {"hello": ...}`)
    }, helloTimeoutMs)
    void this.#hello.then(() => clearTimeout(helloTimer))
    void this.#child.exited.then(({ code, signal, error }) => {
      clearTimeout(helloTimer)
      const when = this.#hasGreeted ? 'during the run' : 'before sending its hello'
      this.#abort(
        error ? `could not be started: ${error.message}` : `exited ${when} (${signal ?? `exit code ${code}`})`,
      )
    })
  }

  /** What the program has said of itself. */
  hello(): Promise<Hello> {
    return Promise.race([this.#hello, this.failed])
  }

  async ready(): Promise<void> {
    await this.hello()
  }

  async write(id: string): Promise<string | undefined> {
    return (await this.#ask('write', id)).server
  }

  /** A write that counts once a replica holds it. */
  async durable(id: string): Promise<string | undefined> {
    return (await this.#ask('durable', id)).server
  }

  /** How many ids the list has. */
  async read(): Promise<number> {
    return Number((await this.#ask('read')).value)
  }

  /** Resolves once the program has subscribed; `listener` is called with each message. */
  async subscribe(_channel: string, listener: (message: string) => void): Promise<void> {
    this.#onMessage = listener
    await this.#ask('subscribe')
  }

  /** Calls `listener` with what the client says of itself, from now on. */
  watchState(listener: (state: string) => void): void {
    this.#onState = listener
  }

  /** Resolves with the next job, once there is one. */
  async take(): Promise<number> {
    return Number((await this.#ask('take')).value)
  }

  pause(): void {
    this.#child.kill('SIGSTOP')
  }

  resume(): void {
    this.#child.kill('SIGCONT')
  }

  async close(): Promise<void> {
    if (this.#state === 'open') this.#state = 'closing'
    this.#settleAll(new Error('the client was closed'))
    this.#child.closeInput()
    await this.#child.waitOrKill(EXIT_MS)
  }

  #ask(action: Action, id?: string): Promise<Answer> {
    if (this.#state !== 'open') return Promise.reject(new Error('the client program has exited'))
    const n = ++this.#asked
    return new Promise((resolve, reject) => {
      this.#waiting.set(n, { action, resolve, reject })
      this.#child.writeLine({ n, do: action, id })
    })
  }

  #read(text: string): void {
    if (this.#state !== 'open') return
    const line = readLine(text)
    switch (line.kind) {
      case 'hello':
        this.#hasGreeted = true
        this.#greet(line.hello)
        break
      case 'heard':
        this.#onMessage(line.message)
        break
      case 'told':
        this.#onState(line.state)
        break
      case 'answer':
        this.#settle(line.answer)
        break
      case 'nonsense':
        this.#abort(
          `wrote ${excerpt(text)} to standard output: ${line.why}. ` +
            'Use standard output only for protocol messages, and log to standard error',
        )
        break
      default:
        line satisfies never
    }
  }

  #settle(answer: Answer): void {
    const waiting = this.#waiting.get(answer.n)
    if (waiting === undefined) {
      const why = answer.n > this.#asked || answer.n < 1 ? 'which was never sent' : 'for the second time'
      this.#abort(`replied to request ${answer.n}, ${why}`)
      return
    }
    if (answer.outcome === 'ok' && VALUED.includes(waiting.action) && !Number.isInteger(answer.value)) {
      this.#abort(`replied to request ${answer.n}, a ${waiting.action}, without an integer "value"`)
      return
    }
    this.#waiting.delete(answer.n)
    if (answer.outcome === 'ok') waiting.resolve(answer)
    else waiting.reject(new NotAcknowledged(answer))
  }

  /** Kills the program, and rejects every request with the reason. */
  #abort(why: string): void {
    if (this.#state !== 'open') return
    this.#state = 'failed'
    this.#child.kill('SIGKILL')
    const stderr = this.#child.output.trim()
    const error = new HarnessError(
      'CLIENT_FAILED',
      `The client program ${why}.${stderr === '' ? '' : `\nIts standard error ends with:\n${stderr}`}`,
    )
    this.#fail(error)
    this.#settleAll(error)
  }

  #settleAll(error: Error): void {
    for (const { reject } of this.#waiting.values()) reject(error)
    this.#waiting.clear()
  }
}
