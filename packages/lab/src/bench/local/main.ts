#!/usr/bin/env node
import { WRITERS } from '@switchmaster/e2e/internal'
import { type Results, runBenchmark } from '../run-benchmark.js'
import { readEnvironment } from './environment.js'
import { CLIENTS_COMPARED } from './jobs/metrics.js'
import { measureAll, remarksOf, samplesOf, unhandledRejectionsOf } from './jobs/run-jobs.js'
import { estimate, schedule } from './jobs/schedule.js'
import { machineSummary } from './lost-machine/summary.js'
import { showTable } from './measuring/result-table.js'
import { type BenchOptions, readOptions, USAGE } from './options.js'
import { DOWN_AFTER_MS } from './setup/cluster.js'
import { comparisonTable, ratesTable, throughputCases } from './speed/throughput-report.js'

const measure = async (plan: BenchOptions, say: (line: string) => void, signal: AbortSignal): Promise<Results> => {
  const jobs = schedule(plan)
  const minutes = Math.max(1, Math.round(estimate(jobs) / 60))
  say(`Measurements: ${jobs.length}. Estimated time: ${minutes} ${minutes === 1 ? 'minute' : 'minutes'}.`)
  const where = await readEnvironment()
  const all = await measureAll(jobs, say, signal)
  const throughput = throughputCases(all)
  const names = Object.entries(where.clients).map(([name, version]) => `${name} ${version}`)
  const load = all.reduce((sum, run) => sum + run.load, 0) / all.length
  return {
    where: [
      `Unless a scenario differs: 1 master, 2 replicas, 3 sentinels, down-after ${DOWN_AFTER_MS / 1000} s, ${WRITERS} writers, ${plan.runs} ${plan.runs === 1 ? 'run' : 'runs'}`,
      `redis ${where.redis}, ${names.join(', ')}, Node.js ${where.node}, ` +
        `${where.processors} CPUs, load average ${where.load.toFixed(2)} before, ${load.toFixed(2)} during the runs`,
    ],
    samples: samplesOf(all),
    below: [
      ...(throughput.length > 0 ? [ratesTable(throughput), comparisonTable(throughput)].map(showTable) : []),
      ...all.flatMap(({ table }) => (table ? [showTable(table)] : [])),
      machineSummary(samplesOf(all)),
      [...remarksOf(all), ...unhandledRejectionsOf(all)],
    ],
    details: { ...where, all },
  }
}

await runBenchmark({ ...CLIENTS_COMPARED, usage: USAGE, readOptions, measure })
