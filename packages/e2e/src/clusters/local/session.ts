import { readdirSync, readFileSync, readlinkSync } from 'node:fs'
import { setTimeout as sleep } from 'node:timers/promises'
import { until } from '../../base/wait.js'

/** The session of a live process, from Linux's /proc. */
const sessionOf = (pid: number): number | undefined => {
  try {
    const stat = readFileSync(`/proc/${pid}/stat`, 'utf8')
    const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ')
    const [state, session, threads] = [fields[0], fields[3], fields[17]]
    // A zombie keeps its sockets open until its last thread has exited.
    return state === 'Z' && threads === '1' ? undefined : Number(session)
  } catch {
    return undefined
  }
}

/** The executable of a live process. */
export const programOf = (pid: number): string | undefined => {
  try {
    return readlinkSync(`/proc/${pid}/exe`)
  } catch {
    return undefined
  }
}

/** The arguments and the initial environment of a live process, or an empty text. */
export const invocationOf = (pid: number): string => {
  try {
    return ['cmdline', 'environ'].map((file) => readFileSync(`/proc/${pid}/${file}`, 'utf8')).join('')
  } catch {
    return ''
  }
}

/**
 * A detached child process and all its descendants, also after the child has exited. A process group would miss some of
 * them, because `timeout` makes a group of its own.
 */
export class Session {
  /** The process ID of the child. */
  readonly id: number
  // The kernel can reuse the id of an empty session.
  #isEmpty = false

  constructor(leader: number) {
    this.id = leader
  }

  has(pid: number): boolean {
    return !this.#isEmpty && sessionOf(pid) === this.id
  }

  pids(): readonly number[] {
    const scan = (): number[] =>
      readdirSync('/proc')
        .map(Number)
        .filter((pid) => pid > 0 && this.has(pid))
    const first = scan()
    // One scan misses a process whose parent forks it and exits during the scan.
    const pids = first.length > 0 ? first : scan()
    this.#isEmpty = pids.length === 0
    return pids
  }

  /** Signals a member, unless it has exited. */
  signal(pid: number, signal: NodeJS.Signals): void {
    try {
      if (this.has(pid)) process.kill(pid, signal)
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'ESRCH') throw error
    }
  }

  /** Stops the members that `select` returns, by default all, and returns their process IDs. */
  freeze(select: () => readonly number[] = () => this.pids()): ReadonlySet<number> {
    const stopped = new Set<number>()
    // A script can start another process before the signal reaches it.
    for (let pass = 0; pass < 3; pass++) {
      for (const pid of select()) {
        this.signal(pid, 'SIGSTOP')
        stopped.add(pid)
      }
    }
    return stopped
  }

  /** Resolves when this member has exited. */
  async exitOf(pid: number): Promise<void> {
    while (this.has(pid)) await sleep(5)
  }

  /** Resolves when every member has exited. It does not keep this process alive. */
  async emptied(): Promise<void> {
    while (this.pids().length > 0) await sleep(500, undefined, { ref: false })
  }

  /** Kills every member. It stops them all first, so that none reacts to the death of another. */
  async kill(): Promise<void> {
    const killAll = async (): Promise<true | undefined> => {
      const pids = this.pids()
      for (const signal of ['SIGSTOP', 'SIGKILL'] as const) for (const pid of pids) this.signal(pid, signal)
      return pids.length === 0 || undefined
    }
    await until(killAll, { timeoutMs: 15_000, everyMs: 5, what: `the processes of session ${this.id} to exit` })
  }
}
