import { execFileSync, spawn } from 'node:child_process'
import { closeSync, existsSync, mkdirSync, openSync, readSync, rmSync, writeSync } from 'node:fs'
import { basename, join } from 'node:path'
import { HarnessError } from '../../../base/errors.js'
import type { Reaper } from '../../../processes/reaper.js'
import { FRAME_TYPES } from './shim.js'

export interface Frame {
  readonly type: (typeof FRAME_TYPES)[number]
  readonly number: number
  readonly data?: Buffer
}

const HEADER_BYTES = 12

/** The allocator would otherwise depend on the number of processors, and return memory at random moments. */
const ALLOCATOR = 'narenas:1,dirty_decay_ms:-1,muzzy_decay_ms:-1'

const scratch = Buffer.allocUnsafe(65_536)

const encode = (frames: readonly Frame[]): Buffer => {
  const bytes = Buffer.allocUnsafe(frames.reduce((sum, { data }) => sum + HEADER_BYTES + (data?.length ?? 0), 0))
  let at = 0
  for (const { type, number, data } of frames) {
    at = bytes.writeInt32LE(FRAME_TYPES.indexOf(type), at)
    at = bytes.writeInt32LE(number, at)
    at = bytes.writeInt32LE(data?.length ?? 0, at)
    if (data) bytes.set(data, at)
    at += data?.length ?? 0
  }
  return bytes
}

/** A real server process that runs only during {@link takeTurn}. */
export class LockstepProcess {
  readonly #input: number
  readonly #output: number
  #start = 0
  #end = 0
  #isAlive = true

  constructor(input: number, output: number) {
    this.#input = input
    this.#output = output
  }

  get isAlive(): boolean {
    return this.#isAlive
  }

  /** Blocks until the server has ended its turn. Returns `undefined` if it has crashed. */
  takeTurn(frames: readonly Frame[]): readonly Frame[] | undefined {
    const bytes = encode(frames)
    for (let at = 0; at < bytes.length;) at += writeSync(this.#input, bytes, at)
    const received: Frame[] = []
    while (this.#fill(HEADER_BYTES)) {
      const type = FRAME_TYPES[scratch.readInt32LE(this.#start)] as Frame['type']
      const number = scratch.readInt32LE(this.#start + 4)
      const length = scratch.readInt32LE(this.#start + 8)
      this.#start += HEADER_BYTES
      received.push(length === 0 ? { type, number } : { type, number, data: this.#read(length) })
      if (type === 'wait' || type === 'exit') return received
    }
    return undefined
  }

  kill(): void {
    if (!this.#isAlive) return
    this.#isAlive = false
    closeSync(this.#input)
    // The next server may get the same pipes, so this one has to be gone.
    while (readSync(this.#output, scratch) > 0);
    closeSync(this.#output)
  }

  #read(length: number): Buffer {
    const data = Buffer.allocUnsafe(length)
    for (let at = 0; at < length && this.#fill(1);) {
      const copied = scratch.copy(data, at, this.#start, this.#end)
      at += copied
      this.#start += copied
    }
    return data
  }

  #fill(length: number): boolean {
    while (this.#end - this.#start < length) {
      scratch.copyWithin(0, this.#start, this.#end)
      this.#end -= this.#start
      this.#start = 0
      const count = readSync(this.#output, scratch, this.#end, scratch.length - this.#end, null)
      if (count === 0) return false
      this.#end += count
    }
    return true
  }
}

/** Node.js can block on a named pipe, but not on the pipes of `spawn`. */
const openPipe = (path: string): readonly [readEnd: number, writeEnd: number] => {
  if (!existsSync(path)) execFileSync('mkfifo', [path])
  // Opening one end waits for the other, unless the pipe is already open for both.
  const both = openSync(path, 'r+')
  const ends = [openSync(path, 'r'), openSync(path, 'w')] as const
  closeSync(both)
  return ends
}

/** `start` has to give the process its ends of the pipes `path.in` and `path.out`. */
const withPipes = (path: string, start: (input: number, output: number) => void): LockstepProcess => {
  const [serverInput, input] = openPipe(`${path}.in`)
  const [output, serverOutput] = openPipe(`${path}.out`)
  start(serverInput, serverOutput)
  closeSync(serverInput)
  closeSync(serverOutput)
  return new LockstepProcess(input, output)
}

/** Starts the real processes behind simulated servers, and owns their files. */
export class Launcher {
  readonly redisServer: string
  readonly #folder: string
  readonly #library: string
  readonly #reaper: Reaper
  /** A process uses the pipes that are named after its index. */
  readonly #processes: LockstepProcess[] = []
  readonly #forkServers = new Map<string, LockstepProcess>()
  #clusters = 0

  constructor(redisServer: string, library: string, folder: string, reaper: Reaper) {
    this.#reaper = reaper
    this.redisServer = redisServer
    this.#library = library
    this.#folder = folder
  }

  makeClusterFolder(): string {
    const folder = join(this.#folder, 'clusters', String(this.#clusters++))
    mkdirSync(folder, { recursive: true })
    return folder
  }

  launch(args: readonly string[], cwd: string, logFile: string, seed: number): LockstepProcess {
    let index = 0
    while (this.#processes[index]?.isAlive) index++
    const forkServer = this.#forkServerFor(args)
    const path = join(this.#folder, String(index))
    const data = Buffer.from(`${path}.in\0${path}.out\0${logFile}\0${cwd}\0`)
    const started = withPipes(path, () => {
      if (forkServer.takeTurn([{ type: 'fork', number: seed, data }]) === undefined)
        throw new HarnessError('START_FAILED', `${this.redisServer} does not start with the simulation's library.`)
    })
    this.#processes[index] = started
    return started
  }

  /** A fork server stops before `main()`, and copies itself for each server. That saves loading the program each time. */
  #forkServerFor(args: readonly string[]): LockstepProcess {
    const start = (input: number, output: number): void => {
      const child = spawn(this.redisServer, args, {
        argv0: basename(this.redisServer),
        cwd: this.#folder,
        env: {
          LD_PRELOAD: this.#library,
          E2E_SIMULATION: '1',
          MALLOC_CONF: ALLOCATOR,
          JE_MALLOC_CONF: ALLOCATOR,
          TZ: 'UTC0',
        },
        stdio: ['ignore', 'ignore', 'inherit', input, output],
      })
      child.unref()
      // Its group includes the servers, of which a stuck one would not notice that its pipe has closed.
      if (child.pid) this.#reaper.watch(child.pid)
    }
    const key = args.join(' ')
    const forkServer =
      this.#forkServers.get(key) ?? withPipes(join(this.#folder, `fork-${this.#forkServers.size}`), start)
    this.#forkServers.set(key, forkServer)
    return forkServer
  }

  /** Kills the servers of a run, and removes their files. */
  reset(): void {
    for (const each of this.#processes) each.kill()
    rmSync(join(this.#folder, 'clusters'), { recursive: true, force: true })
  }
}
