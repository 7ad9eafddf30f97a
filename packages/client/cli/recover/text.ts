import { type Address, formatAddress, sameAddress } from '#library/base/address.js'
import type { Fields } from '#library/server/info.js'
import type { Observation } from '../cluster/observation.js'
import { standingOf } from '../cluster/standing.js'
import { COPY_WORDS } from '../cluster/waiting.js'
import { table } from '../table.js'
import type { Candidate } from './copies.js'
import type { Plan, Promotion } from './plan.js'

const SHORT_ID = 8

const timeOf = (seconds: number): string => new Date(seconds * 1000).toJSON()?.replace('.000', '') ?? '-'

const list = (addresses: readonly Address[]): string => addresses.map(formatAddress).join(' and ')

const rowOf = (copy: Candidate): string[] => {
  // The other states have a position too, but it says only which writes the node may once have confirmed.
  const { history, offset, currentUntil } =
    copy.state === 'data' || copy.state === 'standby' ? copy : ({} as Partial<Candidate>)
  return [
    formatAddress(copy),
    copy.isRunning ? 'running' : 'waiting',
    COPY_WORDS[copy.state],
    String(copy.keys ?? '-'),
    history?.slice(0, SHORT_ID) ?? '-',
    history === undefined ? '-' : String(offset),
    currentUntil === undefined ? '-' : timeOf(currentUntil),
  ]
}

/** What each node has, the best first, and how many sentinels are left. */
export const surveyAsText = (
  observation: Observation,
  { copies, missing }: Exclude<Plan, { type: 'serving' }>,
): string => {
  const { master, reachable, known } = standingOf(observation)
  const absent = missing.map((node) => [formatAddress(node), 'missing', 'unknown', '-', '-', '-', '-'])
  const isLost = missing.some((node) => sameAddress(node, master))
  return [
    table([
      ['ADDRESS', 'STATE', 'DATA', 'KEYS', 'HISTORY', 'OFFSET', 'NOTHING AFTER'],
      ...copies.map(rowOf),
      ...absent,
    ]),
    table([
      ['last master', `${master ? formatAddress(master) : '-'}${isLost ? ' (missing)' : ''}`],
      ['sentinels', `${reachable} of ${known} reachable`],
    ]),
  ].join('\n')
}

const lossOf = ({ chosen, missing }: Promotion): string => {
  if (chosen.state === 'blank') return 'It is empty, so ALL DATA IS LOST unless you restore a backup.'
  if (chosen.state === 'incomplete') return 'Its files are incomplete, so any part of the data may be lost.'
  const until =
    chosen.currentUntil === undefined
      ? 'It is not known how old its data is.'
      : `It has no write from after ${timeOf(chosen.currentUntil)}. Its data can be older than that by repl-timeout (20 s on the recommended servers), because a replica notices a silent master that late.`
  const holders = missing.length > 0 ? missing.map(formatAddress).join(' or ') : 'another node'
  return `${until} Writes that only reached ${holders} are lost, including durable ones.`
}

/** The choice and its price, as paragraphs. */
export const consequencesOf = (plan: Promotion): string[] => {
  const { chosen, copies, missing } = plan
  const undated = copies.filter(
    (copy) => copy !== chosen && copy.keys && copy.history === undefined && copy.currentUntil === undefined,
  )
  return [
    `The best reachable copy is on ${formatAddress(chosen)}. ${lossOf(plan)}`,
    ...(undated.length > 0
      ? [
          `The data of ${list(undated)} cannot be compared, because it has not been replicated since a restart. ` +
            'The promotion replaces it, so copy its files first.',
        ]
      : []),
    ...(missing.length > 0
      ? [
          `If you can start ${list(missing)} again, do that instead. Otherwise, make sure that each missing machine ` +
            'is really stopped, and not just cut off: a master that still runs there would go on accepting writes.',
        ]
      : []),
  ]
}

/** What is left to do once this master serves. */
export const nextSteps = (observation: Observation, master: Fields): string[] => {
  const { reachable, known } = standingOf(observation)
  const isAlone = master.min_slaves_good_slaves === '0'
  const isDegraded = reachable < known || observation.nodes.some(({ seen }) => seen.type === 'unreached')
  return [
    ...(isAlone
      ? [
          'It refuses writes until a replica has synced. To accept writes that exist nowhere else meanwhile, send it ' +
            'CONFIG SET min-replicas-to-write 0, and undo that afterwards.',
        ]
      : []),
    ...(isAlone || isDegraded
      ? ['Replace any lost machines next: see "Two machines are lost" in docs/runbook.md.']
      : []),
  ]
}
