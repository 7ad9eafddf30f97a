import { open } from 'node:fs/promises'
import { join } from 'node:path'
import { WorkloadProcess } from '../../../processes/workload-process.js'
import type { AppRequest, AppSettings } from '../app/protocol.js'
import type { Observation } from '../record.js'

const PROGRAM = new URL('../app/main.js', import.meta.url)

/** A process of the application, and what it has observed so far. */
export class AppProcess extends WorkloadProcess<AppSettings, AppRequest> {
  readonly observations: Observation[] = []
  readonly #path: string
  #position = 0

  constructor(settings: AppSettings, env: Readonly<Record<string, string>>) {
    super(PROGRAM, settings, env)
    this.#path = join(settings.folder, 'observations.jsonl')
  }

  /** Reads only the new lines, because this process also runs the network and must not pause for long. */
  async read(): Promise<void> {
    this.throwIfExited()
    await using file = await open(this.#path)
    const { size } = await file.stat()
    const { buffer, bytesRead } = await file.read(Buffer.alloc(size - this.#position), { position: this.#position })
    const length = buffer.subarray(0, bytesRead).lastIndexOf('\n') + 1
    this.#position += length
    for (const line of buffer.toString('utf8', 0, length).split('\n').slice(0, -1)) {
      this.observations.push(JSON.parse(line) as Observation)
    }
  }
}
