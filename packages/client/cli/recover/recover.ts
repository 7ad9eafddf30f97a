import { formatAddress } from '#library/base/address.js'
import { SwitchmasterError } from '#library/base/errors.js'
import { gather } from '../cluster/gather.js'
import { type Observation, watching } from '../cluster/observation.js'
import { hasSpoken } from '../cluster/visit.js'
import { askWaiting } from '../cluster/waiting.js'
import type { Flags } from '../flags.js'
import { sentinelsOf } from '../settings.js'
import { entriesFor, limitFor, noAnswer } from '../status/status.js'
import type { ExitCode, Surroundings } from '../surroundings.js'
import { wrapped } from '../wrap.js'
import { planRecovery } from './plan.js'
import { promote } from './promote.js'
import { consequencesOf, nextSteps, surveyAsText } from './text.js'

const COLUMNS = 100

const NO_SENTINEL =
  'recover needs one running sentinel. On machines, start the sentinel beside a surviving data node. On Kubernetes, ' +
  'recreate the lost pods with new volumes: once every pod is present, the best copy starts by itself. See "Two ' +
  'machines are lost" in docs/runbook.md.'

const areAllSilent = ({ sentinels }: Observation): boolean =>
  sentinels.every(({ seen }) => seen.type === 'unreached' && !hasSpoken(seen))

/** `switchmaster recover` */
export const recover = async (flags: Flags, surroundings: Surroundings): Promise<ExitCode> => {
  const { stdout, stderr, columns = COLUMNS } = surroundings
  const say = (...paragraphs: readonly string[]): void =>
    stdout(`${paragraphs.map((text) => wrapped(text, Math.min(columns, COLUMNS))).join('\n\n')}\n`)
  const resolved = sentinelsOf(flags, surroundings)
  const observation = await gather({ resolved, limitMs: limitFor(flags) })
  if (watching(observation).length === 0) {
    if (areAllSilent(observation)) say(NO_SENTINEL)
    throw noAnswer(observation)
  }
  const entries = entriesFor(resolved, flags)
  const plan = planRecovery(observation, await askWaiting(observation, entries.sentinel), Date.now() / 1000)
  if (plan.type === 'serving') {
    say(
      `There is nothing to recover: ${formatAddress(plan.master)} is the master.`,
      ...nextSteps(observation, plan.info),
    )
    return flags.acceptDataLoss ? 1 : 0
  }
  stdout(`${surveyAsText(observation, plan)}\n`)
  if (plan.type === 'refused') {
    say(plan.reason, 'Nothing was changed.')
    return 1
  }
  const chosen = formatAddress(plan.chosen)
  if (!flags.acceptDataLoss) {
    say(
      ...consequencesOf(plan),
      `Nothing was changed. To promote ${chosen}, repeat this command with --accept-data-loss.`,
    )
    return 1
  }
  say(...consequencesOf(plan))
  stdout('\n')
  const signal = surroundings.ending()
  let lastStep = ''
  const onStep = (step: string): void => {
    if (step !== lastStep) stderr(`${step}\n`)
    lastStep = step
  }
  const { info, problems } = await promote({ observation, plan, entries, signal, onStep }).catch((cause: unknown) => {
    if (!signal.aborted) throw cause
    throw new SwitchmasterError('ABORTED', 'the recovery was interrupted: run recover again', { cause })
  })
  say(`Recovered: ${chosen} is the master.`, ...nextSteps(observation, info))
  for (const problem of problems) stderr(`switchmaster: ${problem}\n`)
  return problems.length > 0 ? 1 : 0
}
