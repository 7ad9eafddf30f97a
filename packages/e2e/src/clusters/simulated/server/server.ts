import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { constants } from 'node:os'
import { join } from 'node:path'
import { HarnessError } from '../../../base/errors.js'
import { tail } from '../../../base/text.js'
import { until } from '../../../base/wait.js'
import type { KillSignal, NodeKind, NodeState } from '../../cluster.js'
import type { EventLog } from '../../events.js'
import { Link, type LinkOptions } from '../../link.js'
import type { Address } from '../../local/config.js'
import { EXIT_TIMEOUT_MS, type LocalServer } from '../../local/server-process.js'
import type { ConnectionEnd } from '../network/connection.js'
import { DIRECT_HOST, HOST } from '../network/network.js'
import type { SimulatedProcess } from '../node/process.js'
import { EPOCH_MS, type ScheduledTask } from '../scheduler.js'
import type { Frame, LockstepProcess } from './launcher.js'

/** A server wakes this long after a packet has arrived. Time thus passes even if it never waits. */
const WAKE_MS = 0.05

export interface ServerSpec {
  readonly name: string
  readonly kind: NodeKind
  readonly folder: string
  readonly configure: (address: Address) => string
  readonly events: EventLog
  /** The process that controls the server and records its exit. */
  readonly harness: SimulatedProcess
}

/** A real data node or sentinel on the virtual clock and network. */
export class SimulatedServer implements LocalServer {
  readonly name: string
  readonly kind: NodeKind
  readonly host: string = HOST
  readonly port: number
  readonly pid = undefined
  readonly linkOptions: LinkOptions
  state: NodeState = 'stopped'
  readonly #spec: ServerSpec
  readonly #link: Link
  readonly #connections = new Map<number, ConnectionEnd>()
  #process: LockstepProcess | undefined
  /** What the server gets at its next turn. */
  #inbox: Frame[] = []
  #nextTurn: ScheduledTask | undefined
  #accepted = 0

  constructor(spec: ServerSpec) {
    this.name = spec.name
    this.kind = spec.kind
    this.#spec = spec
    this.port = spec.harness.world.network.listen({ name: spec.name, accept: (end) => this.#accept(end) })
    this.linkOptions = { host: DIRECT_HOST, port: this.port }
    this.#link = new Link(this.linkOptions)
    mkdirSync(spec.folder)
    this.renew()
  }

  renew(): void {
    this.#expect('stopped')
    writeFileSync(join(this.#spec.folder, 'redis.conf'), this.#spec.configure(this))
  }

  async log(): Promise<string> {
    return readFileSync(this.#logFile, 'utf8')
  }

  ask(command: string, ...args: (string | number)[]): Promise<unknown> {
    return this.#link.ask(command, ...args)
  }

  async launch(timeoutMs: number): Promise<void> {
    this.#expect('stopped')
    const { world } = this.#spec.harness
    const args = ['redis.conf', ...(this.kind === 'sentinel' ? ['--sentinel'] : [])]
    const seed = world.randomFor(this.name).between(1, 2 ** 30)
    this.#process = world.launcher.launch(args, this.#spec.folder, this.#logFile, seed)
    this.state = 'running'
    this.#wakeAfter(0)
    const askInfo = (): Promise<unknown> => {
      if (this.state === 'stopped') throw this.#failure('exited during startup')
      return this.ask('INFO', 'server')
    }
    const info = String(await until(askInfo, { timeoutMs, what: `${this.name} to respond` }))
    if (!info.includes('monotonic_clock:POSIX'))
      throw this.#failure("uses the processor's clock, which cannot be simulated")
  }

  pause(): void {
    this.#expect('running')
    this.state = 'paused'
  }

  /** A simulated server has no processes beside it. */
  pauseScripts(): void {}

  resume(): void {
    this.#expect('paused')
    this.state = 'running'
    this.#wakeAfter(0)
  }

  async end(signal: KillSignal): Promise<void> {
    if (this.state === 'paused') this.resume()
    this.#expect('running')
    const since = performance.now()
    if (signal === 'SIGTERM' || signal === 'SIGINT') this.#put({ type: 'signal', number: constants.signals[signal] })
    else this.#exit(null, signal)
    const wait = { since, timeoutMs: EXIT_TIMEOUT_MS }
    await this.#spec.events.waitFor((event) => event.kind === 'exit' && event.node === this.name, wait)
  }

  stop(): Promise<void> {
    return this.end('SIGTERM')
  }

  killWithScripts(): Promise<void> {
    return this.end('SIGKILL')
  }

  get #logFile(): string {
    return join(this.#spec.folder, 'output.log')
  }

  #accept(end: ConnectionEnd): boolean {
    if (this.state === 'stopped') return false
    this.#attach(++this.#accepted, end)
    end.receive('connect')
    return true
  }

  #attach(number: number, end: ConnectionEnd): void {
    this.#connections.set(number, end)
    end.receive = (packet) =>
      this.#put(typeof packet === 'string' ? { type: packet, number } : { type: 'data', number, data: packet })
  }

  #put(frame: Frame): void {
    this.#inbox.push(frame)
    this.#wakeAfter(0)
  }

  #wakeAfter(ms: number): void {
    const { scheduler } = this.#spec.harness.world
    const at = scheduler.now + ms + WAKE_MS
    if (this.#nextTurn && this.#nextTurn.at <= at) return
    if (this.#nextTurn) this.#nextTurn.task = undefined
    this.#nextTurn = scheduler.at(at, this.#takeTurn)
  }

  readonly #takeTurn = (): void => {
    this.#nextTurn = undefined
    if (this.state !== 'running') return
    const { scheduler, network } = this.#spec.harness.world
    const time = Buffer.allocUnsafe(8)
    time.writeDoubleLE(EPOCH_MS * 1000 + Math.round(scheduler.now * 1000))
    this.#inbox.push({ type: 'run', number: 0, data: time })
    const frames = this.#process?.takeTurn(this.#inbox)
    if (frames === undefined) throw this.#failure('has crashed')
    this.#inbox = []
    for (const { type, number, data } of frames) {
      if (type === 'wait') this.#wakeAfter(number / 1000)
      else if (type === 'exit') this.#exit(number, null)
      else if (type === 'end' || type === 'reset') this.#close(number, type)
      else if (type === 'connect')
        this.#attach(number, network.dial(this.name, { host: HOST, port: data?.readInt32LE() ?? 0 }))
      else if (data) this.#connections.get(number)?.send(data)
    }
  }

  #close(number: number, how: 'end' | 'reset'): void {
    this.#connections.get(number)?.close(how)
    this.#connections.delete(number)
  }

  #exit(code: number | null, signal: string | null): void {
    const { harness, events } = this.#spec
    this.state = 'stopped'
    this.#process?.kill()
    // The kernel resets a connection that has unread bytes.
    for (const { type, number } of this.#inbox.splice(0)) if (type === 'data') this.#close(number, 'reset')
    for (const number of this.#connections.keys()) this.#close(number, 'end')
    harness.post(() => {
      this.#link.drop()
      events.record({ kind: 'exit', at: performance.now(), node: this.name, code, signal })
    })
  }

  #expect(state: NodeState): void {
    if (this.state !== state)
      throw new HarnessError('NODE_STATE', `Expected ${this.name} to be ${state}, but it is ${this.state}.`)
  }

  #failure(what: string): HarnessError {
    const output = tail(readFileSync(this.#logFile, 'utf8'), 20)
    return new HarnessError('START_FAILED', `${this.name} ${what}. Its output ends with:\n${output}`)
  }
}
