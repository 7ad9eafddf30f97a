import { type ChildProcess, spawn } from 'node:child_process'
import { closeSync, mkdirSync, openSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as elapse } from 'node:timers/promises'
import { until } from '../../../e2e/src/base/wait.js'
import type { ClusterNode, NodeKind, NodeState } from '../../../e2e/src/clusters/cluster.js'
import { isDisconnect, Link } from '../../../e2e/src/clusters/link.js'
import type { Reaper } from '../../../e2e/src/processes/reaper.js'
import { type Outcome, runScript } from './run-script.js'

/** What a pod is made from: the start script of its kind, an environment, and folders of its own. */
export interface PodSpec {
  readonly name: string
  readonly kind: NodeKind
  readonly port: number
  readonly folder: string
  readonly scripts: string
  readonly env: Readonly<Record<string, string>>
  readonly reaper: Reaper
}

/** The key of the Secret that a server of this kind asks for. */
const SECRET_OF = { redis: 'password', sentinel: 'sentinel-password' } as const satisfies Record<NodeKind, string>

/** A pod that waits removes and copies its credentials every second, so a file can vanish between a check and the read. */
const readIfPresent = (file: string): string => {
  try {
    return readFileSync(file, 'utf8')
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return ''
    throw error
  }
}

/** One pod, as far as a process group on this machine can be one: a start script that becomes a server. */
export class ScriptedPod implements ClusterNode {
  readonly name: string
  readonly kind: NodeKind
  readonly host = '127.0.0.1'
  readonly port: number
  readonly #spec: PodSpec
  #link: Link
  #credentials = ''
  #more: Readonly<Record<string, string>> = {}
  #child: ChildProcess | undefined
  #exited: Promise<number | null> = Promise.resolve(null)

  constructor(spec: PodSpec) {
    this.name = spec.name
    this.kind = spec.kind
    this.port = spec.port
    this.#spec = spec
    this.#link = new Link({ host: this.host, port: spec.port })
  }

  get state(): NodeState {
    return this.#child ? 'running' : 'stopped'
  }

  /** Its volume. */
  get data(): string {
    return join(this.#spec.folder, 'data')
  }

  log(): Promise<string> {
    return Promise.resolve(this.output())
  }

  /** What the scripts and the server have written since the pod was created, or since a mark. */
  output(from = 0): string {
    return readFileSync(join(this.#spec.folder, 'output.log'), 'utf8').slice(from)
  }

  async ask(command: string, ...args: (string | number)[]): Promise<unknown> {
    return this.#reach().ask(command, ...args)
  }

  /** Sends an idempotent command to a node that may be a former master, whose clients the failover hook has yet to disconnect. */
  askAfterFailover(command: string, ...args: (string | number)[]): Promise<unknown> {
    return this.ask(command, ...args).catch((error) => {
      if (!isDisconnect(error)) throw error
      return this.ask(command, ...args)
    })
  }

  /** A field of the server's INFO. */
  async info(field: string): Promise<string | undefined> {
    return new RegExp(`^${field}:(.*)`, 'm').exec(String(await this.ask('INFO')))?.[1]
  }

  /** Seconds since the server started. */
  async uptime(): Promise<number> {
    return Number(await this.info('uptime_in_seconds'))
  }

  /** Resolves when the script beside a redis server has checked it once more. Each check rewrites the probe's file. */
  async checked(): Promise<void> {
    const writtenAt = (): number | undefined =>
      statSync(join(this.#spec.folder, 'run', 'state'), { throwIfNoEntry: false })?.mtimeMs
    // The first write may belong to a check that had already begun.
    for (let writes = 0; writes < 2; writes++) {
      const before = writtenAt()
      await until(() => writtenAt() !== before || undefined, { timeoutMs: 10_000, what: `${this.name} to be checked` })
    }
  }

  /**
   * Starts the container, with more variables if there are any. What it keeps of its run folder is nothing, as with an emptyDir of
   * a new pod.
   */
  start(more: Readonly<Record<string, string>> = {}): void {
    this.#more = more
    const { folder, kind, reaper } = this.#spec
    rmSync(join(folder, 'run'), { recursive: true, force: true })
    for (const part of ['run', 'data']) mkdirSync(join(folder, part), { recursive: true })
    const output = openSync(join(folder, 'output.log'), 'a')
    const child = spawn('/bin/sh', [this.#script(`${kind}-start.sh`)], {
      cwd: folder,
      env: this.#environment(),
      stdio: ['ignore', output, output],
      detached: true,
    })
    closeSync(output)
    const { pid } = child
    if (pid !== undefined) reaper.watch(pid)
    this.#child = child
    this.#exited = new Promise((resolve) =>
      child.once('exit', (code) => {
        this.#killGroup(pid)
        if (pid !== undefined) reaper.forget(pid)
        if (this.#child === child) this.#child = undefined
        this.#link.drop()
        resolve(code)
      }),
    )
  }

  /** Ends the container as SIGKILL does: the server and whatever runs beside it. */
  async kill(): Promise<void> {
    this.#link.drop()
    this.#killGroup(this.#child?.pid)
    await this.#exited
  }

  /** Ends the container as the kubelet does when its pod is deleted: the hook, then SIGTERM. */
  async terminate(): Promise<void> {
    if (this.kind === 'redis') await this.run('prestop.sh')
    this.#child?.kill('SIGTERM')
    await this.#exited
  }

  /** Runs the preStop hook of a pod that the test goes on using. The hook makes it ineligible, which only its restart would undo. */
  async preStop(): Promise<Outcome> {
    const outcome = await this.run('prestop.sh')
    await this.askAfterFailover('CONFIG', 'SET', 'replica-priority', 100)
    return outcome
  }

  /** Stops the container's processes for a while: nothing ends, and nothing gets on. */
  async freeze(ms: number): Promise<void> {
    using _stopped = this.stop()
    await elapse(ms)
  }

  /** Stops the container's processes until the result is disposed. Connections to it are accepted and get no reply. */
  stop(): Disposable {
    const pid = this.#child?.pid
    if (pid === undefined) throw new Error(`${this.name} does not run.`)
    process.kill(-pid, 'SIGSTOP')
    return { [Symbol.dispose]: () => process.kill(-pid, 'SIGCONT') }
  }

  /** Waits for the container to end by itself; resolves with its exit code. */
  ended(): Promise<number | null> {
    return this.#exited
  }

  /** What the pod has written down about itself: its role and its position. */
  remembers(): string {
    return readFileSync(join(this.#spec.folder, 'data/.switchmaster/alive'), 'utf8').trim()
  }

  /** Has a sentinel that does not run remember its master by another address, each as host and port. */
  remember(before: string, after: string): void {
    const file = join(this.data, 'sentinel.conf')
    writeFileSync(file, readFileSync(file, 'utf8').replaceAll(before, after))
  }

  /** When the script beside the server last looked at it, in milliseconds since 1970. */
  lastLook(): number {
    return statSync(join(this.#spec.folder, 'data/.switchmaster/alive')).mtimeMs
  }

  /** Takes the pod's volume away. */
  loseVolume(): void {
    rmSync(join(this.#spec.folder, 'data'), { recursive: true, force: true })
  }

  /** Runs one of the scripts in the pod, as `kubectl exec` and the kubelet's hooks do, and resolves with its output. */
  run(script: string, ...args: string[]): Promise<Outcome> {
    return this.runWith({}, script, ...args)
  }

  /** The same, with more variables. */
  runWith(more: Readonly<Record<string, string>>, script: string, ...args: string[]): Promise<Outcome> {
    return runScript(this.#script(script), args, { ...this.#environment(), ...more })
  }

  /** The path of a script, from the folder in the variable SCRIPTS if the pod was started with one. */
  #script(name: string): string {
    return join(this.#more.SCRIPTS ?? this.#spec.scripts, name)
  }

  /** With the password and the authority that the pod uses now, which its scripts keep in its run folder. */
  #reach(): Link {
    const [password, ca] = [`auth/${SECRET_OF[this.kind]}`, 'tls/ca.crt'].map((name) =>
      readIfPresent(join(this.#spec.folder, 'run', name)),
    )
    if (`${password}${ca}` !== this.#credentials) {
      this.#credentials = `${password}${ca}`
      this.#link.drop()
      this.#link = new Link({
        host: this.host,
        port: this.port,
        ...(password && { password }),
        ...(ca && { tls: { ca } }),
      })
    }
    return this.#link
  }

  #environment(): Record<string, string> {
    const { folder, env, name, scripts } = this.#spec
    const part = (folderName: string): string => join(folder, folderName)
    return {
      PATH: process.env.PATH ?? '',
      POD_NAME: name,
      POD_NAMESPACE: 'local',
      SCRIPTS: scripts,
      DATA_DIR: part('data'),
      RUN_DIR: part('run'),
      PRESTOP_OUTPUT: '-',
      ...env,
      ...this.#more,
    }
  }

  #killGroup(pid: number | undefined): void {
    if (pid === undefined) return
    try {
      process.kill(-pid, 'SIGKILL')
    } catch {
      // Nobody is left in it.
    }
  }
}
