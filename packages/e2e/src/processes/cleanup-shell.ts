import { type ChildProcess, spawn } from 'node:child_process'

/**
 * A shell script that outlives this process to clean up after it. The script reads its standard input, which the kernel
 * closes however this process ends, so no exit hook or signal handler is needed.
 */
export class CleanupShell {
  readonly #shell: ChildProcess
  readonly #exited: Promise<void>

  /** `args` begins with the script's name. */
  constructor(script: string, args: readonly string[], output: 'ignore' | 'inherit') {
    // Ctrl-C goes to the whole foreground group, so the shell needs a session of its own.
    this.#shell = spawn('/bin/sh', ['-c', script, ...args], {
      stdio: ['pipe', output, output],
      detached: true,
      cwd: '/',
    })
    this.#exited = new Promise((resolve) => {
      this.#shell.once('exit', () => resolve())
      this.#shell.once('error', () => resolve())
    })
    this.#shell.stdin?.on('error', () => {})
    this.#shell.unref()
  }

  get pid(): number | undefined {
    return this.#shell.pid
  }

  writeLine(line: string): void {
    this.#shell.stdin?.write(`${line}\n`)
  }

  /** Ends the script's input, and waits for it to exit. */
  async close(): Promise<void> {
    this.#shell.stdin?.end()
    this.#shell.ref()
    await this.#exited
  }
}
