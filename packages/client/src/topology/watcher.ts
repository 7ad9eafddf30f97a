import { outside } from '../base/outside.js'
import { Shared } from '../base/shared.js'
import { identify } from '../options/show.js'
import type { Failover } from '../options/types.js'
import { Links, type LinksSettings } from './links.js'
import { MasterWatch } from './master-watch.js'
import type { World } from './surroundings.js'

/**
 * Everything this process has to do with one set of sentinels: one connection to each of them, whatever the number of
 * clients and master names. Runs while at least one client retains it.
 */
export class Watcher {
  readonly links: Links
  readonly #settings: LinksSettings
  readonly #world: World
  readonly #known = new Shared<MasterWatch>()
  /** Those in use, and by how many. */
  readonly #masters = new Map<MasterWatch, number>()
  #removeSource: () => void = () => {}

  constructor(settings: LinksSettings, world: World) {
    this.#settings = settings
    this.#world = world
    this.links = new Links(settings, world, this.#masters)
  }

  /** The watch over one master name; the same one for every client that wants failovers dealt with alike. */
  master(name: string, policy: Failover): MasterWatch {
    const make = () => new MasterWatch(name, this.#settings.timing, policy, this.#world, this.links)
    return this.#known.get(identify([name, policy]), make)
  }

  /**
   * Starts watching a master, or goes on. The returned function gives up this claim: a name that nobody uses any more is
   * not asked about, and without a name there is nothing to do.
   */
  retain(watch: MasterWatch): () => void {
    const claims = this.#masters.get(watch) ?? 0
    if (claims === 0) outside(() => this.#start(watch))
    this.#masters.set(watch, claims + 1)
    let released = false
    return () => {
      if (released) return
      released = true
      const left = (this.#masters.get(watch) ?? 1) - 1
      if (left > 0) this.#masters.set(watch, left)
      else this.#stop(watch)
    }
  }

  #start(watch: MasterWatch): void {
    const isFirst = this.#masters.size === 0
    this.#masters.set(watch, 0)
    watch.members(this.links.members)
    watch.start()
    if (!isFirst) {
      this.links.ask(watch.name)
      return
    }
    this.links.open()
    this.#removeSource = this.#world.reading.addSource(() => this.links.request([['PING']]).values())
  }

  #stop(watch: MasterWatch): void {
    this.#masters.delete(watch)
    watch.stop()
    if (this.#masters.size > 0) return
    this.#removeSource()
    this.links.close()
  }
}
