import { once } from 'node:events'
import { copyFile, readFile, rename, writeFile } from 'node:fs/promises'
import { basename, join } from 'node:path'
import { monotonicNow } from '../base/clock.js'
import { sleepOrAbort } from '../base/wait.js'
import type { ServerProcess } from '../clusters/local/server-process.js'
import { HOOK, scriptsIn } from '../clusters/local/server-scripts.js'
import type { FaultContext, FaultEffect } from './context.js'
import type { FaultOf } from './fault.js'
import { findTarget, NO_TARGET } from './targets.js'

/** Sends SIGSTOP to the scripts that run beside a server, and returns their process IDs. */
export const freezeScripts = (node: ServerProcess): ReadonlySet<number> =>
  node.session?.freeze(() => node.scriptPids()) ?? new Set()

/** Kills or freezes the scripts that run beside a server, and leaves the server alone. */
export const signalScripts = async (
  { cluster, over }: FaultContext,
  fault: FaultOf<'kill-scripts' | 'freeze-scripts'>,
): Promise<FaultEffect> => {
  const node = (await findTarget(cluster, fault.target, over)) as ServerProcess | undefined
  if (node === undefined) return NO_TARGET
  await sleepOrAbort(fault.afterMs, over)
  const { session } = node
  const at = monotonicNow()
  const stopped = freezeScripts(node)
  if (stopped.size === 0) return { on: [], detail: `${node.name} ran no script` }
  if (fault.kind === 'freeze-scripts') await sleepOrAbort(fault.forMs, over)
  for (const pid of stopped) session?.signal(pid, fault.kind === 'kill-scripts' ? 'SIGKILL' : 'SIGCONT')
  return { at, on: [node.name], detail: `${stopped.size} processes` }
}

/** Until the end of the round, a wrapper runs the hook late, or a second time. */
export const wrapHook = async (
  { cluster, over }: FaultContext,
  { kind, afterMs }: FaultOf<'delay-hook' | 'repeat-hook'>,
): Promise<FaultEffect> => {
  const hook = join(scriptsIn(cluster.folder), HOOK)
  const original = `${hook}.${crypto.randomUUID()}`
  const run = `"\${0%/*}/${basename(original)}" "$@"`
  const wrapper = [
    '#!/bin/sh',
    // Sentinel runs at most 16 scripts at once, so the events that the hook ignores must not wait.
    `case $1 in +elected-leader | +selected-slave | +switch-master | -failover-abort-not-elected) ;; *) exec ${run} ;; esac`,
    ...(kind === 'repeat-hook' ? [`${run} &`] : []),
    `sleep ${afterMs / 1000}`,
    run,
    'wait\n',
  ]
  // A shell reads its script as it goes, so the file is replaced instead of overwritten.
  const install = async (text: string): Promise<void> => {
    await writeFile(`${original}.new`, text, { mode: 0o755 })
    await rename(`${original}.new`, hook)
  }
  await copyFile(hook, original)
  await install(wrapper.join('\n'))
  if (!over.aborted) await once(over, 'abort')
  await install(await readFile(original, 'utf8'))
  return { on: cluster.sentinels.map(({ name }) => name) }
}
