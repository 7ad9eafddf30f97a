import { appendFileSync, closeSync, openSync } from 'node:fs'
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { monotonicNow } from '../base/clock.js'
import type { EventLog } from '../clusters/events.js'
import type { LocalCluster } from '../clusters/local/cluster.js'
import type { EvidenceLine } from './format.js'

/** Writes down what happens to a cluster, each line at once, so that a run that is broken off leaves what it saw. */
export class EvidenceLog {
  #file: number | undefined
  /** A full disk, for one. It is thrown by {@link close}. */
  #error: unknown

  constructor(path: string) {
    this.#file = openSync(path, 'w')
  }

  /** Takes over all events of a cluster, past and future, in the time that all processes share. */
  follow(events: EventLog): void {
    const offset = monotonicNow() - performance.now()
    const take = (event: EventLog['all'][number]): void => this.add({ ...event, at: event.at + offset })
    for (const event of events.all) take(event)
    events.listen(take)
  }

  add(line: EvidenceLine): void {
    try {
      if (this.#file !== undefined) appendFileSync(this.#file, `${JSON.stringify(line)}\n`)
    } catch (error) {
      this.#error ??= error
    }
  }

  async close(): Promise<void> {
    if (this.#file !== undefined) closeSync(this.#file)
    this.#file = undefined
    if (this.#error) throw this.#error
  }
}

export const saveServerLogs = async (folder: string, cluster: LocalCluster): Promise<void> => {
  for (const server of [...cluster.nodes, ...cluster.sentinels]) {
    await writeFile(join(folder, `${server.name}.log`), await server.log())
  }
}
