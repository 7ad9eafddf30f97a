import { medianOf } from '../../statistics.js'
import type { LoadSample } from './closed-loop.js'

/** What a server has used, or uses per service and second. */
export interface Usage {
  readonly cpuMs: number
  readonly bytesSent: number
  readonly commands: number
}

/** The replies to `INFO stats` and `INFO cpu`, and when they arrived. */
export interface Reading {
  readonly replies: readonly string[]
  readonly at: number
}

/** Before Redis 7.0, INFO takes only one section per call. */
export const readUsage = async (server: { info(section: string): Promise<string> }): Promise<Reading> => ({
  replies: await Promise.all([server.info('stats'), server.info('cpu')]),
  at: performance.now(),
})

const numberIn = (info: string, field: string): number => Number(new RegExp(`^${field}:(\\S+)`, 'm').exec(info)?.[1])

const cpuSecondsIn = (info: string): number => numberIn(info, 'used_cpu_sys') + numberIn(info, 'used_cpu_user')

const totalsOf = ({ replies }: Reading): Usage => {
  const info = replies.join('\n')
  return {
    cpuMs: cpuSecondsIn(info) * 1000,
    bytesSent: numberIn(info, 'total_net_output_bytes'),
    commands: numberIn(info, 'total_commands_processed'),
  }
}

/** The commands of the first reading are deducted. */
export const commandsBetween = (before: Reading, after: Reading): number =>
  totalsOf(after).commands - totalsOf(before).commands - before.replies.length

/** The usage per service and second. The commands and replies of the first reading are deducted. */
export const usageBetween = (before: Reading, after: Reading, services: number): Usage => {
  const [from, to] = [totalsOf(before), totalsOf(after)]
  const serviceSeconds = (services * (after.at - before.at)) / 1000
  return {
    cpuMs: (to.cpuMs - from.cpuMs) / serviceSeconds,
    bytesSent: (to.bytesSent - from.bytesSent - before.replies.join('').length) / serviceSeconds,
    commands: commandsBetween(before, after) / serviceSeconds,
  }
}

export interface ServerSample extends LoadSample {
  readonly serverCpuPerOpUs: number
}

interface Server {
  info(section: 'cpu'): Promise<string>
}

/** The CPU time that a server has used since it started. */
export const usedUs = async (server: Server): Promise<number> => cpuSecondsIn(await server.info('cpu')) * 1e6

/** Adds the CPU time that the server has used during a measurement. */
export const withServerCpu = async (server: Server, measure: () => Promise<LoadSample>): Promise<ServerSample> => {
  const before = await usedUs(server)
  const sample = await measure()
  return { ...sample, serverCpuPerOpUs: ((await usedUs(server)) - before) / sample.operations }
}

export const COST_HEADINGS: readonly string[] = ['p99 (ms)', 'Client CPU (µs/op)', 'Master CPU (µs/op)']

/** The cells below {@link COST_HEADINGS}, as medians of the rounds. */
export const costCells = (samples: readonly ServerSample[]): string[] =>
  (['p99Ms', 'cpuPerOpUs', 'serverCpuPerOpUs'] as const).map((field) =>
    medianOf(samples.map((sample) => sample[field])).toFixed(field === 'p99Ms' ? 2 : 1),
  )
