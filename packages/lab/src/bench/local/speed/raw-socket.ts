import { once } from 'node:events'
import { connect, type Socket } from 'node:net'
import { type LoadSample, sampleOf } from '../measuring/closed-loop.js'
import { bulk, type Load, WORKLOADS } from './workloads.js'

export const encode = (args: readonly string[]): string => {
  let text = `*${args.length}\r\n`
  for (const arg of args) text += bulk(arg)
  return text
}

/**
 * What a client can reach at most in this process: it encodes its commands and counts the answers, and knows no promises,
 * queues or types. What has room in one turn leaves in one write.
 */
export class RawSocket {
  readonly #socket: Socket

  private constructor(socket: Socket) {
    this.#socket = socket
  }

  static async connect(host: string, port: number): Promise<RawSocket> {
    const socket = connect({ host, port, noDelay: true })
    await once(socket, 'connect')
    return new RawSocket(socket)
  }

  /** As many commands in flight as the load says, until its time is over. */
  async run(load: Load): Promise<LoadSample> {
    const { workload, inFlight, durationMs } = load
    const { raw } = WORKLOADS[workload]
    if (!raw) throw new Error(`The raw socket cannot run the workload ${workload}.`)
    // All replies of a load have the same length, so they can be counted without being parsed.
    const each = raw.reply.length
    const issuedAt: number[] = []
    const latencies: number[] = []
    const cpu = process.cpuUsage()
    const started = performance.now()
    const end = started + durationMs
    let issued = 0
    const issue = (commands: number): void => {
      let text = ''
      const at = performance.now()
      for (let n = 0; n < commands; n++) {
        text += encode(raw.args(issued++))
        issuedAt.push(at)
      }
      this.#socket.write(text)
    }
    await new Promise<void>((resolve) => {
      let bytes = 0
      const read = (chunk: Buffer): void => {
        const at = performance.now()
        const before = latencies.length
        bytes += chunk.length
        while (latencies.length < Math.floor(bytes / each)) latencies.push(at - (issuedAt[latencies.length] ?? at))
        if (at < end) issue(latencies.length - before)
        else if (latencies.length === issued) {
          this.#socket.off('data', read)
          resolve()
        }
      }
      this.#socket.on('data', read)
      issue(inFlight)
    })
    return sampleOf(latencies, performance.now() - started, process.cpuUsage(cpu))
  }

  close(): void {
    this.#socket.destroy()
  }
}
