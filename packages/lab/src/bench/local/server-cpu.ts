import { medianOf } from '../statistics.js'
import type { Sample } from './closed-loop.js'

export interface ServerSample extends Sample {
  readonly serverCpuPerOpUs: number
}

interface Server {
  info(section: 'cpu'): Promise<string>
}

/** The CPU time that a server has used since it started. */
export const usedUs = async (server: Server): Promise<number> => {
  const info = await server.info('cpu')
  const seconds = (field: string): number => Number(new RegExp(`^${field}:(\\S+)`, 'm').exec(info)?.[1])
  return (seconds('used_cpu_sys') + seconds('used_cpu_user')) * 1e6
}

/** Adds the CPU time that the server has used during a measurement. */
export const withServerCpu = async (server: Server, measure: () => Promise<Sample>): Promise<ServerSample> => {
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
