import { createWriteStream, type WriteStream } from 'node:fs'
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { finished } from 'node:stream/promises'
import { monotonicNow } from '../base/clock.js'
import type { EventLog } from '../clusters/events.js'
import type { LocalCluster } from '../clusters/local/cluster.js'
import type { EvidenceLine } from './format.js'

/** Writes down what happens to a cluster, each line at once, so that a run that is broken off leaves what it saw. */
export class EvidenceLog {
  readonly #file: WriteStream

  constructor(path: string) {
    this.#file = createWriteStream(path)
    // A full disk, for one: told by close().
    this.#file.on('error', () => {})
  }

  /** Takes over all events of a cluster, past and future, in the time that all processes share. */
  follow(events: EventLog): void {
    const offset = monotonicNow() - performance.now()
    const take = (event: EventLog['all'][number]): void => this.add({ ...event, at: event.at + offset })
    for (const event of events.all) take(event)
    events.listen(take)
  }

  add(line: EvidenceLine): void {
    if (!this.#file.writableEnded) this.#file.write(`${JSON.stringify(line)}\n`)
  }

  async close(): Promise<void> {
    this.#file.end()
    await finished(this.#file)
  }
}

export const saveServerLogs = async (folder: string, cluster: LocalCluster): Promise<void> => {
  for (const server of [...cluster.nodes, ...cluster.sentinels]) {
    await writeFile(join(folder, `${server.name}.log`), await server.log())
  }
}
