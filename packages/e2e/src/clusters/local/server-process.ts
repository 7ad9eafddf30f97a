import { type ChildProcess, spawn } from 'node:child_process'
import { closeSync, mkdirSync, openSync, realpathSync, writeFileSync } from 'node:fs'
import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { HarnessError } from '../../base/errors.js'
import { tail } from '../../base/text.js'
import { until } from '../../base/wait.js'
import type { Reaper } from '../../processes/reaper.js'
import type { ClusterNode, KillSignal, NodeKind, NodeState } from '../cluster.js'
import type { EventLog } from '../events.js'
import { Link, type LinkOptions } from '../link.js'
import { mergeEnv } from './preload.js'
import { invocationOf, programOf, Session } from './session.js'

/**
 * What a server wrote that does not take its configuration, as a sentence: an option that came with a later version, for
 * one. `undefined` where it ended for another reason.
 */
export const refusedLine = (output: string): string | undefined => {
  const [, server, line, why] = /FATAL CONFIG FILE ERROR \((.+?)\).*?>>> '([^\n]*)'\n([^\n]*)/s.exec(output) ?? []
  return line === undefined
    ? undefined
    : `${server} rejects '${line}': ${why}. Check that this version supports the directive`
}

/** A server that is a process on this machine. */
export interface LocalNode extends ClusterNode {
  /** The process id of the server itself, while it is running. */
  readonly pid: number | undefined
}

/** What a cluster needs of a server, whether it runs in real time or in the simulation. */
export type LocalServer = LocalNode &
  Pick<
    ServerProcess,
    | 'linkOptions'
    | 'ask'
    | 'launch'
    | 'renew'
    | 'pause'
    | 'pauseScripts'
    | 'resume'
    | 'end'
    | 'stop'
    | 'killWithScripts'
  >

/** What one process is made from. */
export interface ProcessSpec {
  readonly name: string
  readonly kind: NodeKind
  readonly host: string
  readonly port: number
  /** The process's working directory: its configuration, its data, its output. */
  readonly folder: string
  readonly config: string
  readonly redisServer: string
  /** Variables that the process has in addition to those of the harness. */
  readonly env?: NodeJS.ProcessEnv | undefined
  /** Whether scripts run beside the server, and so can outlive it. */
  readonly hasScripts?: boolean
  /** Whether the server's snapshots take long. */
  readonly hasSlowData?: boolean
  /** The script that runs the server as its child. */
  readonly supervisor?: string | undefined
  /** The script that starts a sentinel beside the hook's listener. */
  readonly listener?: string | undefined
  readonly link: LinkOptions
  readonly reaper: Reaper
  readonly events: EventLog
}

/** Milliseconds a process gets to end. Redis itself waits up to ten seconds for its replicas before it does. */
export const EXIT_TIMEOUT_MS = 15_000

/** Milliseconds that slow data can add to a start or a stop, and so can a supervisor that waits for the sentinels. */
const EXTRA_TIMEOUT_MS = 75_000

/** A server refuses SIGTERM while it writes its first AOF, so the signal is repeated this often. */
const SIGTERM_EVERY_MS = 1000

/** One start of a server. */
interface Running {
  /** The supervisor, or the server if it has none. */
  readonly child: ChildProcess
  readonly childExited: Promise<void>
  /** Resolves when the server has exited, which can be before or after its supervisor. */
  readonly exited: Promise<void>
  readonly recordExit: (code: number | null, signal: string | null) => void
  readonly session: Session | undefined
  /** A supervised server's id is unknown until it responds. */
  pid: number | undefined
  paused: boolean
  /** The processes that were paused with the server, and resume with it. */
  pausedPids?: ReadonlySet<number> | undefined
}

/** One redis-server, as a data node or a sentinel: started, signalled, asked, started again. */
export class ServerProcess implements LocalNode {
  readonly name: string
  readonly kind: NodeKind
  readonly host: string
  readonly port: number
  #spec: ProcessSpec
  readonly #link: Link
  #running: Running | undefined
  /** The latest start, whose scripts may still run after the server has exited. */
  #latest: Running | undefined
  #isClosed = false
  #keptLog: string | undefined

  constructor(spec: ProcessSpec) {
    this.name = spec.name
    this.kind = spec.kind
    this.host = spec.host
    this.port = spec.port
    this.#spec = spec
    this.#link = new Link(spec.link, { closesWhenIdle: spec.hasSlowData === true })
    mkdirSync(spec.folder, { recursive: true })
    writeFileSync(this.#path('redis.conf'), spec.config)
  }

  /** Forgets what it has written into its configuration since: started again, a sentinel has another identity. */
  renew(): void {
    this.#expect('stopped')
    writeFileSync(this.#path('redis.conf'), this.#spec.config)
  }

  /** Changes the supervisor or some variables for the next start, like an edit of a service's unit. */
  editService(changes: Pick<ProcessSpec, 'env' | 'supervisor'>): void {
    this.#expect('stopped')
    this.#spec = { ...this.#spec, ...changes, env: mergeEnv(this.#spec.env, changes.env) }
  }

  get pid(): number | undefined {
    return this.#running?.pid
  }

  /** The processes of the latest start, if the server can have any beside it. Only on Linux. */
  get session(): Session | undefined {
    return this.#latest?.session
  }

  /** The processes of the supervisor, or of the listener and the running hooks, without the server and its forks. */
  scriptPids(): readonly number[] {
    const server = realpathSync(this.#spec.redisServer)
    return this.session?.pids().filter((pid) => pid !== this.pid && programOf(pid) !== server) ?? []
  }

  /** The scripts of a sentinel without its listener, which never ends. */
  hookPids(): readonly number[] {
    const isHook = (pid: number): boolean => /HOOK_CALLER=|failover-hook\.sh/.test(invocationOf(pid))
    return this.#spec.listener ? this.scriptPids().filter(isHook) : this.scriptPids()
  }

  get state(): NodeState {
    if (!this.#running) return 'stopped'
    return this.#running.paused ? 'paused' : 'running'
  }

  /** How the harness connects to it. */
  get linkOptions(): LinkOptions {
    return this.#spec.link
  }

  async log(): Promise<string> {
    return this.#keptLog ?? readFile(this.#path('output.log'), 'utf8').catch(() => '')
  }

  /** Makes {@link log} work after the folder is gone. */
  async keepLog(): Promise<void> {
    this.#keptLog = await this.log()
  }

  ask(command: string, ...args: (string | number)[]): Promise<unknown> {
    return this.#link.ask(command, ...args)
  }

  /** Starts the process and waits until it answers. */
  async launch(timeoutMs: number): Promise<void> {
    this.#expect('stopped')
    if (this.#latest?.session) {
      const { childExited, session } = this.#latest
      // A service manager restarts a service when its main process has exited, and kills the other processes first.
      await this.#awaitExit(childExited, 'still has its previous supervisor')
      await session.kill()
      this.#expect('stopped')
    }
    if (this.#isClosed) throw new HarnessError('CLOSED', `The cluster was closed before ${this.name} started.`)
    const running = this.#spawn()
    this.#running = running
    this.#latest = running
    await until(
      async () => {
        if (this.#running !== running) throw await this.#failedStart()
        // Not PING: whoever took the port in the meantime could be a Redis as well.
        const info = String(await this.ask('INFO', 'server'))
        const pid = Number(/process_id:(\d+)/.exec(info)?.[1])
        if (running.session?.has(pid)) running.pid = pid
        return running.pid === pid || undefined
      },
      {
        timeoutMs: timeoutMs + this.#extraMs,
        // A supervisor can wait for a minute, and each refused connection costs processor time.
        everyMs: this.#spec.supervisor ? 50 : 10,
        what: `${this.name} to respond`,
        explain: () => this.#explain('does not respond'),
      },
    )
  }

  pause(): void {
    const running = this.#expect('running')
    this.#signal(running, 'SIGSTOP')
    running.paused = true
  }

  /** Extends a pause to the server's scripts and to the child that writes a snapshot. */
  pauseScripts(): void {
    const running = this.#expect('paused')
    running.pausedPids = running.session?.freeze()
  }

  resume(): void {
    const running = this.#expect('paused')
    this.#signal(running, 'SIGCONT')
    for (const pid of running.pausedPids ?? []) running.session?.signal(pid, 'SIGCONT')
    running.pausedPids = undefined
    running.paused = false
  }

  /** Sends a signal that ends the server and waits until it has ended. Its scripts and its child keep running. */
  async end(signal: KillSignal): Promise<void> {
    const running = this.#running ?? this.#expect('running')
    const { pid, session } = running
    // Only the supervisor may exist so far.
    if (session && pid === undefined) return this.killWithScripts()
    // The link goes first, so that a polite shutdown doesn't wait for it and no command hangs on it.
    this.#link.drop()
    this.#signal(running, signal)
    // A stopped process keeps every signal but SIGKILL until it goes on.
    if (running.paused) this.resume()
    if (this.#spec.supervisor && pid !== undefined)
      void session?.exitOf(pid).then(() => running.recordExit(null, signal))
    const repeat = setInterval(() => this.#signal(running, signal), SIGTERM_EVERY_MS)
    await this.#awaitExit(running.exited, `is still running after ${signal}`).finally(() => clearInterval(repeat))
  }

  /** Stops the server cleanly, through its supervisor if it has one. */
  async stop(): Promise<void> {
    const running = this.#running ?? this.#expect('running')
    if (!this.#spec.supervisor || !running.child.kill('SIGTERM')) return this.end('SIGTERM')
    if (running.paused) this.resume()
    await this.#awaitExit(running.childExited, 'is still running after SIGTERM to its supervisor')
    // A service manager kills what the supervisor has left, which includes the server if the supervisor was killed.
    await running.session?.kill()
    await running.exited
  }

  async killWithScripts(): Promise<void> {
    const running = this.#running ?? this.#expect('running')
    if (!running.session) return this.end('SIGKILL')
    this.#link.drop()
    await running.session.kill()
    await this.#awaitExit(running.exited, 'is still running after SIGKILL')
  }

  /** Kills whatever still runs, and cancels a restart that is waiting. */
  async close(): Promise<void> {
    this.#isClosed = true
    if (this.#running) await this.killWithScripts()
    await this.session?.kill()
    this.#link.drop()
  }

  dropLink(): void {
    this.#link.drop()
  }

  get #extraMs(): number {
    return this.#spec.supervisor || this.#spec.hasSlowData ? EXTRA_TIMEOUT_MS : 0
  }

  #signal({ child, session, pid }: Running, signal: NodeJS.Signals): void {
    if (pid === child.pid) child.kill(signal)
    else if (pid !== undefined) session?.signal(pid, signal)
    else throw new HarnessError('NODE_STATE', `The supervisor of ${this.name} has not started the server yet.`)
  }

  async #awaitExit(exited: Promise<void>, otherwise: string): Promise<void> {
    let timer: NodeJS.Timeout | undefined
    const limit = new Promise<'late'>((resolve) => {
      timer = setTimeout(resolve, EXIT_TIMEOUT_MS + this.#extraMs, 'late')
    })
    const winner = await Promise.race([exited, limit])
    clearTimeout(timer)
    if (winner === 'late') throw new HarnessError('TIMED_OUT', await this.#explain(otherwise))
  }

  #spawn(): Running {
    const { redisServer, supervisor, listener, hasScripts, folder, reaper, events } = this.#spec
    // A file rather than a pipe: nobody has to read it for the server to go on, and it survives the reader.
    const output = openSync(this.#path('output.log'), 'a')
    const serverArgs = [this.#path('redis.conf'), ...(this.kind === 'sentinel' ? ['--sentinel'] : [])]
    const script = supervisor ? [supervisor] : listener && [listener, redisServer]
    const [program, args] = script ? ['sh', [...script, ...serverArgs]] : [redisServer, serverArgs]
    // The sentinels of a new cluster start after its master, which would otherwise wait for them.
    const firstStart = supervisor && !this.#latest ? { SWITCHMASTER_NEW_CLUSTER: 'true' } : undefined
    const env = mergeEnv(process.env, this.#spec.env, firstStart)
    // A session of its own, so that Ctrl-C in a terminal reaches the test run and not its servers.
    const child = spawn(program, args, { cwd: folder, env, stdio: ['ignore', output, output], detached: true })
    closeSync(output)
    const { pid } = child
    if (pid !== undefined) reaper.watch(pid)
    // The child that writes a snapshot outlives a killed server, as scripts do.
    const hasSession = hasScripts || (this.kind === 'redis' && process.platform === 'linux')
    const session = hasSession && pid !== undefined ? new Session(pid) : undefined
    const serverExit = Promise.withResolvers<void>()
    const childExit = Promise.withResolvers<void>()
    const recordExit: Running['recordExit'] = (code, signal) => {
      if (this.#running !== running) return
      this.#running = undefined
      this.#link.drop()
      events.record({ kind: 'exit', at: performance.now(), node: this.name, code, signal })
      serverExit.resolve()
    }
    const onChildExit = async (code: number | null, signal: string | null): Promise<void> => {
      childExit.resolve()
      // A server survives a supervisor that is killed.
      if (session && running.pid !== undefined) await session.exitOf(running.pid)
      recordExit(code, signal)
      if (session) await session.emptied()
      if (pid !== undefined) reaper.forget(pid)
    }
    child.once('exit', onChildExit)
    child.once('error', () => pid === undefined && onChildExit(null, null))
    const running: Running = {
      child,
      childExited: childExit.promise,
      exited: serverExit.promise,
      recordExit,
      session,
      pid: supervisor ? undefined : pid,
      paused: false,
    }
    return running
  }

  #expect(state: NodeState): Running {
    if (this.state === state) return this.#running as Running
    throw new HarnessError('NODE_STATE', `Expected ${this.name} to be ${state}, but it is ${this.state}.`)
  }

  async #failedStart(): Promise<HarnessError> {
    const log = await this.log()
    const portTaken = /Address already in use|is already running at/.test(tail(log, this.#spec.supervisor ? 10 : 5))
    const refused = refusedLine(log)
    const what = refused === undefined ? 'exited during startup' : `exited during startup: ${refused}`
    return new HarnessError(portTaken ? 'PORT_TAKEN' : 'START_FAILED', await this.#explain(what))
  }

  async #explain(what: string): Promise<string> {
    return `${this.name} (${this.host}:${this.port}) ${what}. Its output ends with:\n${tail(await this.log(), 20)}`
  }

  #path(name: string): string {
    return join(this.#spec.folder, name)
  }
}
