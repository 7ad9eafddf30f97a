import { readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { expect } from 'vitest'
import type { LocalCluster, LocalOptions } from '../../../../e2e/src/index.js'
import { SOON } from '../portable/cluster.js'
import { STEPS, type Step } from './steps.js'

/** What moves the master. `sentinel-0` leads the hook's failover. */
export interface Mover {
  readonly program: 'hook' | 'clean stop' | 'client'
  readonly hasHook: boolean
}

export const MOVERS: readonly Mover[] = [
  { program: 'hook', hasHook: true },
  { program: 'clean stop', hasHook: true },
  { program: 'clean stop', hasHook: false },
  { program: 'client', hasHook: true },
  { program: 'client', hasHook: false },
]

/** Every row also ends with one unpaused master, which all nodes follow and all sentinels name. */
export const GUARANTEES = ['order', 'saved', 'no repair by Sentinel', 'no full resync', 'no loss', 'no error'] as const

export type Guarantee = (typeof GUARANTEES)[number]

export interface Row {
  readonly name: string
  /** Whether it runs without ROUNDS=all. */
  readonly isMain?: boolean
  readonly applies?: boolean
  readonly waives?: readonly Guarantee[]
  readonly options?: LocalOptions
  /** The program dies before it, or the hook beside it, takes this step. */
  readonly killedAt?: Step
  /** The other hooks save only the nodes that they repoint, so the files wait until the killed hook runs again. */
  readonly isSavedByRerun?: boolean
  /** Whether Sentinel runs the hook as its notification-script. */
  readonly hasScriptLine?: boolean
  readonly keepsMaster?: boolean
  readonly before?: (cluster: LocalCluster) => Promise<unknown>
  /** Runs once a program has begun to repoint the nodes. */
  readonly during?: (cluster: LocalCluster) => Promise<unknown>
  readonly after?: (cluster: LocalCluster) => Promise<unknown>
}

/** Without the hook, nothing takes the remaining steps of a dead switchover, and its pause expires. */
const ABANDONED: Partial<Record<Step, Partial<Row>>> = {
  announce: { waives: GUARANTEES },
  // Sentinel repoints the other replica only after this timeout.
  repoint: { waives: GUARANTEES, options: { failoverTimeoutMs: 10_000 } },
  disconnect: { waives: ['order', 'saved', 'no error'] },
  unpause: { waives: ['order', 'saved'] },
  save: { waives: ['saved'] },
}

const killed = ({ program, hasHook }: Mover, step: Step): Row => ({
  name: `killed before the step ${step}`,
  killedAt: step,
  applies: program !== 'hook' || step !== 'promote',
  isMain: hasHook && step === 'repoint',
  ...(program !== 'hook' && (step === 'pause' || step === 'promote') && { keepsMaster: true, waives: ['order'] }),
  isSavedByRerun: program === 'hook' && STEPS.indexOf(step) > STEPS.indexOf('repoint'),
  ...(!hasHook && ABANDONED[step]),
})

const addReconfigScript = async (cluster: LocalCluster) => {
  const script = join(cluster.folder, 'reconfig')
  await writeFile(script, '#!/bin/sh\necho "$2" >>"$0.log"\n', { mode: 0o755 })
  for (const sentinel of cluster.sentinels)
    await cluster.command(sentinel, 'SENTINEL', 'SET', cluster.masterName, 'client-reconfig-script', script)
}

const freezeReplica = async (cluster: LocalCluster) => {
  await cluster.pause(cluster.nodes[2])
  for (const { name } of cluster.sentinels)
    await cluster.events.waitFor((one) => one.kind === 'sentinel' && one.sentinel === name && one.channel === '+sdown')
}

export const rowsFor = (mover: Mover): readonly Row[] => [
  { name: 'a healthy cluster', isMain: true },
  ...STEPS.map((step) => killed(mover, step)),
  {
    name: 'one replica',
    isMain: mover.program === 'hook',
    // A clean stop leaves the new master without a replica.
    options: { replicas: 1, config: { 'min-replicas-to-write': mover.program === 'clean stop' ? '0' : '1' } },
  },
  {
    name: 'a client-reconfig-script',
    isMain: mover.program === 'hook',
    before: addReconfigScript,
    after: ({ folder }) => expect.poll(() => readFile(join(folder, 'reconfig.log'), 'utf8'), SOON).toContain('leader'),
  },
  { name: 'a notification-script line', isMain: mover.program === 'hook', applies: mover.hasHook, hasScriptLine: true },
  { name: 'announce-ip', options: { network: 'proxied' } },
  { name: 'a stopped sentinel', before: (cluster) => cluster.stop(cluster.sentinels[2]) },
  {
    name: 'a frozen replica that wakes',
    // A replica that wakes after the programs' last survey is left to Sentinel, which first waits for this timeout.
    waives: ['no repair by Sentinel'],
    options: { failoverTimeoutMs: 10_000, downAfterMs: 5000, config: { 'min-replicas-to-write': '0' } },
    before: freezeReplica,
    during: (cluster) => cluster.resume(cluster.nodes[2]),
  },
]
