import { crc32 } from 'node:zlib'
import { Random } from '../../base/random.js'
import type { Tracer } from './network/connection.js'
import { SimulatedNetwork } from './network/network.js'
import { ModuleCopy } from './node/modules.js'
import { Scheduler } from './scheduler.js'
import type { Launcher } from './server/launcher.js'

/** What the processes of one simulated run share. */
export class World {
  readonly scheduler: Scheduler = new Scheduler()
  readonly network: SimulatedNetwork
  readonly launcher: Launcher
  /** These run after the run, to undo what its processes have registered with the real one. */
  readonly cleanups: (() => void)[] = []
  readonly #seed: number
  readonly #uses = new Map<string, number>()
  readonly #copies: ModuleCopy[]
  #copiesInUse = 0

  /** `copies` are those of earlier runs, and get the further ones that this run needs. */
  constructor(seed: number, launcher: Launcher, trace: Tracer | undefined, copies: ModuleCopy[]) {
    this.#copies = copies
    this.#seed = seed
    this.launcher = launcher
    this.network = new SimulatedNetwork(this.scheduler, (purpose) => this.randomFor(purpose), trace)
  }

  takeModules(): ModuleCopy {
    const earlier = this.#copies[this.#copiesInUse]
    const copy = earlier?.isReusable ? earlier : new ModuleCopy()
    this.#copies[this.#copiesInUse++] = copy
    copy.reset()
    return copy
  }

  /** Each purpose has its own random numbers, so removing one fault from a plan changes little else in its run. */
  randomFor(purpose: string): Random {
    const use = this.#uses.get(purpose) ?? 0
    this.#uses.set(purpose, use + 1)
    return new Random(crc32(`${this.#seed} ${purpose} ${use}`))
  }
}
