import { setImmediate as turn } from 'node:timers/promises'
import { inspect } from 'node:util'
import { insidesOf } from '../../../../src/client.js'
import { Redis } from '../../../../src/redis.js'
import { Random } from '../../simulation/world/random.js'
import { VirtualTime } from '../../simulation/world/virtual-time.js'
import { EntryWatch } from './entries.js'
import { judge } from './judge.js'
import { type Condition, REFUSALS, Server } from './peer/server.js'
import { ScriptedSocket } from './peer/socket.js'
import { Program } from './program.js'
import { replaceSurroundings, SENTINEL } from './surroundings.js'
import { Violation } from './violation.js'

/** Every limit of the client has passed by this virtual time. */
const MAX_MS = 120_000

/** A collection of garbage costs more than a program, so only one seed in this many looks for leaks. */
const LEAK_SEEDS = 16

const FAULTS = [...(Object.keys(REFUSALS) as Condition[]), 'lag', 'lag', 'NOSCRIPT'] as const

export interface Verdict {
  readonly violation: Violation | undefined
  /** The states, routes and faults that have occurred. */
  readonly events: ReadonlySet<string>
}

/** One client with one program and one server. The seed decides everything. */
class Play {
  readonly events = new Set<string>()
  violation: Violation | undefined
  readonly #clock: VirtualTime
  readonly #random: Random
  readonly #trace: string[] | undefined
  readonly #server: Server
  readonly #redis: Redis
  readonly #program: Program
  readonly #entries = new EntryWatch(
    (violation) => this.report(violation),
    (event) => this.events.add(event),
  )
  readonly #sockets: ScriptedSocket[] = []
  readonly #isDurable: boolean
  readonly #looksForLeaks: boolean
  readonly #latencyMs: number
  #chances: { readonly fault: number; readonly cut: number; readonly stop: number }

  constructor(seed: number, clock: VirtualTime, trace: string[] | undefined) {
    const random = new Random(seed)
    this.#clock = clock
    this.#random = random
    this.#trace = trace
    this.#looksForLeaks = seed % LEAK_SEEDS === 0
    this.#latencyMs = this.#looksForLeaks ? 3 : random.pick([0.1, 1, 3])
    const cut = this.#looksForLeaks ? 0 : random.pick([0, 0.02, 0.08])
    this.#chances = { fault: random.pick([0, 0.01, 0.04]), cut, stop: random.pick([0, 0.2]) }
    this.#isDurable = random.chance(0.5)
    const options = {
      ...(this.#isDurable ? { durable: { timeoutMs: random.pick([150, 5000]) } } : { resend: 'once' as const }),
      ...(random.chance(0.25) ? { commandTimeout: random.pick([20, 100]) } : {}),
    }
    this.#note('options', options)
    this.#server = new Server(clock, random, () => this.#chances.stop)
    const redis = new Redis({ ...options, sentinels: [SENTINEL], name: 'main', protocol: 2, lazyConnect: true })
    Object.assign(insidesOf(redis).connector?.access.settings ?? {}, { dial: async () => this.#dial() })
    redis.options.retryStrategy = () => 5
    redis.on('error', (error) => {
      this.#note('emits', error)
      if (/queue state|Protocol error/.test(error.message)) this.report(new Violation('one result', error.message))
    })
    this.#redis = redis
    const acknowledged = (): number => this.#server.acknowledged
    this.#program = new Program({ redis, clock, random, acknowledged, note: (...args) => this.#note(...args) })
  }

  report(error: unknown): void {
    this.violation ??= error instanceof Violation ? error : new Violation('no exception', inspect(error))
  }

  async run(): Promise<void> {
    const [clock, program] = [this.#clock, this.#program]
    let end = MAX_MS
    this.#issue().then(
      // A lost connection may still deliver commands.
      () => (end = clock.now() + 300),
      (error: unknown) => this.report(error),
    )
    try {
      do await turn()
      while (!this.violation && clock.now() < end && clock.step())
      const names = [...program.pending].map(({ name }) => name)
      if (names.length > 0) throw new Violation('one result', `there is none for ${names}`)
      judge(program.calls, this.#server.executions, this.#isDurable)
    } catch (error) {
      this.report(error)
    }
    this.#entries.stop()
    this.#redis.disconnect()
    for (const socket of this.#sockets) socket.destroy()
    await turn()
  }

  async #issue(): Promise<void> {
    const [random, program, redis] = [this.#random, this.#program, this.#redis]
    const connecting = redis.connect().catch(() => {})
    if (random.chance(0.8)) await connecting
    const pauses = this.#looksForLeaks ? [0, 2] : random.pick([[0], [0, 0, 0, 1, 5], [0, 2, 20]])
    for (let steps = random.between(2, 50); steps > 0; steps--) {
      const [step, ms] = [program.step(), random.pick(pauses)]
      if (step) await step
      if (ms > 0) await program.sleep(ms)
    }
    if (this.#looksForLeaks) await this.#lookForLeaks()
    const ending = random.pick(['drain', 'drain', 'quit', 'disconnect'])
    if (ending === 'quit') {
      program.quit()
      // A service that shuts down still has requests that issue commands.
      for (let steps = random.pick([0, 3]); steps > 0; steps--) program.single()
    } else if (ending === 'disconnect') {
      this.#note('disconnects')
      redis.disconnect()
    }
    while (program.pending.size > 0) await program.sleep(50)
  }

  /** Keeps the backlog from becoming empty, which would free everything, until the faults are over and some rounds beyond. */
  async #lookForLeaks(): Promise<void> {
    const program = this.#program
    const keepBusy = async (isOver: () => boolean): Promise<void> => {
      while (!isOver()) {
        program.single('incrby')
        await program.sleep(4)
      }
    }
    this.#chances = { fault: 0, cut: 0, stop: 0 }
    const earlier = [...program.pending]
    await keepBusy(() => !this.#server.condition && !earlier.some((each) => program.pending.has(each)))
    const check = this.#entries.expectFreed()
    const end = this.#clock.now() + 150
    await keepBusy(() => this.#clock.now() > end)
    check()
  }

  #dial(): ScriptedSocket {
    const [id, random] = [this.#sockets.length, this.#random]
    const socket = new ScriptedSocket({
      id,
      random,
      server: this.#server,
      clock: this.#clock,
      latencyMs: this.#latencyMs,
      breaks: () => random.chance(this.#chances.cut),
      beforeCommand: () => random.chance(this.#chances.fault) && this.#beginFault(),
      kill: (other) => this.#sockets[other]?.session.close(),
      note: (event, data) => this.#note(`[${id}] ${event}`, data),
    })
    this.#sockets.push(socket.on('error', () => {}))
    return socket
  }

  #beginFault(): void {
    const [fault, ms] = [this.#random.pick(FAULTS), this.#random.pick([0.01, 5, 50, 250])]
    if (this.#server.condition && this.#random.chance(0.7)) return
    this.events.add(fault)
    this.#note(`${fault} for ${ms} ms`)
    if (fault === 'NOSCRIPT') this.#server.flushScripts()
    else this.#server.enter(fault, ms)
  }

  #note(event: string, data?: unknown): void {
    this.#trace?.push(`${this.#clock.now().toFixed(2)} ${event} ${data === undefined ? '' : show(data)}`)
  }
}

const show = (data: unknown): string =>
  JSON.stringify(data, (_, value: unknown) => {
    if (value instanceof Error) return `${value.message.slice(0, 120)} (${Reflect.get(value, 'outcome') ?? 'error'})`
    return typeof value === 'string' ? value.replace(/^switchmaster:once:.*/, 'MARKER').slice(0, 48) : value
  })

/** `trace` gets a line for each thing that happens. */
export const play = async (seed: number, trace?: string[]): Promise<Verdict> => {
  const clock = new VirtualTime()
  const restore = replaceSurroundings(clock)
  try {
    const run = new Play(seed, clock, trace)
    process.setUncaughtExceptionCaptureCallback((error) => run.report(error))
    await run.run()
    return { violation: run.violation, events: run.events }
  } finally {
    process.setUncaughtExceptionCaptureCallback(null)
    restore()
  }
}
