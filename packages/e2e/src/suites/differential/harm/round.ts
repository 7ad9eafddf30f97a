import { existsSync } from 'node:fs'
import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { deserialize } from 'node:v8'
import type { Options } from '@switchmaster/client'
import { HarnessError } from '../../../base/errors.js'
import { until } from '../../../base/wait.js'
import type { LocalCluster } from '../../../clusters/local/cluster.js'
import { startLocal } from '../../../clusters/local/start.js'
import { WorkloadProcess } from '../../../processes/workload-process.js'
import { firstDifference, type Result } from '../checks/compare.js'
import { execute } from '../execute.js'
import { Progress } from '../moments.js'
import type { Program, Trace } from '../program.js'
import type { Finding } from '../report.js'
import { prepare, withData } from '../servers.js'
import { PATIENCE_MS, patience, Reference } from '../side.js'
import { openBalancer } from './balancer.js'
import { programOf } from './draw.js'
import { createUsers } from './grants.js'
import { MAX_HELD_COMMANDS } from './habits.js'
import type { Layout } from './layouts.js'
import type { ServiceReport, ServiceSettings } from './service.js'
import { openSlowLink } from './slow-link.js'

/** What all rounds of a run share. */
export interface Run {
  readonly reference: LocalCluster
  readonly version: number
  readonly isControl: boolean
  readonly signal: AbortSignal
}

type ServiceProcess = WorkloadProcess<ServiceSettings, 'go'>

const SERVICE = new URL('./service.js', import.meta.url)

/** This leaves time for several holds, so that they are reported as holds and not as missing replies. */
const LIMIT_MS = 90_000

const reportOf = async (child: ServiceProcess, file: string, signal: AbortSignal): Promise<ServiceReport> => {
  const isExiting = (): true | undefined => {
    if (existsSync(file)) return true
    child.throwIfExited()
    return undefined
  }
  await until(isExiting, { timeoutMs: LIMIT_MS + PATIENCE_MS, what: 'a service to end', signal })
  await child.waitForExit()
  return deserialize(await readFile(file))
}

const runServices = async (
  cluster: LocalCluster,
  layout: Layout,
  seeds: readonly number[],
  { version, isControl, signal }: Run,
): Promise<readonly ServiceReport[]> => {
  const sentinels = cluster.sentinels.map(({ host, port }) => ({ host, port }))
  await using balancer = layout.isBalanced && (await openBalancer(sentinels))
  await using link = layout.hasSlowLink && (await openSlowLink(cluster.master))
  const address: Options = {
    name: cluster.masterName,
    // A service learns of any further sentinels from these.
    sentinels: sentinels.slice(0, 3),
    ...balancer?.options,
    ...link?.options,
    failover: { maxHeldCommands: MAX_HELD_COMMANDS, ...(isControl && { isolation: 'serve' }) },
  }
  const services = seeds.map((seed) => {
    const file = join(cluster.folder, `service-${seed}`)
    const child: ServiceProcess = new WorkloadProcess(SERVICE, { seed, version, address, limitMs: LIMIT_MS, file })
    return { child, file }
  })
  try {
    for (const { child } of services) await child.waitFor('started', LIMIT_MS, 1, signal)
    await layout.event?.(cluster)
    link?.slowDown()
    const { master } = cluster
    for (const { child } of services) child.send('go')
    const reports = await Promise.all(services.map(({ child, file }) => reportOf(child, file, signal)))
    if (cluster.master === master) return reports
    throw new HarnessError(
      'NO_MASTER',
      `The sentinels replaced ${master.name}, which had to stay healthy. Lower --jobs.`,
    )
  } finally {
    for (const { child } of services) child.kill()
  }
}

/** The reference gets no trace to follow, because a healthy master makes no difference unavoidable. */
const runReference = async (programs: readonly Program[], { reference, version }: Run): Promise<readonly Result[]> => {
  const context = { cluster: reference, progress: new Progress() }
  context.progress.reach('healthy')
  await prepare(reference, programs, version)
  const runs = programs.map((program) => ({
    program,
    side: new Reference(program.options, program.namespace, context),
  }))
  try {
    const executed = await Promise.all(runs.map(({ program, side }) => execute(program, side, patience())))
    const traces = await withData(reference, programs, executed)
    return runs.map(({ side }, index) => ({ trace: traces[index] as Trace, errorEvents: side.errors }))
  } finally {
    await Promise.all(runs.map(({ side }) => side.dispose()))
  }
}

const traceOf = ({ steps }: Program, { outcomes }: ServiceReport): Omit<Trace, 'data'> => ({
  outcomes: new Map(steps.flatMap((step, index) => (outcomes[index] ? [[step, outcomes[index]]] : []))),
  hasSubscriberMoved: false,
  hasPublisherMoved: false,
})

/** Runs the programs of these seeds together on a new cluster, then on the reference, and compares each with itself. */
export const runRound = async (layout: Layout, seeds: readonly number[], run: Run): Promise<readonly Finding[]> => {
  const programs = seeds.map((seed) => programOf(seed, run.version))
  await using cluster = await startLocal(layout.servers)
  await createUsers(cluster, run.version)
  await prepare(cluster, programs, run.version)
  await layout.before?.(cluster)
  const reports = await runServices(cluster, layout, seeds, run)
  const executed = programs.map((program, index) => traceOf(program, reports[index] as ServiceReport))
  const traces = await withData(cluster, programs, executed)
  const expected = await runReference(programs, run)
  return programs.map((program, index) => {
    const actual = { ...(reports[index] as ServiceReport), trace: traces[index] as Trace }
    return { program, difference: firstDifference(program, actual, expected[index] as Result) }
  })
}
