import { monotonicNow } from '../base/clock.js'
import { HarnessError } from '../base/errors.js'
import { until } from '../base/wait.js'
import { nodeCommand, Subprocess, withoutRedis } from './subprocess.js'

/** The end of the client's process. */
export interface ClientExit {
  readonly kind: 'client-exit'
  readonly at: number
  readonly code: number | null
  /** `itself`: within the time that it has for that after `close()`; else it was killed. */
  readonly by: 'itself' | 'player'
}

/** A line on the standard output of a workload's process. */
export type WorkloadStatus =
  /** The traffic is running. */
  | 'started'
  /** A switchover has ended, and the history has its result. */
  | 'switched'
  /** The clients are closed and the history is written. Whatever keeps the process alive now is a leak. */
  | 'closed'

/** Tells the parent's {@link WorkloadProcess} of a status. */
export const reportStatus = (status: WorkloadStatus): void => void process.stdout.write(`${status}\n`)

/** How long the process may take to exit once it has closed its clients. */
const EXIT_MS = 3_000

/** How long the calls may take to settle once the traffic ends, and the clients to close. */
const CLOSE_MS = 30_000

/** What a {@link WorkloadProcess} needs of its process, which may be simulated. */
export type WorkloadChild = Pick<Subprocess, 'exited' | 'hasExited' | 'output' | 'writeLine' | 'kill' | 'waitOrKill'>

/** The module to run, or a function that starts the process in another way. */
type WorkloadProgram = URL | ((report: (status: string) => void) => WorkloadChild)

/**
 * Runs the client under test and its workload in a child process. The settings are JSON in its only argument, and each
 * request is a line of JSON on its standard input. It has no IPC channel, because it must exit by itself.
 */
export class WorkloadProcess<Settings, Request> {
  readonly #child: WorkloadChild
  readonly #statuses: string[] = []
  readonly #exitedAt: Promise<number>

  constructor(program: WorkloadProgram, settings: Settings, env: Readonly<Record<string, string>> = {}) {
    const onLine = (line: string): void => void this.#statuses.push(line)
    this.#child =
      typeof program === 'function'
        ? program(onLine)
        : new Subprocess(nodeCommand(program, [JSON.stringify(settings)], ['--enable-source-maps']), {
            env: { ...withoutRedis(process.env), ...env },
            detached: true,
            onLine,
          })
    this.#exitedAt = this.#child.exited.then(monotonicNow)
  }

  throwIfExited(): void {
    if (!this.#child.hasExited) return
    throw new HarnessError('CLIENT_FAILED', `The client's process exited unexpectedly.\n${this.#child.output}`)
  }

  send(request: Request): void {
    this.#child.writeLine(request)
  }

  /** Waits until the process has reported a status this many times. */
  async waitFor(status: WorkloadStatus, timeoutMs: number, times: number = 1, signal?: AbortSignal): Promise<void> {
    const isReported = (): true | undefined => {
      if (this.countOf(status) >= times) return true
      this.throwIfExited()
      return undefined
    }
    const explain = (): string => this.#child.output
    await until(isReported, { timeoutMs, what: `the client's process to report '${status}'`, explain, signal })
  }

  countOf(status: WorkloadStatus): number {
    return this.#statuses.filter((each) => each === status).length
  }

  pause(): void {
    this.#child.kill('SIGSTOP')
  }

  resume(): void {
    this.#child.kill('SIGCONT')
  }

  /** Ends the traffic and the process. It is no error here if the client does not close, because a check reports that. */
  async stop(signal: AbortSignal, request?: Request): Promise<ClientExit> {
    this.#child.writeLine(request ?? { type: 'stop' })
    await this.waitFor('closed', CLOSE_MS, 1, signal).catch(() => signal.throwIfAborted())
    return this.waitForExit()
  }

  /** Kills the process unless it exits in time. */
  async waitForExit(): Promise<ClientExit> {
    const { code, timedOut } = await this.#child.waitOrKill(EXIT_MS)
    return { kind: 'client-exit', at: await this.#exitedAt, code, by: timedOut ? 'player' : 'itself' }
  }

  kill(): void {
    this.#child.kill()
  }
}
