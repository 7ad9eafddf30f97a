import { mkdir, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { nodeCommand, Subprocess } from '../../processes/subprocess.js'
import type { Plan } from '../plan/plan.js'

const PROGRAM = new URL('./main.js', import.meta.url)

/** What became of a schedule. */
export type Played =
  /** The folder holds all that the judge reads. */
  | { readonly kind: 'played' }
  /** The harness failed: nothing is known of the client under test. */
  | { readonly kind: 'broken'; readonly why: string }

/** Longer than every limit within the schedule together. */
const LIMIT_MS = 240_000

/** Plays a plan in a process of its own and leaves the evidence in `folder`. Rejects once `signal` is aborted. */
export const playApart = async (plan: Plan, folder: string, signal: AbortSignal): Promise<Played> => {
  signal.throwIfAborted()
  await mkdir(folder, { recursive: true })
  await writeFile(join(folder, 'plan.json'), `${JSON.stringify(plan, null, 2)}\n`)
  const child = new Subprocess(nodeCommand(PROGRAM, [folder], ['--enable-source-maps']), {
    detached: true,
    outputLimit: 8_000,
  })
  const end = (): void => child.kill('SIGTERM')
  signal.addEventListener('abort', end, { once: true })
  const { code } = await child.waitOrKill(LIMIT_MS)
  signal.removeEventListener('abort', end)
  signal.throwIfAborted()
  return code === 0
    ? { kind: 'played' }
    : { kind: 'broken', why: child.output.trim() || `the schedule's process exited with code ${code}` }
}
