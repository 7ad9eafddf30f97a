import { execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import xterm from '@xterm/headless'
import { until } from '../../../../e2e/src/base/wait.js'

interface Size {
  readonly columns: number
  readonly rows: number
}

/** A shell on a real terminal: util-linux' `script` opens it, and xterm.js shows what a person would see. */
export class Terminal {
  readonly #shell: ReturnType<typeof spawn>
  readonly #screen: xterm.Terminal
  /** All that was ever sent to it. */
  sent = ''

  constructor(env: Readonly<Record<string, string>>, { columns, rows }: Size) {
    this.#screen = new xterm.Terminal({ cols: columns, rows, allowProposedApi: true })
    this.#shell = spawn('script', ['--quiet', '--command', 'sh', '/dev/null'], {
      env: { PATH: process.env.PATH, SHELL: '/bin/sh', PS1: '> ', TERM: 'xterm-256color', ...env },
      stdio: ['pipe', 'pipe', 'ignore'],
    })
    this.#shell.stdout?.setEncoding('utf8').on('data', (data: string) => {
      this.sent += data
      this.#screen.write(data)
    })
    this.type(`stty columns ${columns} rows ${rows}\n`)
  }

  type(keys: string): void {
    this.#shell.stdin?.write(keys)
  }

  /** The lines on the screen, without blanks at their ends. */
  get lines(): string[] {
    const { active } = this.#screen.buffer
    const line = (row: number) => active.getLine(active.viewportY + row)?.translateToString(true) ?? ''
    return Array.from({ length: this.#screen.rows }, (_, row) => line(row))
  }

  /** Whether a program has taken the whole screen, as editors do. */
  get isTaken(): boolean {
    return this.#screen.buffer.active.type === 'alternate'
  }

  async shows(text: string | RegExp): Promise<void> {
    await until(() => Promise.resolve(this.lines.join('\n').match(text) ?? undefined), {
      timeoutMs: 15_000,
      what: `${text} on the screen`,
      explain: () => this.lines.join('\n'),
    })
  }

  /** As when a window is dragged. `tty` is what the command of that name prints in it. */
  resize(tty: string, { columns, rows }: Size): void {
    this.#screen.resize(columns, rows)
    execFileSync('stty', ['-F', tty, 'columns', `${columns}`, 'rows', `${rows}`])
  }

  /** As when a window is closed: the kernel sends SIGHUP to whatever still runs in it, a shell that waits or a program. */
  async [Symbol.asyncDispose](): Promise<void> {
    const ended = once(this.#shell, 'exit')
    this.#shell.kill('SIGKILL')
    await ended
    this.#screen.dispose()
  }
}
