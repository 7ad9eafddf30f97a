import { type ChildProcess, type StdioOptions, spawn } from 'node:child_process'
import { createInterface } from 'node:readline'
import { fileURLToPath } from 'node:url'
import { Reaper } from './reaper.js'

/** A program and its arguments. */
export type Command = readonly [file: string, ...args: string[]]

export interface SubprocessOptions {
  /** The whole environment. Default: `process.env`. */
  readonly env?: NodeJS.ProcessEnv
  readonly cwd?: string
  /**
   * Gives the process its own process group. Ctrl-C then reaches only the parent, and signals also reach whatever the
   * process has started. The group is killed when the parent dies.
   */
  readonly detached?: boolean
  /** Sends its output to the parent's standard streams, instead of capturing it. */
  readonly inheritOutput?: boolean
  /** Receives each line of standard output, which is then left out of {@link Subprocess.output}. */
  readonly onLine?: (line: string) => void
  /** How many characters {@link Subprocess.output} keeps. Default: 4000. */
  readonly outputLimit?: number
  /** Opens Node's IPC channel. */
  readonly ipc?: boolean
}

export interface ExitStatus {
  readonly code: number | null
  readonly signal: NodeJS.Signals | null
  /** Why the process could not be started. */
  readonly error?: Error
}

/** The command that runs a module with this Node.js. */
export const nodeCommand = (module: URL, args: readonly string[] = [], execArgv: readonly string[] = []): Command => [
  process.execPath,
  ...execArgv,
  fileURLToPath(module),
  ...args,
]

/** A frozen or busy process does not notice that its input has ended, so a reaper kills it if the parent dies. */
const killWithParent = (child: ChildProcess): void => {
  const { pid } = child
  if (pid === undefined) return
  const reaper = new Reaper()
  reaper.watch(pid)
  child.once('exit', () => {
    reaper.forget(pid)
    void reaper.close()
  })
}

/** A child process that runs a client, a workload or a job. Disposing of it kills it. */
export class Subprocess implements Disposable {
  /** Resolves when the process has ended and all its output has been read. It never rejects. */
  readonly exited: Promise<ExitStatus>
  protected readonly child: ChildProcess
  readonly #isDetached: boolean
  #output = ''
  #hasExited = false

  constructor([file, ...args]: Command, options: SubprocessOptions = {}) {
    const { env, cwd, detached = false, inheritOutput, onLine, outputLimit = 4_000, ipc } = options
    const output = inheritOutput ? 'inherit' : 'pipe'
    const stdio: StdioOptions = ipc ? ['pipe', output, output, 'ipc'] : ['pipe', output, output]
    const child = spawn(file, args, { env, cwd, detached, stdio })
    this.child = child
    this.#isDetached = detached
    if (detached) killWithParent(child)
    this.exited = new Promise((resolve) => {
      const finish = (status: ExitStatus): void => {
        this.#hasExited = true
        resolve(status)
      }
      child.on('error', (error) => finish({ code: null, signal: null, error }))
      child.once('close', (code, signal) => finish({ code, signal }))
    })
    // A write to a process that has died fails with EPIPE, and `exited` already reports the death.
    child.stdin?.on('error', () => {})
    const capture = (text: string): void => {
      this.#output = (this.#output + text).slice(-outputLimit)
    }
    child.stderr?.setEncoding('utf8').on('data', capture)
    if (onLine && child.stdout) createInterface({ input: child.stdout }).on('line', onLine)
    else child.stdout?.setEncoding('utf8').on('data', capture)
  }

  /** The end of the captured output, for error messages. */
  get output(): string {
    return this.#output
  }

  get hasExited(): boolean {
    return this.#hasExited
  }

  /** Writes a value to standard input as one line of JSON. */
  writeLine(value: unknown): void {
    this.child.stdin?.write(`${JSON.stringify(value)}\n`)
  }

  closeInput(): void {
    this.child.stdin?.end()
  }

  /** Sends a signal to the process, or to its group if it is detached. */
  kill(signal: NodeJS.Signals = 'SIGKILL'): void {
    const { pid } = this.child
    if (pid === undefined || this.#hasExited) return
    try {
      if (this.#isDetached) process.kill(-pid, signal)
      else this.child.kill(signal)
    } catch {
      // The group has just ended.
    }
  }

  /** Waits for the process to exit, and kills it after `timeoutMs`. */
  async waitOrKill(timeoutMs: number): Promise<ExitStatus & { readonly timedOut: boolean }> {
    let timedOut = false
    const timer = setTimeout(() => {
      timedOut = true
      this.kill()
    }, timeoutMs)
    const status = await this.exited
    clearTimeout(timer)
    return { ...status, timedOut }
  }

  [Symbol.dispose](): void {
    this.kill()
  }
}

/** Kills all of these processes at the end of a `using` scope. */
export const killAll = (children: readonly Disposable[]): Disposable => ({
  [Symbol.dispose]() {
    for (const child of children) child[Symbol.dispose]()
  },
})

/** An environment without what it says about some Redis: a client under test is told of its own cluster alone. */
export const withoutRedis = (env: NodeJS.ProcessEnv): NodeJS.ProcessEnv =>
  Object.fromEntries(Object.entries(env).filter(([name]) => !name.startsWith('REDIS_')))
