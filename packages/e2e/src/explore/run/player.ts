import { spawn } from 'node:child_process'
import { mkdir, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { endWithUs } from '../../program/end-with-us.js'
import type { Plan } from '../plan/plan.js'

const PROGRAM = fileURLToPath(new URL('./main.js', import.meta.url))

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
  const child = spawn(process.execPath, ['--enable-source-maps', PROGRAM, folder], {
    stdio: ['ignore', 'ignore', 'pipe'],
    // Ctrl-C reaches this process, which then asks the schedule to end.
    detached: true,
  })
  endWithUs(child)
  let said = ''
  child.stderr.on('data', (chunk: Buffer) => {
    said = (said + chunk.toString()).slice(-8_000)
  })
  const end = (): void => void child.kill('SIGTERM')
  signal.addEventListener('abort', end, { once: true })
  const timer = setTimeout(() => child.kill('SIGKILL'), LIMIT_MS)
  const code = await new Promise<number | null>((resolve) => {
    child.once('close', resolve)
    child.once('error', () => resolve(null))
  })
  clearTimeout(timer)
  signal.removeEventListener('abort', end)
  signal.throwIfAborted()
  return code === 0
    ? { kind: 'played' }
    : { kind: 'broken', why: said.trim() || `the schedule's process exited with code ${code}` }
}
