import { serveRpc } from '@switchmaster/e2e/internal/child'
import type { Alarm } from '../measuring/alarm.js'
import { callInLoop, type LoadSample } from '../measuring/closed-loop.js'
import type { OpenLoad, OpenSample } from '../measuring/open-loop.js'
import type { Contestant } from './contestants.js'
import { type DriverOptions, openDriver } from './drivers.js'
import { RawSocket } from './raw-socket.js'
import { type Driver, type Load, verify, WORKLOADS, type WorkloadName } from './workloads.js'

export type ThroughputApi = {
  connect(contestant: Contestant, target: DriverOptions): Promise<void>
  verify(workload: WorkloadName, inFlight: number): Promise<void>
  run(load: Load): Promise<LoadSample>
  /** Each request consists of `burst` calls in one tick, and ends with the last reply. */
  runAtRate(workload: WorkloadName, burst: number, load: OpenLoad): Promise<OpenSample>
  /** Makes this many calls behind one `SET`, without waiting for the replies. */
  issue(workload: WorkloadName, calls: number): Promise<void>
  /** Waits for the replies to `issue()`. */
  drain(): Promise<void>
  memory(): Promise<NodeJS.MemoryUsage>
}

let driver: Driver
let rawSocket: RawSocket | undefined
let prefix: string | undefined
let alarm: Alarm | undefined
let pending: Promise<unknown>[] = []

serveRpc({
  async connect(contestant, target) {
    prefix = target.options?.keyPrefix
    if (contestant === 'raw-socket') rawSocket = await RawSocket.connect(target.host, target.port)
    else driver = await openDriver(contestant, target)
  },
  verify: (workload, inFlight) => verify(driver, workload, inFlight, prefix),
  run(load) {
    if (rawSocket) return rawSocket.run(load)
    const { call } = WORKLOADS[load.workload]
    let calls = 0
    return callInLoop(() => call(driver, calls++), load.inFlight, load.durationMs)
  },
  async runAtRate(workload, burst, load) {
    // These modules load the harness, which a process whose memory is measured must not hold.
    const [{ startAlarm }, { callAtRate }] = await Promise.all([
      import('../measuring/alarm.js'),
      import('../measuring/open-loop.js'),
    ])
    alarm ??= await startAlarm()
    const { call } = WORKLOADS[workload]
    const request = (index: number): Promise<unknown> =>
      Promise.all(Array.from({ length: burst }, (_, n) => call(driver, index * burst + n)))
    return callAtRate(request, load, alarm)
  },
  async issue(workload, calls) {
    const first = WORKLOADS.set.call(driver, 0)
    pending = Array.from({ length: calls }, (_, n) => WORKLOADS[workload].call(driver, n))
    pending.push(first)
  },
  async drain() {
    await Promise.all(pending)
    pending = []
  },
  async memory() {
    // The second collection waits for the buffers that the first one frees in the background.
    globalThis.gc?.()
    globalThis.gc?.()
    return process.memoryUsage()
  },
} satisfies ThroughputApi)
