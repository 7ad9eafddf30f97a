import { formatAddress } from '#library/base/address.js'
import { systemClock } from '#library/base/clock.js'
import { SwitchmasterError } from '#library/base/errors.js'
import { reasonOf } from '#library/base/excerpt.js'
import type { SwitchoverOptions } from '#library/switchover/options.js'
import type { OnWait, SwitchoverProgress } from '#library/switchover/progress.js'
import { rehearse, switchover as switchOver } from '#library/switchover/switchover.js'
import { accessTo } from './access.js'
import type { Flags } from './flags.js'
import { printable } from './printable.js'
import { sentinelsOf } from './settings.js'
import type { ExitCode, Surroundings } from './surroundings.js'
import { type Ending, switchoverReport } from './switchover-report.js'

/** A step in words. */
const stepInWords = (step: SwitchoverProgress): string => {
  switch (step.type) {
    case 'planned':
      return `${formatAddress(step.from)} can be replaced by ${step.candidates.map(formatAddress).join(' or ')}`
    case 'steered':
      return `the sentinels will select ${formatAddress(step.to)}`
    case 'paused':
      return 'the master paused writes'
    case 'caught-up':
      return 'all acknowledged writes are replicated'
    case 'accepted':
      return `sentinel ${step.sentinel} started the failover`
    case 'promoted':
      return `${formatAddress(step.to)} was promoted`
    case 'released':
      return `the old master is now a replica; writes were paused for ${step.pausedMs} ms`
    case 'confirmed':
      return 'a majority of the sentinels confirmed the new master'
    case 'undone':
      return ['aborted, and changes were reverted', ...step.left].join('; not restored: ')
    default:
      return step satisfies never
  }
}

/** Most steps take less, so only a longer wait gets a line. */
const LONG_WAIT_MS = 1000

/** Prints each step, and what a long wait is for. */
class Progress {
  readonly steps: SwitchoverProgress[] = []
  readonly #stderr: Surroundings['stderr']
  readonly #startedAt = systemClock.now()
  #waitingFor: string | undefined
  #cancel = (): void => {}

  constructor(stderr: Surroundings['stderr']) {
    this.#stderr = stderr
  }

  step(step: SwitchoverProgress): void {
    this.endWait()
    this.steps.push(step)
    this.#print(step.atMs, stepInWords(step))
  }

  wait(what: string): void {
    if (what === this.#waitingFor) return
    this.endWait()
    this.#waitingFor = what
    this.#cancel = systemClock.after(LONG_WAIT_MS, () =>
      this.#print(Math.round(systemClock.now() - this.#startedAt), `waiting for ${what}`),
    )
  }

  endWait(): void {
    this.#cancel()
    this.#waitingFor = undefined
  }

  #print(atMs: number, text: string): void {
    this.#stderr(`${String(atMs).padStart(6)} ms  ${printable(text)}\n`)
  }
}

/** The library passes on the reason of its signal and the errors of a lost connection, which have no code of ours. */
const withCode = (cause: unknown, signal: AbortSignal): SwitchmasterError => {
  if (cause instanceof SwitchmasterError) return cause
  if (signal.aborted) return new SwitchmasterError('ABORTED', 'the switchover was interrupted', { cause })
  return new SwitchmasterError('MASTER_UNREACHABLE', `the switchover failed: ${reasonOf(cause)}`, { cause })
}

const attempt = async (flags: Flags, surroundings: Surroundings, progress: Progress): Promise<Ending> => {
  const signal = surroundings.ending()
  const options: SwitchoverOptions = {
    to: flags.to,
    timeoutMs: flags.timeoutMs,
    onProgress: (step) => progress.step(step),
    signal,
  }
  const onWait: OnWait = (what) => progress.wait(what)
  try {
    const access = accessTo(sentinelsOf(flags, surroundings))
    if (!flags.dryRun) return { type: 'switched', switchover: await switchOver(access, options, onWait) }
    await rehearse(access, options, onWait)
    return { type: 'ready' }
  } catch (error) {
    return { type: 'failed', error: withCode(error, signal) }
  } finally {
    progress.endWait()
  }
}

/** `switchmaster switchover` */
export const switchover = async (flags: Flags, surroundings: Surroundings): Promise<ExitCode> => {
  const { stdout, stderr } = surroundings
  const progress = new Progress(stderr)
  const ending = await attempt(flags, surroundings, progress)
  if (flags.json) stdout(`${JSON.stringify(switchoverReport(ending, progress.steps, flags.dryRun), null, 2)}\n`)
  if (ending.type === 'failed') throw ending.error
  if (ending.type === 'ready') {
    if (!flags.json) stdout('Dry run: all checks passed, and nothing was changed.\n')
    return 0
  }
  const { to, pausedMs, tookMs, sealed, left } = ending.switchover
  if (!flags.json) stdout(`${formatAddress(to)} is master after ${tookMs} ms; writes were paused for ${pausedMs} ms.\n`)
  const doubts = [
    ...(sealed ? [] : ['this process stalled during the switchover: the last writes to the old master may be lost']),
    ...left.map((what) => `not restored: ${what}`),
  ]
  for (const doubt of doubts) stderr(`switchmaster: ${printable(doubt)}\n`)
  return doubts.length > 0 ? 1 : 0
}
